package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The memory of one read. It reserves room for a value before the read requests it, and decides
 * what the read may request when there is no room. Not thread-safe.
 */
final class ReadMemory {

  private final RequestLimiter.Permit permit;
  private final long maxValueBytes;
  private final boolean hasRoom;

  /** The bytes reserved for each node's response. */
  private final Map<NodeId, Long> reserved = new HashMap<>();

  /** The size of the value behind each node's digest. */
  private final Map<NodeId, Long> digestedBytes = new HashMap<>();

  /** Nodes whose value exceeds the free memory, so that it was not requested. */
  private final List<NodeId> skipped = new ArrayList<>();

  /**
   * Reserves room for the first value, if the node has much free memory.
   *
   * @param maxValueBytes size of the largest value that a replica stores
   */
  ReadMemory(RequestLimiter.Permit permit, long maxValueBytes) {
    this.permit = permit;
    this.maxValueBytes = maxValueBytes;
    this.hasRoom = permit.reserve(maxValueBytes, true);
  }

  /** Whether room for a first value is reserved. Otherwise the read begins with digests. */
  boolean hasRoom() {
    return hasRoom;
  }

  /** The room for the first value goes to the response of this node. */
  void assignTo(NodeId primary) {
    reserved.put(primary, maxValueBytes);
  }

  /** The size above which a primary must return a digest: without room, every large value. */
  long digestAboveBytes(long configured) {
    return hasRoom ? configured : Math.min(configured, PeerByteBudget.LARGE_BYTES);
  }

  /** Reserves room for the hints of a fallback, if the node has much free memory. */
  boolean reserveForHints(NodeId fallback) {
    return reserve(fallback, maxValueBytes, true);
  }

  /** Reserves room for the value behind a node's digest. Without room, the node is skipped. */
  boolean reserveForValue(NodeId primary) {
    if (reserve(primary, digestedBytes.get(primary), false)) return true;
    skipped.add(primary);
    return false;
  }

  private boolean reserve(NodeId from, long bytes, boolean isOptional) {
    if (!permit.reserve(bytes, isOptional)) return false;
    reserved.put(from, bytes);
    return true;
  }

  /** Returns each skipped node once. */
  Optional<NodeId> nextSkipped() {
    return skipped.isEmpty() ? Optional.empty() : Optional.of(skipped.remove(0));
  }

  /** A value replaces the reservation for its node. Returns false if it does not fit. */
  boolean onValue(NodeId from, long bytes) {
    Long room = reserved.remove(from);
    return permit.received(bytes, room == null ? 0 : room);
  }

  /**
   * A node returned a digest, so its reservation ends.
   *
   * @param valueBytes size of the value; 0 if the node does not report it
   */
  void onDigest(NodeId from, long valueBytes) {
    onNoValue(from);
    digestedBytes.put(from, valueBytes == 0 ? maxValueBytes : valueBytes);
  }

  /** A node responded without a value, so its reservation ends. */
  void onNoValue(NodeId from) {
    onValue(from, 0);
  }
}
