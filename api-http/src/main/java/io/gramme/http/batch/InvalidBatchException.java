package io.gramme.http.batch;

import io.gramme.documents.ErrorReason;

/** A batch is invalid as a whole, and none of its keys begins. The message is for the client. */
final class InvalidBatchException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final ErrorReason reason;

  InvalidBatchException(String sentence) {
    this(ErrorReason.OTHER, sentence);
  }

  InvalidBatchException(ErrorReason reason, String sentence) {
    super(sentence);
    this.reason = reason;
  }

  ErrorReason reason() {
    return reason;
  }
}
