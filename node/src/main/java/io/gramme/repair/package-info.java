/**
 * The background work that makes replicas equal, moves them and deletes what they no longer need.
 * Rule of the group: no request of a client waits for it, so it does not use {@code request}.
 */
package io.gramme.repair;
