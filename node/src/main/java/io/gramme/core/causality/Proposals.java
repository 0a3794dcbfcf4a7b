package io.gramme.core.causality;

import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The versions of conditional writes in ordinary buckets. Replicas merge them with plain writes,
 * and repair copies them, also if their round has failed. These rules make that harmless.
 *
 * <ul>
 *   <li>With last-write-wins, a proposal has the {@link Rank} directly above what it has checked.
 *       It wins over its rivals with lower ballots, and loses against each write that it has
 *       missed.
 *   <li>With siblings, a version supersedes a proposal with a lower ballot only if it has seen the
 *       plain writes which that proposal has replaced. They would otherwise vanish with it.
 * </ul>
 *
 * <p>All proposals share one writer id. The counter is twice the ballot, so that {@link
 * #tombstoneAfter} has a rank between two ballots.
 */
public final class Proposals {

  static final long WRITER_ID = -4;

  /** A request can have more only if clients keep repeating it. */
  private static final int MAX_ATTEMPTS = 16;

  private Proposals() {}

  /**
   * What a round knows when it proposes.
   *
   * @param horizon a time that no reaped tombstone of the partition exceeds. Such a tombstone can
   *     return from a replica that has missed the reaping, and must then lose
   * @param time the time of the round's node
   * @param vectorLimit maximum number of writer ids in the past
   */
  public record Turn(
      long ballot, HybridTime horizon, HybridTime time, WriteIdentity identity, int vectorLimit) {}

  /**
   * The proposal that replaces all found versions.
   *
   * @param earlier the proposals that the same request has made
   */
  public static Version after(Siblings found, Payload payload, Turn turn, List<Version> earlier) {
    VersionVector seen = found.context();
    // A state that loses what it has seen would restore removed elements.
    int limit = found.dataType().isPresent() ? Integer.MAX_VALUE : turn.vectorLimit();
    VersionVector past = Pasts.bounded(seen.withoutRequests(), limit, found);
    RequestEntries requests =
        seen.requests().retained(RequestEntries.Limits.VALUE, turn.time().millis());
    var rank = new Rank(HybridTime.latest(turn.horizon(), found.rank().time()), 2 * turn.ballot());
    HybridTime time =
        HybridTime.latest(turn.time(), turn.identity().time())
            .atLeastAfter(HybridTime.latest(rank.time(), seen.latestTime()));
    var lineage =
        new Lineage(
            rank, headsOf(found).within(past), turn.identity().fingerprint(), countersOf(earlier));
    return new Version(
        new Dot(WRITER_ID, rank.order()), time, past.withRequests(requests), payload, lineage);
  }

  private static VersionVector headsOf(Siblings found) {
    VersionVector heads = VersionVector.EMPTY;
    VersionVector replaced = VersionVector.EMPTY;
    for (Version version : found.versions()) {
      if (isProposal(version)) {
        heads = heads.join(version.lineage().heads());
      } else {
        heads = heads.with(version.dot(), version.rank().time());
        replaced = replaced.join(version.past());
      }
    }
    return heads.beyond(replaced);
  }

  private static List<Long> countersOf(List<Version> earlier) {
    if (earlier.isEmpty()) return List.of();
    List<Long> counters = new ArrayList<>();
    for (Version each : earlier) {
      counters.add(each.dot().counter());
      counters.addAll(each.lineage().attempts());
    }
    return counters.stream().distinct().limit(MAX_ATTEMPTS).toList();
  }

  /**
   * A tombstone that needs no round. Under last-write-wins it replaces what was read, and loses
   * against every write that the read has missed, also against a proposal.
   *
   * @param read at least one version
   * @param writerId 64 random bits that no other write of the key uses
   */
  public static Version tombstoneAfter(Siblings read, HybridTime now, long writerId) {
    var rank = new Rank(read.rank().time(), read.rank().order() | 1);
    return new Version(
        new Dot(Ballots.unreserved(writerId), 1),
        now.atLeastAfter(read.latestTime()),
        read.context(),
        new Tombstone(),
        new Lineage(rank, VersionVector.EMPTY, 0, List.of()));
  }

  public static boolean isProposal(Version version) {
    return version.dot().writerId() == WRITER_ID;
  }

  /** The highest ballot that a version has, or has seen; 0 if there is none. */
  public static long ballotOf(Version version) {
    return counterOf(version) / 2;
  }

  /** The highest ballot that siblings have, or have seen; 0 if there is none. */
  public static long ballotOf(Siblings siblings) {
    long highest = 0;
    for (Version version : siblings.versions()) highest = Math.max(highest, ballotOf(version));
    return highest;
  }

  private static long counterOf(Version version) {
    return isProposal(version) ? version.dot().counter() : version.past().counterOf(WRITER_ID);
  }

  /** Whether a write with this context would supersede a version. */
  public static boolean isCovered(Version version, VersionVector context) {
    return context.covers(version.dot())
        && (context.counterOf(WRITER_ID) == version.dot().counter()
            || !isProposal(version)
            || context.covers(version.lineage().heads()));
  }

  /** A past that names the proposal itself has seen its heads, even if they are pruned since. */
  static boolean supersedes(Version later, Version proposal) {
    long counter = proposal.dot().counter();
    return later.past().counterOf(WRITER_ID) == counter
        || counterOf(later) > counter && later.past().covers(proposal.lineage().heads());
  }

  /**
   * The siblings without a proposal whose earlier attempt a plain write has replaced. A reader
   * would otherwise see its request take effect twice.
   */
  static Siblings withoutReplaced(Siblings siblings) {
    if (siblings.versions().stream().noneMatch(it -> isReplaced(it, siblings))) return siblings;
    return new Siblings(
        siblings.versions().stream().filter(it -> !isReplaced(it, siblings)).toList());
  }

  private static boolean isReplaced(Version version, Siblings siblings) {
    List<Long> attempts = version.lineage().attempts();
    return !attempts.isEmpty()
        && siblings.versions().stream()
            .anyMatch(it -> !isProposal(it) && attempts.contains(counterOf(it)));
  }

  /**
   * A context without a ballot that neither the clock nor the record explains. Every later ballot
   * of the partition would have to exceed it. Ballots follow the time in microseconds.
   */
  public static VersionVector plausible(VersionVector context, Siblings stored, long nowMillis) {
    long ballot = context.counterOf(WRITER_ID) / 2;
    long latest = TimeUnit.MILLISECONDS.toMicros(nowMillis + HybridClock.MAX_ERROR_MILLIS);
    return ballot <= latest || ballot <= ballotOf(stored)
        ? context
        : context.before(new Dot(WRITER_ID, 1));
  }
}
