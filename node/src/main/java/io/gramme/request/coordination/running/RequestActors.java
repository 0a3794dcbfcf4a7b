package io.gramme.request.coordination.running;

/**
 * Starts and stops the actors of requests, and sends to them. Each runs a {@link RequestRunner}.
 *
 * @param <A> the address of an actor
 */
public interface RequestActors<A> {

  A start();

  /** Delivers an event later, in the order of the calls. */
  void tell(A actor, RequestEvent event);

  /** Passes a write to {@link RunningRequests#onWrite} later. Any thread calls it. */
  void submit(Coordinators.Write write);

  /** Stops an actor without a request. */
  void stop(A actor);
}
