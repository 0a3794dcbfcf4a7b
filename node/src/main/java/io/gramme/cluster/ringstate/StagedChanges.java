package io.gramme.cluster.ringstate;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.plan.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The membership changes that operators have staged and not committed. Each node has at most one,
 * and a later one replaces it. Nodes merge staged changes in any order to the same result.
 *
 * @param of the ring version that the changes apply to; another version makes them void
 * @param cleared the time up to which all changes were removed
 * @param changes by the affected node; each later than {@code cleared}
 */
public record StagedChanges(RingId of, Time cleared, SortedMap<NodeId, Entry> changes) {

  /**
   * A logical time. It is unique, because it contains the node that created it.
   *
   * @param time milliseconds since 1970, or higher if another clock is ahead
   * @param author the node that created it
   */
  public record Time(long time, NodeId author) implements Comparable<Time> {

    private static final Comparator<Time> ORDER =
        Comparator.comparingLong(Time::time).thenComparing(Time::author);

    @Override
    public int compareTo(Time other) {
      return ORDER.compare(this, other);
    }

    boolean isAfter(Time other) {
      return compareTo(other) > 0;
    }
  }

  /** A staged change with its time. */
  public record Entry(Change change, Time time) {}

  /** A time before all others. */
  static final Time NEVER = new Time(0, new NodeId("-"));

  public StagedChanges {
    SortedMap<NodeId, Entry> valid = new TreeMap<>(changes);
    Time limit = cleared;
    valid.values().removeIf(each -> !each.time().isAfter(limit));
    changes = Collections.unmodifiableSortedMap(valid);
  }

  /** No staged changes. */
  public static StagedChanges none(RingId of) {
    return new StagedChanges(of, NEVER, new TreeMap<>());
  }

  /** The node that a change adds to the ring, if it does. */
  public static Optional<NodeId> newcomerOf(Change change) {
    if (change instanceof Change.Join join) return Optional.of(join.member().id());
    if (change instanceof Change.Replace replace) return Optional.of(replace.by().id());
    return Optional.empty();
  }

  /** Whether a staged change takes a member out of the ring. */
  public boolean removes(NodeId member) {
    return Optional.ofNullable(changes.get(member))
        .map(Entry::change)
        .filter(it ->
            it instanceof Change.Leave
                || it instanceof Change.Replace
                || it instanceof Change.ForceRemove)
        .isPresent();
  }

  /** Adds a change and replaces an earlier one of the same node. */
  public StagedChanges with(Change change, long nowMillis, NodeId author) {
    SortedMap<NodeId, Entry> more = new TreeMap<>(changes);
    more.put(change.subject(), new Entry(change, next(nowMillis, author)));
    return new StagedChanges(of, cleared, more);
  }

  /** Removes all changes. */
  public StagedChanges withdrawn(long nowMillis, NodeId author) {
    return new StagedChanges(of, next(nowMillis, author), changes);
  }

  private Time next(long nowMillis, NodeId author) {
    long latest = cleared.time();
    for (Entry each : changes.values()) latest = Math.max(latest, each.time().time());
    return new Time(Math.max(nowMillis, latest + 1), author);
  }

  /** The union of both. Returns this object if the other applies to another version. */
  public StagedChanges merge(StagedChanges other) {
    if (!of.equals(other.of)) return this;
    SortedMap<NodeId, Entry> all = new TreeMap<>(changes);
    other.changes.forEach(
        (node, staged) -> all.merge(node, staged, (a, b) -> b.time().isAfter(a.time()) ? b : a));
    return new StagedChanges(of, cleared.isAfter(other.cleared) ? cleared : other.cleared, all);
  }

  /** The changes in the order of their times. */
  public List<Change> inOrder() {
    List<Entry> all = new ArrayList<>(changes.values());
    all.sort(Comparator.comparing(Entry::time));
    return all.stream().map(Entry::change).toList();
  }

  /** The time of the latest change; {@link #NEVER} if there is none. */
  public Time latest() {
    return changes.values().stream().map(Entry::time).max(Comparator.naturalOrder()).orElse(NEVER);
  }

  /** Equal values have equal digests; different ones almost never. */
  public long digest() {
    long digest = mix(cleared);
    for (Entry each : changes.values()) {
      digest += 31 * mix(each.time()) + each.change().subject().hashCode();
    }
    return digest;
  }

  private static long mix(Time time) {
    return time.time() * 0x9E3779B97F4A7C15L + time.author().value().hashCode();
  }
}
