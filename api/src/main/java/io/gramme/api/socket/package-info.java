/**
 * The sockets of clients, and their encryption.
 *
 * <p>Main types: {@link io.gramme.api.socket.SocketStage}, {@link io.gramme.api.socket.TlsChannel}.
 * Rule: the package moves bytes without blocking, and does not interpret them.
 */
package io.gramme.api.socket;
