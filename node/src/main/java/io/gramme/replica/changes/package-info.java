/**
 * Serves the change logs of this node to all members. {@link
 * io.gramme.replica.changes.ChangeProtocol} has the messages, {@link
 * io.gramme.replica.changes.LogResponder} the decisions, and {@link
 * io.gramme.replica.changes.LogServer} is its actor. A node stores nothing about the readers of its
 * logs.
 */
package io.gramme.replica.changes;
