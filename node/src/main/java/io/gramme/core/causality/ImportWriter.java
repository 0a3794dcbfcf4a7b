package io.gramme.core.causality;

import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import java.util.Objects;

/**
 * The writer of one run of an import. It creates versions outside of the vnodes, and needs no
 * stored counter per key: sibling i of run n has the counter 1,024 × n + i + 1, and the past 1,024
 * × n. A run therefore supersedes all earlier runs of its writer id, and no other write.
 *
 * <p>A run must write each key at most once. Its number consists of the second of its start and 20
 * random bits, so that two copies of a stored writer continue with different numbers.
 *
 * @param writerId 64 random bits
 * @param run 0 before the first run
 */
public record ImportWriter(long writerId, long run) {

  /** The highest number of versions that a run writes to one key. */
  public static final int MAX_VERSIONS = 1024;

  private static final int RANDOM_BITS = 20;

  /** Counters from 2^62 on are {@linkplain RequestEntry request entries}. */
  private static final long MAX_RUN = (1L << 52) - 2;

  public ImportWriter {
    if (run < 0 || run > MAX_RUN) throw new IllegalArgumentException("invalid run number " + run);
    writerId = Ballots.unreserved(writerId);
  }

  /**
   * The writer of the next run. Its number is higher, whatever the clock shows.
   *
   * @param nowSeconds seconds since 1970
   */
  public ImportWriter next(long nowSeconds, long random) {
    long second = Math.max((run >>> RANDOM_BITS) + 1, nowSeconds);
    return new ImportWriter(writerId, second << RANDOM_BITS | random >>> Long.SIZE - RANDOM_BITS);
  }

  /**
   * The past of this run's versions of a key.
   *
   * @param replaced stored versions that they supersede, beside those of earlier runs
   */
  public VersionVector past(Siblings replaced) {
    VersionVector past = replaced.withoutExpired().seen().withoutRequests();
    // A renewal may be under way. Those of its own versions would add an entry with each run.
    for (Version version : replaced.versions())
      if (!hasCreated(version)) past = past.join(RenewedVersion.allOf(version));
    return past.with(new Dot(writerId, base()), HybridTime.ZERO);
  }

  /**
   * A version with a value or a tombstone.
   *
   * @param sibling 0 to {@link #MAX_VERSIONS} - 1
   */
  public Version version(int sibling, HybridTime time, VersionVector past, Payload payload) {
    return new Version(dot(sibling), time, past, payload);
  }

  /**
   * A version whose state has only one edit. The edit has the earliest time, so its registers lose
   * against all that clients assign. It supersedes earlier runs, whatever their ends were.
   *
   * @param expiry end of the state, which is after the time
   */
  public Version state(
      int sibling,
      HybridTime time,
      VersionVector past,
      DataType type,
      StateEdit edit,
      Expiry expiry) {
    State state =
        new State(past, StateNode.EMPTY)
            .apply(edit, dot(sibling), HybridTime.ZERO, RequestEntries.NONE);
    Payload payload =
        new DataTypeState(
            type,
            state.exists(),
            Blob.wrap(state.encoded()),
            state.exists() ? expiry : Expiry.NEVER,
            true);
    return version(sibling, time, past, payload);
  }

  /** Whether a run of this writer id has created a version. */
  public boolean hasCreated(Version version) {
    return version.dot().writerId() == writerId;
  }

  /** Whether a vector contains a dot of this writer id. */
  public boolean isIn(VersionVector seen) {
    return seen.counterOf(writerId) > 0;
  }

  /** Whether a vector contains a dot of this run or of a later one. */
  public boolean isOvertakenIn(VersionVector seen) {
    return seen.counterOf(writerId) > base();
  }

  /**
   * Whether a vector contains a dot of another import. No vnode or renewal reaches such counters.
   */
  public boolean hasOtherImportIn(VersionVector seen) {
    return seen.withoutRequests().entries().stream()
        .filter(it -> !Ballots.isReserved(it.writerId()))
        .anyMatch(it -> it.writerId() != writerId && it.counter() > RenewedVersion.MAX_COUNTER);
  }

  private Dot dot(int sibling) {
    return new Dot(writerId, base() + Objects.checkIndex(sibling, MAX_VERSIONS) + 1);
  }

  private long base() {
    return MAX_VERSIONS * run;
  }
}
