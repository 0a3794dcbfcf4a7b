package io.gramme.soak.check;

import io.gramme.soak.history.Entry.Request;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A result for one key that no correct store returns. */
public record Violation(Type type, Key key, String evidence) {

  /** The kinds of violations. */
  public enum Type {
    /** An acknowledged write is missing, and no write that may replace it explains that. */
    LOST,
    /** A value exists although a write, delete or remove that had read it has taken effect. */
    RETURNED,
    /** With last-write-wins, a write wins over one that began after its response. */
    OLDER_WRITE_WINS,
    /** A value is two siblings, or an increment counts more than once. */
    TWICE,
    /** A bucket with last-write-wins returns siblings. */
    SEVERAL_WINNERS,
    /** A value or count is not that of any write. */
    NEVER_WRITTEN,
    /** The results of a query are out of order, or one occurs twice. */
    UNORDERED,
    /** A read with a token returns less than the response that returned the token. */
    OLDER_THAN_TOKEN,
    /** No order of the requests of a consistent key explains their results. */
    NOT_LINEARIZABLE,
    /** A consistent key shows the value of a write that was to change nothing. */
    REJECTED_BUT_STORED,
    /** A value has two revisions, a revision has two values, or a later write has a lower one. */
    WRONG_REVISION,
    /** An order of the requests exists only if a lease ends too early or too late. */
    WRONG_EXPIRY,
    /** On a healed ring, the mirror of a consumer differs from the bucket. */
    MIRROR_DIFFERS,
    /** A feed returns 410 although fewer logs are lost than a majority of the replicas. */
    GONE_WITHOUT_CAUSE,
    /** Replicas or nodes differ on a healed ring. */
    DIVERGED,
    /** A healed ring does not return a key. */
    UNREADABLE,
    /** A healed ring accepts no write of a consistent key. */
    UNWRITEABLE,
    /** A valid request received a response that the API does not permit. */
    INVALID_RESPONSE
  }

  /** The violation of a response that the API does not permit. */
  static Stream<Violation> ofResponse(Request request) {
    if (request.exchange().outcome() != Outcome.INVALID) return Stream.empty();
    return Stream.of(new Violation(Type.INVALID_RESPONSE, request.key(), request.toString()));
  }

  static List<Violation> firstOfEachType(Stream<Violation> violations) {
    Map<Type, Violation> first = new EnumMap<>(Type.class);
    violations.forEach(violation -> first.putIfAbsent(violation.type(), violation));
    return List.copyOf(first.values());
  }

  @Override
  public String toString() {
    return "%s %s (%s, n_val %d, %s): %s"
        .formatted(type, key.name(), key.kind(), key.replicas(), key.quorum(), evidence);
  }
}
