/**
 * A running Riak as the source of an import, through its port for Protocol Buffers.
 *
 * <p>Main types: {@link io.gramme.cli.copy.riak.RiakSource} (the items), {@link
 * io.gramme.cli.copy.riak.RiakKeys} (one key), {@link io.gramme.cli.copy.riak.RiakLists} (buckets
 * and keys). The rule of the package: it sends no request that changes Riak.
 */
package io.gramme.cli.copy.riak;
