package io.gramme.http.route;

import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;

/** Records the requests that change the ring or its settings, or delete ranges. Thread-safe. */
public interface AuditedRequests {

  /**
   * Adds a request when its response is complete. Requests that read are ignored, and those that
   * changed nothing.
   *
   * @param path of an administrative request; empty for properties
   * @return the same response
   */
  DeferredResponse changed(Request request, String path, DeferredResponse deferred);
}
