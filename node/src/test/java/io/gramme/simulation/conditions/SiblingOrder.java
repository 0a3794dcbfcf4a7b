package io.gramme.simulation.conditions;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The checks with siblings. A value ends only by a write that has read or checked it, or by its
 * expiry. A condition has checked each value that a majority had before it.
 */
record SiblingOrder(KeyHistory history, Optional<Siblings> end) {

  void check() {
    List<KeyHistory.Success> promised = history.promised();
    for (KeyHistory.Success later : promised)
      if (later.write().isConditional()) checkSawAll(later, promised);
    end.ifPresent(it -> checkEnd(it, promised));
  }

  private void checkSawAll(KeyHistory.Success later, List<KeyHistory.Success> promised) {
    long ballot = ballotOf(later);
    Set<Write> replaced =
        seenBy(history.writes.stream().filter(it -> it.beginMillis <= later.endMillis()));
    for (KeyHistory.Success it : promised) {
      boolean isEarlier =
          it.endMillis() < later.write().beginMillis
              || it.write().isConditional() && ballotOf(it) < ballot;
      if (isEarlier
          && it.write() != later.write()
          && history.meetsRounds(it)
          && !mayHaveEnded(it.write(), later.endMillis())
          && !replaced.contains(it.write()))
        throw history.broken(later.write() + " misses the earlier " + it.write());
    }
  }

  private long ballotOf(KeyHistory.Success success) {
    return Proposals.ballotOf(history.version(success.dot()));
  }

  /** A proposal that has failed and is gone replaces nothing. */
  private void checkEnd(Siblings last, List<KeyHistory.Success> promised) {
    List<Write> shown = authorsOf(last.distinct().values().map(Version::dot)).toList();
    if (Set.copyOf(shown).size() < shown.size())
      throw history.broken("a write takes effect twice among " + shown);
    Predicate<Write> hasEffect =
        it ->
            !it.isConditional()
                || it.endMillis < Long.MAX_VALUE
                || shown.contains(it)
                || !it.dots.isEmpty() && mayHaveEnded(it);
    Set<Write> replaced = seenBy(history.writes.stream().filter(hasEffect));
    for (KeyHistory.Success it : promised)
      if (!shown.contains(it.write())
          && !mayHaveEnded(it.write())
          && !replaced.contains(it.write()))
        throw history.broken("the acknowledged " + it.write() + " is lost");
  }

  /** The writes that these have read or checked, and so on. */
  private Set<Write> seenBy(Stream<Write> readers) {
    Set<Write> seen = new HashSet<>();
    Deque<Write> open = new ArrayDeque<>(readers.toList());
    while (!open.isEmpty()) {
      Write reader = open.pop();
      for (Write it : authorsOf(history.checkedBy(reader)).toList())
        if (it != reader && seen.add(it)) open.push(it);
    }
    return seen;
  }

  private boolean mayHaveEnded(Write write) {
    return mayHaveEnded(write, Long.MAX_VALUE);
  }

  private boolean mayHaveEnded(Write write, long atMillis) {
    return write.isDelete()
        || write.dots.stream().anyMatch(it -> history.mayBeAbsent(it, atMillis));
  }

  private Stream<Write> authorsOf(Stream<Dot> dots) {
    return dots.flatMap(it -> history.authorOf(it).stream());
  }

  /**
   * Checks that a version supersedes a proposal only together with the plain writes that it has
   * replaced. Otherwise the order of the merges decides whether they are lost, which a history
   * seldom shows.
   */
  void checkTransitive(VersionVector gone) {
    for (Version proposal : history.versions()) {
      if (!Proposals.isProposal(proposal)) continue;
      List<Version> replaced =
          history.versions().stream()
              .filter(it -> !Proposals.isProposal(it) && proposal.supersedes(it))
              .filter(it -> !gone.covers(it.dot()))
              .toList();
      for (Version later : history.versions())
        if (later.supersedes(proposal) && !replaced.stream().allMatch(later::supersedes))
          throw history.broken(
              "%s supersedes %s without what that has replaced"
                  .formatted(history.text(later.dot()), history.text(proposal.dot())));
    }
  }
}
