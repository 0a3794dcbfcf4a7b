package io.gramme.request.coordination;

import io.gramme.core.causality.Token;
import io.gramme.core.quorum.Quorum;
import java.time.Duration;
import java.util.Optional;

/**
 * The options of one read. The bucket defines those that are {@link Quorum#DEFAULT} or {@link
 * Flag#DEFAULT}.
 *
 * @param r number of replicas that must answer
 * @param pr number of primaries that must answer
 * @param nodeConfirms number of distinct nodes that must answer
 * @param basicQuorum whether the read returns "not found" when a majority found nothing
 * @param notfoundOk whether "not found" counts as an answer
 * @param timeout time until the client receives a refusal
 * @param trace receives the events of the read; {@link Trace#NONE} for no explanation
 * @param after versions that the result must reflect
 * @param isOfBatch whether the read is one of many, so that its cost matters more than its latency.
 *     It then compares and repairs the replicas beyond its quorum only if those of the quorum
 *     differ
 */
public record ReadOptions(
    Quorum r,
    Quorum pr,
    Quorum nodeConfirms,
    Flag basicQuorum,
    Flag notfoundOk,
    Duration timeout,
    Trace trace,
    Token after,
    boolean isOfBatch) {

  /** Options without a token. */
  public ReadOptions(
      Quorum r,
      Quorum pr,
      Quorum nodeConfirms,
      Flag basicQuorum,
      Flag notfoundOk,
      Duration timeout,
      Trace trace) {
    this(r, pr, nodeConfirms, basicQuorum, notfoundOk, timeout, trace, Token.NONE, false);
  }

  /** Options without an explanation. */
  public ReadOptions(
      Quorum r,
      Quorum pr,
      Quorum nodeConfirms,
      Flag basicQuorum,
      Flag notfoundOk,
      Duration timeout) {
    this(r, pr, nodeConfirms, basicQuorum, notfoundOk, timeout, Trace.NONE);
  }

  /** True, false, or the bucket's property. */
  public enum Flag {
    TRUE,
    FALSE,
    DEFAULT;

    /** Parses {@code true}, {@code false} or {@code default}. */
    public static Optional<Flag> parse(String text) {
      return switch (text) {
        case "true" -> Optional.of(TRUE);
        case "false" -> Optional.of(FALSE);
        case "default" -> Optional.of(DEFAULT);
        default -> Optional.empty();
      };
    }

    /** This flag, or {@code fallback} for {@link #DEFAULT}. */
    public boolean or(boolean fallback) {
      return this == DEFAULT ? fallback : this == TRUE;
    }
  }

  /** The same options for a result that satisfies a token. */
  public ReadOptions satisfying(Token token) {
    return token.equals(after)
        ? this
        : new ReadOptions(
            r, pr, nodeConfirms, basicQuorum, notfoundOk, timeout, trace, token, isOfBatch);
  }

  /** The same options for one of many reads. */
  public ReadOptions ofBatch() {
    return new ReadOptions(
        r, pr, nodeConfirms, basicQuorum, notfoundOk, timeout, trace, after, true);
  }

  /** The same options with this R, unless they have one. */
  public ReadOptions orQuorum(Quorum other) {
    return new ReadOptions(
        r.or(other), pr, nodeConfirms, basicQuorum, notfoundOk, timeout, trace, after, isOfBatch);
  }

  /** Options that leave everything to the bucket. */
  public static ReadOptions defaults(Duration timeout) {
    return new ReadOptions(
        Quorum.DEFAULT, Quorum.DEFAULT, Quorum.DEFAULT, Flag.DEFAULT, Flag.DEFAULT, timeout);
  }

  /** The same options with another timeout. */
  public ReadOptions within(Duration other) {
    return new ReadOptions(
        r, pr, nodeConfirms, basicQuorum, notfoundOk, other, trace, after, isOfBatch);
  }
}
