package io.gramme.cli.copy.input;

/** A fault of a file, after which no reader can continue. */
public final class InvalidFileException extends IllegalArgumentException {

  private static final long serialVersionUID = 1;

  /** A fault of the whole file. The sentence follows its name. */
  public InvalidFileException(InputFile file, String sentence) {
    super(file.name() + " " + sentence);
  }

  /** A fault in a line, which counts from 1. */
  public InvalidFileException(InputFile file, long line, String cause) {
    super(file.name() + ", line " + line + ": " + cause);
  }
}
