package io.gramme.pb.key;

import io.gramme.api.keys.ConsistentChange;
import io.gramme.api.keys.ConsistentChange.Outcome;
import io.gramme.api.keys.ConsistentChange.Required;
import io.gramme.api.keys.Revision;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.core.causality.Context;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.ErrorText;
import io.gramme.request.consensus.Condition;
import io.gramme.request.coordination.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The conditions and errors of changes in a consistent type, with Riak's texts. */
final class ConsistentReplies {

  static final String MATCH_FOUND = "match_found";
  static final String MODIFIED = "modified";
  static final String NOT_FOUND = "notfound";

  private ConsistentReplies() {}

  /** The conditions of a request, each with its error. A context is a condition by itself. */
  static List<Required<String>> requirements(
      Optional<Context> own, boolean ifNoneMatch, boolean ifNotModified) {
    List<Required<String>> all = new ArrayList<>();
    Optional<Condition> seen = own.map(Revision::requiredBy);
    if (ifNotModified || seen.filter(Condition::namesOneRevision).isPresent())
      all.add(new Required<>(Condition.HAS_VALUE, NOT_FOUND));
    if (ifNoneMatch) all.add(new Required<>(Condition.HAS_NO_VALUE, MATCH_FOUND));
    if (ifNotModified || seen.isPresent())
      all.add(new Required<>(seen.orElse(Condition.HAS_NO_VALUE), MODIFIED));
    return all;
  }

  /**
   * The error for an outcome: {@code overload} if nothing has changed, {@code timeout} if that is
   * unknown. Empty for a success, and for a delete without a value.
   */
  static Optional<Reply> error(Outcome<String> outcome) {
    if (outcome instanceof ConsistentChange.Done<String>
        || outcome instanceof ConsistentChange.Absent<String>) return Optional.empty();
    if (outcome instanceof ConsistentChange.Failed<String> failed)
      return Optional.of(Reply.error(failed.failure(), RequestOutcome.CONFLICT));
    if (outcome instanceof ConsistentChange.Unchanged<String> unchanged)
      return Optional.of(
          unchanged.why().isTransient() ? Reply.OVERLOAD : new ErrorText(unchanged.why()).reply());
    return Optional.of(new ErrorText(new Refusal.TimedOut()).reply());
  }
}
