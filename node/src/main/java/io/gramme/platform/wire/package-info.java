/**
 * Serializers of the messages between nodes, and their batches.
 *
 * <p>Main types: {@link io.gramme.platform.wire.WireMessage} for frequent messages (binary, with a
 * {@link io.gramme.platform.wire.Format} each), {@link io.gramme.platform.wire.ControlMessage} for
 * rare messages (Jackson CBOR). Rule: any other message stays inside its node.
 */
package io.gramme.platform.wire;
