/**
 * Serves the change logs of this node to all members. {@link io.gramme.changes.ChangeProtocol} has
 * the messages, {@link io.gramme.changes.LogResponder} the decisions, and {@link
 * io.gramme.changes.LogServer} is its actor. A node stores nothing about the readers of its logs.
 */
package io.gramme.changes;
