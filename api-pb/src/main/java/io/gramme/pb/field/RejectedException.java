package io.gramme.pb.field;

/** A request that its client must change. The message is the text of the error frame. */
public final class RejectedException extends Exception {

  private static final long serialVersionUID = 1L;

  /** It has no stack trace, because the fault is that of the client. */
  public RejectedException(String text) {
    super(text, null, false, false);
  }
}
