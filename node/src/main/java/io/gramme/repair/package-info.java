/**
 * The background work that makes replicas equal, moves them and deletes what they no longer need.
 * Runners build the messages of its protocols, and a {@link io.gramme.repair.Host} carries them. A
 * {@link io.gramme.repair.Worker} needs no actor class of its own. Rule of the group: no request of
 * a client waits for it, so it does not use {@code request}.
 */
package io.gramme.repair;
