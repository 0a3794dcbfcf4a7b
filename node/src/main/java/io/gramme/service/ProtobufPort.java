package io.gramme.service;

import java.util.function.IntSupplier;

/**
 * The port of this node for Protocol Buffers, which its documents name.
 *
 * @param number 0 if the port is not open
 * @param connections the number of open connections; any thread can call it
 */
public record ProtobufPort(int number, IntSupplier connections) {

  static final ProtobufPort CLOSED = new ProtobufPort(0, () -> 0);
}
