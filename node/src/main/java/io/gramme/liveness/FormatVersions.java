package io.gramme.liveness;

import io.gramme.model.NodeId;
import java.util.Optional;

/**
 * The formats that a node uses. Nodes reject peers with an unsupported wire format instead of
 * misreading messages. Earlier versions support only wire and disk format 1. A ring with convergent
 * data types uses {@link #WITH_DATA_TYPES}, so that such a version stays out of it.
 *
 * @param wire the format of messages between nodes
 * @param disk the format of the data directory, for operators only
 * @param access the format of users, grants and security levels; 0 if the node does not store them
 * @param dataTypes the format of convergent data types; 0 if the node does not support them
 * @param batches the format of several messages in one frame; 0 if the node does not read them
 */
public record FormatVersions(int wire, int disk, int access, int dataTypes, int batches) {

  /** The formats of this version. */
  public static final FormatVersions OURS = new FormatVersions(1, 1, 1, 1, 1);

  /** The formats of a node whose ring has a bucket type with a convergent data type. */
  public static final FormatVersions WITH_DATA_TYPES = new FormatVersions(2, 2, 1, 1, 1);

  /** The formats of a node without users, convergent data types and batches. */
  public FormatVersions(int wire, int disk) {
    this(wire, disk, 0, 0, 0);
  }

  /** Whether the node stores users, grants and security levels. */
  public boolean hasAccess() {
    return access > 0;
  }

  /** Whether the node supports convergent data types. */
  public boolean hasDataTypes() {
    return dataTypes > 0;
  }

  /** Whether the node reads several messages in one frame. */
  public boolean hasBatches() {
    return batches > 0;
  }

  /**
   * The reason why a node rejects a peer with these formats; empty if it accepts the peer.
   *
   * @param ours the formats of the node that decides
   */
  public Optional<String> refusal(NodeId peer, FormatVersions ours) {
    if (wire < OURS.wire || wire > WITH_DATA_TYPES.wire)
      return Optional.of(
          "node %s has wire format %d, but this version supports only formats %d to %d: upgrade the older node"
              .formatted(peer, wire, OURS.wire, WITH_DATA_TYPES.wire));
    if (ours.wire < WITH_DATA_TYPES.wire || hasDataTypes()) return Optional.empty();
    return Optional.of(
        "node %s has an earlier version, which cannot read the bucket types with a datatype: upgrade it"
            .formatted(peer));
  }
}
