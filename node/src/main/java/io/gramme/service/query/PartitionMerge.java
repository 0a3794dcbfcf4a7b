package io.gramme.service.query;

import io.gramme.core.index.TermEntry;
import io.gramme.core.model.NodeId;
import io.gramme.service.query.QueryPlan.Count;
import io.gramme.service.query.QueryPlan.Replicas;
import io.gramme.service.query.Source.Reach;
import io.gramme.service.query.Source.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Selects the replicas of one partition, or of a group of partitions that have the same ones, and
 * merges their entries up to the position that a quorum has reached.
 *
 * <p>A replica is asked only when it has nothing beyond that position, and always from there. Its
 * response therefore covers everything from the position to its reach, also if it arrives late.
 */
final class PartitionMerge {

  /**
   * An entry of at least one replica.
   *
   * @param toRead the replicas that were compared, if their entries do not decide; else none
   */
  record Candidate(TermEntry entry, List<NodeId> toRead) {}

  private final List<Integer> partitions;
  private final Replicas replicas;
  private final boolean asksAll;
  private final NodeStandings nodes;
  private final List<Source> sources;
  private final Deque<Candidate> candidates = new ArrayDeque<>();
  private Reach merged;

  /**
   * @param asksAll whether all prompt replicas must reach a position, beyond the quorum
   */
  PartitionMerge(
      List<Integer> partitions,
      Replicas replicas,
      boolean asksAll,
      NodeStandings nodes,
      Reach after) {
    this.partitions = partitions;
    this.replicas = replicas;
    this.asksAll = asksAll;
    this.nodes = nodes;
    sources = new ArrayList<>(replicas.primaries().size());
    for (NodeId primary : replicas.primaries()) sources.add(new Source(primary, after.order()));
    merged = after;
  }

  List<Integer> partitions() {
    return partitions;
  }

  int firstPartition() {
    return partitions.get(0);
  }

  long stamp() {
    return replicas.stamp();
  }

  /** The position up to which all candidates are known. */
  Reach merged() {
    return merged;
  }

  boolean hasCandidate() {
    return !candidates.isEmpty();
  }

  TermEntry firstEntry() {
    return candidates.getFirst().entry();
  }

  Candidate takeCandidate() {
    return candidates.removeFirst();
  }

  /** The replicas that need a request now; empty if the quorum is out of reach. */
  Optional<List<Source>> select() {
    List<Source> best = new ArrayList<>(sources);
    best.sort(Comparator.comparing(this::preference));
    List<Source> selected = new ArrayList<>(best.size());
    if (asksAll) for (Source each : best) if (preference(each).isPrompt()) selected.add(each);
    for (Count count : replicas.counts()) if (!fill(count, best, selected)) return Optional.empty();
    selected.removeIf(source -> !preference(source).needsRequest());
    return Optional.of(selected);
  }

  private boolean fill(Count count, List<Source> best, List<Source> selected) {
    int missing = count.required();
    for (Source source : selected) if (count.among().contains(source.node())) missing--;
    for (Source source : best) {
      if (missing <= 0 || preference(source) == Preference.UNUSABLE) break;
      if (selected.contains(source) || !count.among().contains(source.node())) continue;
      selected.add(source);
      missing--;
    }
    return missing <= 0;
  }

  private Preference preference(Source source) {
    if (source.reach().isBeyond(merged)) return Preference.AHEAD;
    if (source.refusal().isPresent()) return Preference.UNUSABLE;
    Preference ofNode = nodes.preference(source.node());
    if (ofNode == Preference.UNUSABLE) return ofNode;
    return switch (source.request()) {
      case NONE ->
          ofNode == Preference.THIS_NODE && !replicas.prefersSelf() ? Preference.REACHABLE : ofNode;
      case AWAITED -> Preference.AWAITED;
      case OVERDUE -> Preference.OVERDUE;
    };
  }

  /** Whether the quorum needs a replica whose response is overdue. */
  boolean waitsForOverdue() {
    for (Count count : replicas.counts()) {
      long others =
          sources.stream()
              .filter(source -> count.among().contains(source.node()))
              .filter(source -> preference(source).compareTo(Preference.OVERDUE) < 0)
              .count();
      if (others < count.required()) return true;
    }
    return false;
  }

  /** The replicas that do not count. */
  Map<NodeId, Obstacle> obstacles() {
    Map<NodeId, Obstacle> all = new HashMap<>();
    for (Source source : sources) {
      if (source.reach().isBeyond(merged)) continue;
      source
          .refusal()
          .or(() -> nodes.obstacle(source.node()))
          .or(() -> Optional.of(Obstacle.SILENT).filter(it -> source.request() == Request.OVERDUE))
          .ifPresent(why -> all.put(source.node(), why));
    }
    return all;
  }

  /** Turns the entries that a quorum has passed into candidates. */
  void merge() {
    Reach end = reachOfQuorum();
    if (!end.isBeyond(merged)) return;
    List<NodeId> compared = new ArrayList<>(sources.size());
    List<List<TermEntry>> entries = new ArrayList<>(sources.size());
    for (Source source : sources) {
      // A late response begins before the position.
      source.takeUpTo(merged);
      List<TermEntry> own = source.takeUpTo(end);
      if (end.isBeyond(source.reach())) continue;
      compared.add(source.node());
      entries.add(own);
    }
    addCandidates(entries, compared);
    merged = end;
  }

  private Reach reachOfQuorum() {
    Reach lowest = merged.atEnd();
    for (Count count : replicas.counts()) {
      List<Reach> reaches = new ArrayList<>(count.among().size());
      for (Source source : sources)
        if (count.among().contains(source.node()) && source.reach().isBeyond(merged))
          reaches.add(source.reach());
      if (reaches.size() < count.required()) return merged;
      reaches.sort(Comparator.reverseOrder());
      lowest = lower(lowest, reaches.get(count.required() - 1));
    }
    if (asksAll)
      for (Source source : sources)
        if (preference(source).isPrompt()) lowest = lower(lowest, source.reach());
    return lowest;
  }

  private static Reach lower(Reach one, Reach other) {
    return one.isBeyond(other) ? other : one;
  }

  /** Replicas are almost always equal, so that case needs no sorting. */
  private void addCandidates(List<List<TermEntry>> entries, List<NodeId> compared) {
    List<TermEntry> first = entries.get(0);
    boolean areEqual = true;
    for (int i = 1; i < entries.size(); i++) areEqual &= first.equals(entries.get(i));
    if (areEqual) {
      for (TermEntry entry : first) candidates.add(ofAll(entry, compared));
      return;
    }
    SortedMap<TermEntry, Integer> copies = new TreeMap<>(merged.order());
    for (List<TermEntry> own : entries)
      for (TermEntry entry : own) copies.merge(entry, 1, Integer::sum);
    copies.forEach((entry, count) ->
        candidates.add(
            count == compared.size() ? ofAll(entry, compared) : new Candidate(entry, compared)));
  }

  /** An entry of all replicas can be outdated only if two have replaced each other's siblings. */
  private Candidate ofAll(TermEntry entry, List<NodeId> compared) {
    int contesting = 0;
    for (Source source : sources) if (source.isContested(entry)) contesting++;
    return new Candidate(entry, contesting < 2 ? List.of() : compared);
  }
}
