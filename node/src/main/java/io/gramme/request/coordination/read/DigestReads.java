package io.gramme.request.coordination.read;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The digest reads of one request. A digest counts as an answer only when it is resolved: another
 * node returned the versions that it stands for, or its own node did.
 *
 * @param entries unresolved digests in the order of their arrival
 * @param requested primaries that were asked for the value itself
 * @param usesDigests whether the other primaries are asked for digests
 * @param isWaiting whether the read still waits for the requested values before it requests more
 */
record DigestReads(
    List<Entry> entries, List<NodeId> requested, boolean usesDigests, boolean isWaiting) {

  /** All primaries are asked for the value. */
  static final DigestReads NONE = new DigestReads(List.of(), List.of(), false, true);

  /** All primaries are asked for digests. */
  static final DigestReads ALL = new DigestReads(List.of(), List.of(), true, true);

  /** One primary is asked for the value and the others for digests. */
  static DigestReads exceptFrom(NodeId requested) {
    return new DigestReads(List.of(), List.of(requested), true, true);
  }

  /** The digest that one node returned. */
  record Entry(NodeId from, long digest) {}

  DigestReads {
    entries = List.copyOf(entries);
    requested = List.copyOf(requested);
  }

  /** Whether the first request to a primary asks for a digest. */
  boolean requestsDigestFrom(NodeId primary) {
    return usesDigests && !requested.contains(primary);
  }

  boolean areResolved() {
    return entries.isEmpty();
  }

  boolean has(NodeId node) {
    for (Entry each : entries) if (each.from().equals(node)) return true;
    return false;
  }

  /** Whether a node returned a digest and was not asked for the value. */
  boolean needsValue(NodeId node) {
    return has(node) && !requested.contains(node);
  }

  /**
   * The nodes to ask for the value behind their digest: one node per digest, and only if no
   * requested answer may still have the same digest. After the timeout, all remaining nodes.
   *
   * @param isAwaited whether a node may still answer
   */
  List<NodeId> nodesToAsk(Predicate<NodeId> isAwaited) {
    DigestReads reads = this;
    List<NodeId> nodesToAsk = new ArrayList<>();
    for (Entry each : entries) {
      if (!needsValue(each.from()) || isWaiting && reads.mayBeResolved(each.digest(), isAwaited))
        continue;
      reads = reads.withRequested(each.from());
      nodesToAsk.add(each.from());
    }
    return nodesToAsk;
  }

  private boolean mayBeResolved(long digest, Predicate<NodeId> isAwaited) {
    for (NodeId node : requested) if (isAwaited.test(node) && mayMatch(node, digest)) return true;
    return false;
  }

  /** Whether a node may still return versions with this digest. */
  private boolean mayMatch(NodeId node, long digest) {
    for (Entry each : entries) if (each.from().equals(node)) return each.digest() == digest;
    return true;
  }

  DigestReads with(Entry added) {
    List<Entry> all = new ArrayList<>(entries);
    all.add(added);
    return new DigestReads(all, requested, usesDigests, isWaiting);
  }

  /** Removes the digest of a node that is resolved or no longer needed. */
  DigestReads without(NodeId node) {
    if (!has(node)) return this;
    List<Entry> others = entries.stream().filter(each -> !each.from().equals(node)).toList();
    return new DigestReads(others, requested, usesDigests, isWaiting);
  }

  /** Records that a node was asked for the value. */
  DigestReads withRequested(NodeId node) {
    if (requested.contains(node)) return this;
    List<NodeId> added = new ArrayList<>(requested);
    added.add(node);
    return new DigestReads(entries, added, usesDigests, isWaiting);
  }

  /** Records that a node must not be asked for the value. */
  DigestReads withoutRequest(NodeId node) {
    return has(node) ? withRequested(node) : this;
  }

  /** Removes all data of a node, which is asked for a digest again. */
  DigestReads restarted(NodeId node) {
    List<NodeId> others = requested.stream().filter(each -> !each.equals(node)).toList();
    return new DigestReads(without(node).entries(), others, usesDigests, isWaiting);
  }

  DigestReads withoutWaiting() {
    return isWaiting ? new DigestReads(entries, requested, usesDigests, false) : this;
  }
}
