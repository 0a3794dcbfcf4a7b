/**
 * The client's side of the Protocol Buffers port: {@link io.gramme.bench.pb.Frame} and its parser.
 *
 * <p>Rule: it shares only the generated messages and their codes with the nodes, so that it checks
 * their frames.
 */
package io.gramme.bench.pb;
