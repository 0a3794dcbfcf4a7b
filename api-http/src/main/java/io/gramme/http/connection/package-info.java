/**
 * Accepts client connections, decrypts https, divides the bytes into requests, and limits their
 * memory.
 *
 * <p>Main types: {@link io.gramme.http.connection.Listener}, {@link
 * io.gramme.http.parser.RequestReader}, {@link io.gramme.http.connection.Connections}, {@link
 * io.gramme.http.connection.TlsStage}. Rule: the HTTP library parses no client input.
 */
package io.gramme.http.connection;
