package io.gramme.storage.engine;

import io.gramme.codec.MalformedBytesException;

/**
 * The disk contains other bytes than were written, so the content of a key is unknown. The message
 * names the key or the file. The damage stays until the key is written again, or the file is set
 * aside.
 */
public final class StoreDamagedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StoreDamagedException(String message) {
    super(message);
  }

  public StoreDamagedException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Whether the engine could not read a file. Otherwise it has returned an entry whose own checksum
   * or format is wrong, and a write can replace that entry.
   */
  public boolean isInFile() {
    if (getCause() instanceof StoreDamagedException inner) return inner.isInFile();
    return getCause() != null && !(getCause() instanceof MalformedBytesException);
  }
}
