package io.gramme.cli.copy.input;

/**
 * The limits of one row or line of a file. Each is checked while the text is read, before it
 * becomes objects.
 *
 * @param heapBytes the memory of the command
 */
public record InputLimits(long heapBytes) {

  static final int COLUMNS = 100_000;
  static final int LEVELS = 1_000;

  /** More than twice the entries that the indexes of one value can have. */
  static final int TERMS = 100_000;

  /** Holds the longest header of an export, also if quotes double its size. */
  static final int HEADER_CHARACTERS = 1 << 22;

  static final String MORE_MEMORY = ". A larger GRAMME_CLI_HEAP, such as 1g, raises this limit";

  public static InputLimits ofThisProcess() {
    return new InputLimits(Runtime.getRuntime().maxMemory());
  }

  /** A row is in memory as text, as cells, as JSON and as bytes, and several rows are in flight. */
  long rowCharacters() {
    return Math.min(1 << 28, heapBytes / 32);
  }

  /** The text that a reader of JSON keeps. A line of an export has all siblings of its key. */
  long recordCharacters() {
    return Math.min(1 << 29, heapBytes / 12);
  }

  /** One string that a reader keeps. The default heap permits the largest record in Base64. */
  int textCharacters() {
    return (int) Math.min(1 << 29, heapBytes / 20);
  }

  /** The fields and elements of a record that each become objects. */
  long parts() {
    return heapBytes / 640;
  }

  String rowTooLong() {
    return "the row has more than " + rowCharacters() + " characters" + MORE_MEMORY;
  }

  String recordTooLong() {
    return "the record has more than " + recordCharacters() + " characters" + MORE_MEMORY;
  }

  String tooManyParts() {
    return "the record has more than " + parts() + " fields and elements" + MORE_MEMORY;
  }
}
