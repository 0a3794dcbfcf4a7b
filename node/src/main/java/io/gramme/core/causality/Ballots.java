package io.gramme.core.causality;

import io.gramme.core.model.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The proposals of a consistent type as ordinary versions (CASPaxos, Rystsov 2018).
 *
 * <pre>
 *   dot    BALLOT: ballot
 *   past   BALLOT: ballot − 1, REVISION: revision, FLOOR: floor, writers       without zeros
 * </pre>
 *
 * <p>The three named writer ids are reserved; the others are those of its {@link Writers}. A
 * proposal supersedes all lower ballots, so a merge keeps the highest one, and digests differ by
 * ballot.
 */
public final class Ballots {

  /** The highest ballot. It leaves room for a ceiling below the counters of request entries. */
  public static final long MAX = 1L << 61;

  /** The last id in the order of dots, so a proposal is the last of its siblings. */
  static final long BALLOT = -1;

  private static final long REVISION = -2;
  private static final long FLOOR = -3;

  private Ballots() {}

  /**
   * The version of a proposal.
   *
   * @param ballot 1 to {@link #MAX}
   * @param revision the ballot that first proposed the payload; 0 if none did
   */
  public static Version proposal(long ballot, long revision, HybridTime time, Payload payload) {
    if (ballot > MAX || revision < 0 || revision > ballot)
      throw new IllegalArgumentException("ballot " + ballot + " with revision " + revision);
    VersionVector past = revision == 0 ? VersionVector.EMPTY : context(revision);
    if (ballot > 1) past = past.with(new Dot(BALLOT, ballot - 1), HybridTime.ZERO);
    return new Version(new Dot(BALLOT, ballot), time, past, payload);
  }

  /**
   * The proposal of a found version in a later ballot. An ordinary value gets its first revision.
   */
  public static Version withBallot(Version found, long ballot) {
    long revision =
        revisionOf(found) == 0 && !Siblings.of(found).isDeleted() ? ballot : revisionOf(found);
    return withWriters(
        proposal(ballot, revision, found.time(), found.payload()), writersOf(Siblings.of(found)));
  }

  /** A proposal with these writers in place of its own. */
  public static Version withWriters(Version proposal, Writers writers) {
    List<VersionVector.Entry> past = new ArrayList<>(writers.last().entries());
    if (writers.floor() > 0 && !past.isEmpty())
      past.add(new VersionVector.Entry(FLOOR, writers.floor(), HybridTime.ZERO));
    for (VersionVector.Entry entry : proposal.past().entries())
      if (entry.writerId() == REVISION || entry.writerId() == BALLOT) past.add(entry);
    return new Version(
        proposal.dot(), proposal.time(), new VersionVector(past), proposal.payload());
  }

  /**
   * The writers of the proposal among siblings. Without any, as from version 0.4.0, its revision is
   * the floor.
   */
  public static Writers writersOf(Siblings siblings) {
    if (ballotOf(siblings) == 0) return Writers.NONE;
    VersionVector past = last(siblings).past();
    List<VersionVector.Entry> entries = new ArrayList<>(past.entries());
    entries.removeIf(it -> isReserved(it.writerId()));
    return new Writers(
        new VersionVector(entries), past.counterOf(entries.isEmpty() ? REVISION : FLOOR));
  }

  /** The ballot of a proposal; 0 for an ordinary version. */
  public static long ballotOf(Version version) {
    return version.dot().writerId() == BALLOT ? version.dot().counter() : 0;
  }

  /** The ballot of the proposal among siblings; 0 if there is none. */
  public static long ballotOf(Siblings siblings) {
    return siblings.isEmpty() ? 0 : ballotOf(last(siblings));
  }

  /** The revision of a proposal; 0 for an ordinary version. */
  public static long revisionOf(Version version) {
    return ballotOf(version) == 0 ? 0 : revisionOf(version.past());
  }

  /** The revision of the proposal among siblings; 0 if there is none. */
  public static long revisionOf(Siblings siblings) {
    return siblings.isEmpty() ? 0 : revisionOf(last(siblings));
  }

  /** The revision in the context of a proposal; 0 if there is none. */
  public static long revisionOf(VersionVector seen) {
    return seen.counterOf(REVISION);
  }

  /**
   * The version that a key of a consistent type has: its proposal. A restore can leave ordinary
   * versions without one; then it is the newest of those.
   */
  public static Optional<Version> current(Siblings siblings) {
    if (siblings.isEmpty()) return Optional.empty();
    return Optional.of(last(ballotOf(siblings) > 0 ? siblings : siblings.newest()));
  }

  /** The vector that has only a revision, from 1. */
  public static VersionVector context(long revision) {
    return VersionVector.EMPTY.with(new Dot(REVISION, revision), HybridTime.ZERO);
  }

  /** The siblings without ordinary versions. */
  static Siblings proposalOf(Siblings siblings) {
    if (ballotOf(siblings) == 0) return Siblings.NONE;
    return siblings.size() == 1 ? siblings : Siblings.of(last(siblings));
  }

  /** The writer id for 64 random bits. It is never a reserved one. */
  static long unreserved(long random) {
    return isReserved(random) ? random & Long.MAX_VALUE : random;
  }

  static boolean isReserved(long writerId) {
    return writerId == BALLOT
        || writerId == REVISION
        || writerId == FLOOR
        || writerId == Proposals.WRITER_ID;
  }

  private static Version last(Siblings siblings) {
    return siblings.versions().get(siblings.size() - 1);
  }
}
