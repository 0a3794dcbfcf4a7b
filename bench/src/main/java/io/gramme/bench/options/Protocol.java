package io.gramme.bench.options;

/** The protocol of a load, which selects one of the two client ports of a node. */
public enum Protocol {
  HTTP,
  /** Riak's Protocol Buffers. */
  PB
}
