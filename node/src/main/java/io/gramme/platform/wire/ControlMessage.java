package io.gramme.platform.wire;

/** Marks a rare message between nodes, or a journalled event. Jackson writes it as CBOR. */
public interface ControlMessage {}
