/**
 * The client's side of the Protocol Buffers port: {@link io.gramme.bench.pb.Frame}, and the {@link
 * io.gramme.bench.pb.Code} of each request.
 *
 * <p>Rule: it shares only the generated messages with the nodes, so that it checks their frames.
 */
package io.gramme.bench.pb;
