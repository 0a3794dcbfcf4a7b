package io.gramme.api.buckets;

import io.gramme.cluster.buckets.PropertyRules.Problem;
import io.gramme.core.model.Excerpt;
import java.util.List;
import java.util.stream.Collectors;

/** The result of a change of properties. */
public sealed interface PropertyOutcome {

  /**
   * The change is stored.
   *
   * @param warnings a sentence for each function or guarantee that the change ends
   */
  record Stored(List<String> warnings) implements PropertyOutcome {}

  /**
   * Some values are not permitted. Nothing was changed.
   *
   * @param problems the invalid properties, at least one
   */
  record Invalid(List<Problem> problems) implements PropertyOutcome {

    private static final int MAX_SHOWN = 5;

    /** The first problems, which a response names. */
    public List<Problem> shown() {
      return problems.subList(0, Math.min(MAX_SHOWN, problems.size()));
    }

    /** The accepted values of these properties. */
    public String sentence() {
      String accepted =
          shown().stream()
              .map(problem -> new Excerpt(problem.property()) + " accepts " + problem.permitted())
              .collect(Collectors.joining("; "));
      int others = problems.size() - shown().size();
      return others == 0 ? accepted : accepted + "; " + others + " more are refused";
    }
  }

  /** The values are valid, but the node has not stored them. */
  record NotStored(Reason reason, String sentence) implements PropertyOutcome {}

  /** Why valid values are not stored. */
  enum Reason {
    /** A property would have no effect. */
    NO_EFFECT,
    /** The state of the ring prevents a new type, a change feed, or a switch of siblings. */
    CONFLICT,

    /** The properties of the bucket, or of all buckets, would exceed a limit. */
    TOO_LARGE,
    /** The journal cannot encode the values. */
    NOT_ENCODABLE,
    DISK_FULL,
    /** The search for keys or the journal failed or was late. The change may still take effect. */
    UNCONFIRMED
  }
}
