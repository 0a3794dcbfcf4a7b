package io.gramme.bench.options;

/** The protocol of a load, which selects one of the client ports of a node. */
public enum Protocol {
  HTTP,
  /** Riak's Protocol Buffers. */
  PB,
  /** The Redis port of a node. */
  REDIS,
  /** The same requests to a server of Redis itself, which has no other port. */
  REDIS_SERVER,
  /** The native protocol of a node of Cassandra. */
  CASSANDRA,
  /** The gRPC port of a member of etcd. */
  ETCD;

  /** Whether the "node" is a server of another store. */
  public boolean isOfOtherStore() {
    return this == REDIS_SERVER || this == CASSANDRA || this == ETCD;
  }

  /** Whether the requests are commands of Redis. */
  public boolean isRedis() {
    return this == REDIS || this == REDIS_SERVER;
  }
}
