package io.gramme.request.coordination.running;

import io.gramme.request.coordination.Trace;

/**
 * What a read and a write have in common, once the node has admitted them.
 *
 * @param number number that replicas and other coordinators repeat
 * @param permit share of the node's request limits
 * @param trace receives the events of the request; {@link Trace#NONE} if the client requests no
 *     explanation
 * @param startNanos arrival of the request, as {@link System#nanoTime}
 */
record AdmittedRequest(
    long number,
    RequestTimeouts timeouts,
    RequestLimiter.Permit permit,
    ReplicaRouter router,
    Trace trace,
    long startNanos) {

  long deadlineMillis() {
    return timeouts.deadlineMillis();
  }
}
