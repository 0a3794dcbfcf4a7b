package io.gramme.http.batch;

/** A batch is invalid as a whole, and none of its keys begins. The message is for the client. */
final class InvalidBatchException extends RuntimeException {

  private static final long serialVersionUID = 1;

  InvalidBatchException(String sentence) {
    super(sentence);
  }
}
