package io.gramme.cluster.ringstate;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingIdentity;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The features that each node supported at its last known start. It decides whether the ring may
 * use a {@link Feature}, also while members are unreachable. All nodes merge entries to the same
 * result, in any order: the latest start of a node wins.
 */
public record MemberSupport(SortedMap<NodeId, Entry> entries) {

  /** The value without entries. */
  public static final MemberSupport EMPTY = new MemberSupport(new TreeMap<>());

  /**
   * What one start of a node supports.
   *
   * @param features their names, also those that only other versions check
   */
  public record Entry(long startCount, Set<String> features) {

    public Entry {
      features = Collections.unmodifiableSortedSet(new TreeSet<>(features));
    }

    /** Nodes of different versions can report different parts of one start's features. */
    private Entry merge(Entry other) {
      if (startCount != other.startCount) return startCount > other.startCount ? this : other;
      Set<String> both = new TreeSet<>(features);
      both.addAll(other.features);
      return new Entry(startCount, both);
    }
  }

  public MemberSupport {
    entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
  }

  /**
   * What nodes have reported in their answers to probes.
   *
   * @param ring that of this node; a node of another ring may have a member's id
   */
  public static MemberSupport of(Collection<ProbeAnswer> answers, RingIdentity ring) {
    SortedMap<NodeId, Entry> entries = new TreeMap<>();
    for (ProbeAnswer answer : answers)
      if (!ring.excludes(answer.ring()))
        entries.put(answer.id(), new Entry(answer.startCount(), answer.formats().features()));
    return new MemberSupport(entries);
  }

  /** What a new node has reported when it introduced itself. */
  public static MemberSupport of(NodeDescriptor node, FormatVersions formats) {
    return new MemberSupport(
        new TreeMap<>(Map.of(node.id(), new Entry(node.startCount(), formats.features()))));
  }

  /** The entry of the later start of each node. */
  public MemberSupport merge(MemberSupport other) {
    if (other.entries.isEmpty()) return this;
    SortedMap<NodeId, Entry> all = new TreeMap<>(entries);
    other.entries.forEach((node, entry) -> all.merge(node, entry, Entry::merge));
    return new MemberSupport(all);
  }

  /** These entries in a restored ring. Each start in that ring is later. */
  MemberSupport inherited() {
    SortedMap<NodeId, Entry> all = new TreeMap<>(entries);
    all.replaceAll((node, entry) -> new Entry(1, entry.features()));
    return new MemberSupport(all);
  }

  /** The entries of some nodes. */
  MemberSupport only(Predicate<NodeId> isIncluded) {
    if (entries.keySet().stream().allMatch(isIncluded)) return this;
    SortedMap<NodeId, Entry> fewer = new TreeMap<>(entries);
    fewer.keySet().removeIf(isIncluded.negate());
    return new MemberSupport(fewer);
  }

  /** The entries that would change {@code known}. */
  MemberSupport beyond(MemberSupport known) {
    return only(node -> {
      Entry before = known.entries.get(node);
      return before == null || !before.merge(entries.get(node)).equals(before);
    });
  }

  /** The nodes that lacked a feature at their last start, or have no entry. */
  public SortedSet<NodeId> lacking(Feature feature, Set<NodeId> nodes) {
    SortedSet<NodeId> lacking = new TreeSet<>(nodes);
    lacking.removeIf(
        node -> entries.containsKey(node) && entries.get(node).features().contains(feature.text()));
    return lacking;
  }

  /** Equal values have equal digests; different ones almost never. The empty value has 0. */
  long digest() {
    if (entries.isEmpty()) return 0;
    Hasher hasher = Hashing.farmHashFingerprint64().newHasher();
    entries.forEach((node, entry) ->
        hasher
            .putString(node + " " + String.join(" ", entry.features()), StandardCharsets.UTF_8)
            .putLong(entry.startCount()));
    return hasher.hash().asLong();
  }
}
