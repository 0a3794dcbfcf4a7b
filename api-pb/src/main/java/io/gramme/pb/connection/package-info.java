/**
 * The sockets of the Protocol Buffers port. An {@link io.gramme.pb.connection.Acceptor} outlasts
 * the actor system, and {@link io.gramme.pb.connection.Connections} runs each connection as one
 * stream in it. A connection has at most one request at a time, and nothing blocks its thread.
 */
package io.gramme.pb.connection;
