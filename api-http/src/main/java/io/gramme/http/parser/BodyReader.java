package io.gramme.http.parser;

/** Finds the bytes of one request body in the bytes of a connection. Not thread-safe. */
interface BodyReader {

  /** Reads until the input ends, the body ends, or {@code pieces} is full. */
  void read(Input input, Pieces pieces) throws RejectedException;

  /** Whether the body was read to its end. */
  boolean isComplete();

  /** The reader of the body that follows a head. */
  static BodyReader of(Head head) {
    return head.isChunked() ? new ChunkedBodyReader() : new PlainBodyReader(head.bodyBytes());
  }
}
