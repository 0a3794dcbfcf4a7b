package io.gramme.http.parser;

import org.apache.pekko.util.ByteString;

/** The last bytes of the connection, with the current read position. Not thread-safe. */
public final class Input {

  byte[] bytes = {};
  int at;
  int end;

  /** Replaces the bytes, which must be read to their end. */
  public void set(ByteString arrived) {
    if (!isEmpty()) throw new IllegalStateException("bytes are left");
    bytes = arrived.toArrayUnsafe();
    at = 0;
    end = bytes.length;
  }

  int remaining() {
    return end - at;
  }

  public boolean isEmpty() {
    return at == end;
  }

  /** Drops the unread bytes. */
  void clear() {
    bytes = new byte[0];
    at = 0;
    end = 0;
  }
}
