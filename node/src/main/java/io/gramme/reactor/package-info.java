/**
 * The threads that run a node's actors and wait for its sockets.
 *
 * <p>Main types: {@link io.gramme.reactor.Reactor}, an executor. Pekko's configuration names it by
 * {@link io.gramme.reactor.ActorExecutor}, {@link io.gramme.reactor.SelectorExecutor} and {@link
 * io.gramme.reactor.VnodeExecutor}. Rule: a thread that runs a task is never interrupted.
 */
package io.gramme.reactor;
