package io.gramme.core.causality;

import io.gramme.core.causality.VersionVector.Entry;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The entries that a long past can lose. A version returns as a sibling if a node still stores it
 * after its successors have lost its entry. A past therefore loses its {@link #surplusOf surplus}
 * only after a proof that no node stores those versions, and other entries only at {@link
 * #MAX_ENTRIES}.
 */
public final class Pasts {

  /** A context of this length has 3 KB, so it passes the usual limits of proxies. */
  public static final int MAX_ENTRIES = 128;

  private Pasts() {}

  /** Whether the past of a value or tombstone has more writers than a limit. */
  public static boolean areLong(Siblings siblings, int limit) {
    for (Version version : siblings.versions()) {
      if (version.past().size() <= limit) continue;
      int writers = 0;
      for (Entry entry : version.past().entries())
        if (!RequestEntry.isRequestEntry(entry)) writers++;
      if (writers > limit) return siblings.dataType().isEmpty();
    }
    return false;
  }

  /**
   * The entries of the pasts beyond the newest ones. They stay the same while known writers go on
   * writing. A convergent data type has none: a state that loses what it has seen would restore
   * removed elements. Nor do they include the writers that a request entry or a proposal names,
   * because twins and rivals are recognized by those.
   */
  public static VersionVector surplusOf(Siblings siblings, int limit) {
    if (!areLong(siblings, limit)) return VersionVector.EMPTY;
    VersionVector all = siblings.seen();
    Set<Long> needed = writersOf(siblings);
    for (Entry entry : all.withoutRequests().pruned(limit).entries()) needed.add(entry.writerId());
    for (Dot dot : all.requests().dots()) needed.add(dot.writerId());
    return new VersionVector(
        all.withoutRequests().entries().stream()
            .filter(it -> !needed.contains(it.writerId()))
            .toList());
  }

  /**
   * A past with at most {@code limit} entries, for a key that has had too many writers without a
   * proof. Some node is then away. It stores the versions from the time when it left, so the oldest
   * quarter stays. The nodes that are present can lack only recent writes, so the newest entries
   * stay too, and those of the versions that this write replaces here.
   *
   * @param past without request entries
   * @param stored the versions that the coordinator has
   */
  public static VersionVector bounded(VersionVector past, int limit, Siblings stored) {
    if (past.size() <= limit) return past;
    Set<Long> needed = writersOf(stored);
    Comparator<Entry> oldestFirst =
        Comparator.comparing(Entry::time).thenComparing(Entry::writerId);
    past.entries().stream()
        .sorted(oldestFirst)
        .limit(limit / 4)
        .forEach(it -> needed.add(it.writerId()));
    List<Entry> kept =
        past.entries().stream()
            .sorted(
                Comparator.comparing((Entry it) -> it.writerId() == Proposals.WRITER_ID)
                    .thenComparing(it -> needed.contains(it.writerId()))
                    .thenComparing(oldestFirst)
                    .reversed())
            .limit(limit)
            .sorted((a, b) -> Long.compareUnsigned(a.writerId(), b.writerId()))
            .toList();
    return new VersionVector(kept);
  }

  /** The writers of some versions, and of the heads of their proposals. */
  private static Set<Long> writersOf(Siblings siblings) {
    Set<Long> writers = new HashSet<>();
    for (Version version : siblings.versions()) {
      writers.add(version.dot().writerId());
      for (Entry head : version.lineage().heads().entries()) writers.add(head.writerId());
    }
    return writers;
  }
}
