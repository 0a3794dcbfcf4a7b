package io.gramme.http.connection;

import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RequestEntity;

/** Responds to the requests of a listener. Thread-safe. */
public interface Responder {

  /** The response to a request whose body is complete. */
  CompletionStage<HttpResponse> respond(Request request);

  /**
   * The response to a request with a large body.
   *
   * @param head the request, without its body
   * @param body the stream of the body
   */
  CompletionStage<HttpResponse> respond(Request head, RequestEntity body);

  /**
   * Whether a request is a health check. The server responds to these even at the connection limit.
   */
  boolean isHealthCheck(Request head);

  /** Whether the node leaves its ring, so that its clients should connect to another one. */
  boolean isLeaving();

  /**
   * The response to a request that is malformed or exceeds a limit. The connection closes after it.
   */
  HttpResponse reject(Response response);
}
