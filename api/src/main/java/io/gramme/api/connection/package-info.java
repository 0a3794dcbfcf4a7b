/**
 * The connections of the binary ports. An {@link io.gramme.api.connection.Acceptor} outlasts the
 * actor system, and {@link io.gramme.api.connection.Connections} runs each connection as one stream
 * in it. A port supplies a {@link io.gramme.api.connection.Conversation}. Rule: nothing blocks the
 * thread of a connection.
 */
package io.gramme.api.connection;
