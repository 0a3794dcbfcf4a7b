package io.gramme.storage.engine;

import io.gramme.core.codec.MalformedBytesException;

/**
 * The disk contains other bytes than were written, so the content of a key is unknown. The message
 * names the key or the file. The damage stays until the key is written again, or the file is set
 * aside.
 */
public final class StoreDamagedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean isInFile;

  public StoreDamagedException(String message) {
    this(message, false);
  }

  public StoreDamagedException(String message, Throwable cause) {
    super(message, cause);
    this.isInFile =
        cause instanceof StoreDamagedException inner
            ? inner.isInFile
            : !(cause instanceof MalformedBytesException);
  }

  private StoreDamagedException(String message, boolean isInFile) {
    super(message);
    this.isInFile = isInFile;
  }

  /** Damage that a check of a file has found. It stays until a start sets the file aside. */
  public static StoreDamagedException inFile(String message) {
    return new StoreDamagedException(message, true);
  }

  /**
   * Whether the engine could not read a file. Otherwise it has returned an entry whose own checksum
   * or format is wrong, and a write can replace that entry.
   */
  public boolean isInFile() {
    return isInFile;
  }
}
