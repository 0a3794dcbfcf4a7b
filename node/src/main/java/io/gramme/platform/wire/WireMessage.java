package io.gramme.platform.wire;

/** Marks a frequent message between nodes. It has its own binary format. */
public interface WireMessage {}
