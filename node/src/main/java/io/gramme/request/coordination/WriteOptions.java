package io.gramme.request.coordination;

import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Lifetime;
import io.gramme.core.quorum.Quorum;
import java.time.Duration;
import java.util.Optional;

/**
 * The options of one write. The bucket defines those that are {@link Quorum#DEFAULT}.
 *
 * @param w number of replicas that must acknowledge
 * @param pw number of primaries that must acknowledge
 * @param dw number of replicas that must store the write durably; a number in the request makes at
 *     least that many replicas sync it to disk (the paper's durable write, Dynamo §6.1)
 * @param nodeConfirms number of distinct nodes that must acknowledge
 * @param syncOnWrite replicas that sync to disk before they acknowledge
 * @param timeout time until the client receives a refusal
 * @param lifetime time until the value expires; no effect on a delete
 * @param identity time and name that the client has fixed; {@link WriteIdentity#NONE} lets this
 *     node fix them
 * @param queued the time that the write has waited at this node for earlier keys of its batch
 * @param trace receives the events of the write; {@link Trace#NONE} for no explanation
 */
public record WriteOptions(
    Quorum w,
    Quorum pw,
    Quorum dw,
    Quorum nodeConfirms,
    SyncOnWrite syncOnWrite,
    Duration timeout,
    Lifetime lifetime,
    WriteIdentity identity,
    Duration queued,
    Trace trace) {

  /** The replicas that sync to disk before they acknowledge. */
  public enum SyncOnWrite {
    /** The bucket decides. */
    DEFAULT,
    /** The bucket's durability decides. */
    BACKEND,
    /** The coordinating replica. */
    ONE,
    /** Every replica. */
    ALL;

    /** Parses {@code default}, {@code backend}, {@code one} or {@code all}. */
    public static Optional<SyncOnWrite> parse(String text) {
      return switch (text) {
        case "default" -> Optional.of(DEFAULT);
        case "backend" -> Optional.of(BACKEND);
        case "one" -> Optional.of(ONE);
        case "all" -> Optional.of(ALL);
        default -> Optional.empty();
      };
    }
  }

  /** Options with the bucket's lifetime and without an explanation. */
  public WriteOptions(
      Quorum w,
      Quorum pw,
      Quorum dw,
      Quorum nodeConfirms,
      SyncOnWrite syncOnWrite,
      Duration timeout) {
    this(
        w,
        pw,
        dw,
        nodeConfirms,
        syncOnWrite,
        timeout,
        Lifetime.DEFAULT,
        WriteIdentity.NONE,
        Duration.ZERO,
        Trace.NONE);
  }

  /** The options with another timeout. */
  public WriteOptions within(Duration other) {
    return new WriteOptions(
        w, pw, dw, nodeConfirms, syncOnWrite, other, lifetime, identity, queued, trace);
  }

  /** The options with another lifetime. */
  public WriteOptions lasting(Lifetime other) {
    return new WriteOptions(
        w, pw, dw, nodeConfirms, syncOnWrite, timeout, other, identity, queued, trace);
  }

  /** The options with another identity. */
  public WriteOptions with(WriteIdentity other) {
    return new WriteOptions(
        w, pw, dw, nodeConfirms, syncOnWrite, timeout, lifetime, other, queued, trace);
  }

  /** Options that ask for a majority of the replicas. */
  public static WriteOptions ofMajority(Duration timeout) {
    return new WriteOptions(
        Quorum.QUORUM,
        Quorum.DEFAULT,
        Quorum.DEFAULT,
        Quorum.DEFAULT,
        SyncOnWrite.DEFAULT,
        timeout);
  }

  /** Options that leave everything to the bucket. */
  public static WriteOptions defaults(Duration timeout) {
    return new WriteOptions(
        Quorum.DEFAULT,
        Quorum.DEFAULT,
        Quorum.DEFAULT,
        Quorum.DEFAULT,
        SyncOnWrite.DEFAULT,
        timeout);
  }
}
