package io.gramme.process;

import java.io.IOException;
import java.io.UncheckedIOException;

/** A step of a test's client on its socket. */
public interface SocketOperation<T> {

  T run() throws IOException;

  /** The result of an operation, whose failure fails the test. */
  static <T> T checked(SocketOperation<T> operation) {
    try {
      return operation.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
