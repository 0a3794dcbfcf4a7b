package io.gramme.api.query;

/** A query that its client must change. The message is the sentence for that client. */
public final class InvalidQueryException extends Exception {

  private static final long serialVersionUID = 1L;

  /** It has no stack trace, because the fault is that of the client. */
  public InvalidQueryException(String sentence) {
    super(sentence, null, false, false);
  }
}
