/**
 * The port for Riak's Protocol Buffers clients. A {@link io.gramme.pb.PbPort} belongs to the
 * process, and a {@link io.gramme.pb.PbServer} serves it for one start of the node. The port has no
 * rule of its own for data, users or limits: those are in {@code io.gramme.api}.
 */
package io.gramme.pb;
