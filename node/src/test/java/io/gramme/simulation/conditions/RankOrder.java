package io.gramme.simulation.conditions;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Rank;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The checks under last-write-wins. The order in which merges prefer the versions must be a serial
 * order of all writes that have taken effect, and must agree with real time.
 */
final class RankOrder {

  /** No plain write has a second copy sooner, unless a primary is known to be late. */
  private static final long REPLICA_TIMEOUT_MILLIS = 300;

  private final KeyHistory history;
  private final Optional<Siblings> end;
  private final List<KeyHistory.Success> promised;

  /** The acknowledged, last and reaped versions, and those that their conditions have named. */
  private final Set<Dot> effective = new LinkedHashSet<>();

  RankOrder(KeyHistory history, Optional<Siblings> end) {
    this.history = history;
    this.end = end;
    this.promised = history.promised();
    promised.forEach(it -> add(it.dot()));
    end.ifPresent(it -> it.versions().forEach(version -> add(version.dot())));
    // Without an end, a majority was lost, and later writes are reaped too.
    if (end.isPresent()) history.reaped.forEach(this::add);
  }

  private void add(Dot dot) {
    if (!effective.add(dot)) return;
    history
        .authorOf(dot)
        .filter(Write::namesVersions)
        .ifPresent(it -> history.checkedBy(it).forEach(this::add));
  }

  void check() {
    for (Dot dot : effective) history.authorOf(dot).ifPresent(it -> checkPlace(dot, it));
    for (KeyHistory.Success earlier : promised) {
      for (KeyHistory.Success later : promised) checkRealTime(earlier, later);
      end.ifPresent(it -> checkKept(earlier, it));
    }
  }

  private void checkPlace(Dot dot, Write write) {
    Optional<Dot> before =
        effective.stream()
            .filter(it -> !write.dots.contains(it) && isBelow(it, dot))
            .max(Comparator.comparing(this::rankOf));
    if (before.isEmpty()) return;
    Dot replaced = before.get();
    if (write.isConditional() && !hasChecked(write, replaced, dot))
      throw history.broken(write + " replaces " + history.text(replaced) + " without a check");
    boolean isBuiltOn = history.authorOf(replaced).filter(Write::isConditional).isPresent();
    if (!write.isConditional() && !isBuiltOn) return;
    for (Dot first : write.dots)
      if (effective.contains(first) && isBelow(first, replaced) && !mayBeHidden(write, first))
        throw history.broken(write + " takes effect before and after " + history.text(replaced));
  }

  /**
   * Row "one of two concurrent writes": a plain write with an earlier time can replace the first
   * attempt. A repeat that names no version then finds no trace of it, and follows that write.
   */
  private boolean mayBeHidden(Write write, Dot first) {
    HybridTime time = history.version(first).time();
    return write.isConditional()
        && !write.namesVersions()
        && history.versions().stream()
            .filter(it -> !Proposals.isProposal(it) && isBelow(first, it.dot()))
            .anyMatch(it -> it.time().compareTo(time) < 0);
  }

  /**
   * Plain writes with one time count as one, because their order is free. A reaped delete has taken
   * effect, also in a history without an end.
   */
  private boolean hasChecked(Write write, Dot replaced, Dot own) {
    boolean isReaped =
        history.reaped.stream().anyMatch(it -> isBelow(replaced, it) && isBelow(it, own));
    return write.kind == Write.Kind.NO_VALUE
            && (isReaped || history.mayBeAbsent(replaced, write.endMillis))
        || history.checkedBy(write).anyMatch(it -> !isBelow(it, replaced) && isBelow(it, own));
  }

  private void checkRealTime(KeyHistory.Success earlier, KeyHistory.Success later) {
    if (earlier.endMillis() < later.write().beginMillis
        && history.meetsRounds(earlier)
        && meetsEarlierWrites(later)
        && isBelow(later.dot(), earlier.dot()))
      throw history.broken(earlier.write() + " wins over the later " + later.write());
  }

  /** Limits "Repeated writes" and "Reads after a lost disk" concern plain writes. */
  private boolean meetsEarlierWrites(KeyHistory.Success it) {
    return it.write().isConditional()
        || history.meetsRounds(it)
            && !history.hasLostDisk
            && it.endMillis() - it.write().beginMillis < REPLICA_TIMEOUT_MILLIS;
  }

  private void checkKept(KeyHistory.Success success, Siblings last) {
    if (Stream.concat(last.versions().stream().map(Version::dot), history.reaped.stream())
        .allMatch(it -> isBelow(it, success.dot())))
      throw history.broken("the acknowledged " + success.write() + " is lost");
  }

  private boolean isBelow(Dot one, Dot other) {
    return rankOf(one).compareTo(rankOf(other)) < 0;
  }

  private Rank rankOf(Dot dot) {
    return history.version(dot).rank();
  }
}
