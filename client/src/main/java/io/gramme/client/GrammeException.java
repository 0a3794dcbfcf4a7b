package io.gramme.client;

/**
 * The failure of an operation. Each subclass describes a possible reaction. The futures of
 * asynchronous operations fail with the same exceptions.
 */
public abstract sealed class GrammeException extends RuntimeException
    permits BusyClientException,
        ClosedClientException,
        ConflictException,
        IncompleteBatchException,
        MalformedAnswerException,
        RefusedRequestException,
        TooLargeException,
        TooManySiblingsException,
        UnavailableException,
        UnreadableValueException,
        UnresolvedSiblingsException,
        UnsupportedRequestException {

  private static final long serialVersionUID = 1;

  GrammeException(String message) {
    super(message);
  }

  GrammeException(String message, Throwable cause) {
    super(message, cause);
  }
}
