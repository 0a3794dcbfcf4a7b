/**
 * The requests in flight at one node, with their actors, messages, timeouts and limits.
 *
 * <p>Main types: {@link io.gramme.request.coordination.running.Coordinators}, {@link
 * io.gramme.request.coordination.running.RunningRequests}. Rule: a {@link
 * io.gramme.request.coordination.running.Coordinator} performs the effects of its round through
 * ports, which one actor per request supplies.
 */
package io.gramme.request.coordination.running;
