package io.gramme.http.parser;

import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Response;

/**
 * Rejects a malformed or too large request. It has no stack trace, because clients can cause it at
 * any rate.
 */
public final class RejectedException extends Exception {

  private static final long serialVersionUID = 1;

  private final transient Response response;

  public RejectedException(int status, String text) {
    this(Response.text(status, text + "\n"));
  }

  private RejectedException(Response response) {
    super(response.body().text(), null, false, false);
    this.response = response;
  }

  /** A rejection at a limit of this node. The client may retry, here or at another node. */
  public static RejectedException overloaded(String cause) {
    return new RejectedException(
        Response.overloaded("overloaded: " + cause + "; try again, or at another node"));
  }

  /** A rejection while the node has no actor system. The request has had no effect. */
  public static RejectedException restarting() {
    String text = "not ready: this node restarts its actors; try again, or at another node";
    return new RejectedException(Response.unavailable(ErrorReason.NOT_READY, text));
  }

  /** The end of a request that outlasts its node. It may have had its effect. */
  public static RejectedException unfinished() {
    return new RejectedException(503, "request timed out: this node stops or restarts its actors");
  }

  /** The response that the client receives before the connection closes. */
  public Response response() {
    return response;
  }
}
