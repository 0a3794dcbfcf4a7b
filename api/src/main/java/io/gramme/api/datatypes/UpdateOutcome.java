package io.gramme.api.datatypes;

import io.gramme.core.causality.HybridTime;
import io.gramme.request.coordination.Refusal;
import java.util.Optional;

/** The outcome of an update of a convergent data type. */
public sealed interface UpdateOutcome {

  /** The time with which the origin of the update must send it again, if it is no node. */
  default Optional<HybridTime> raiseTo() {
    return Optional.empty();
  }

  /** The update is stored, and the client has not asked for the value. */
  record Applied(Optional<HybridTime> raiseTo) implements UpdateOutcome {}

  /**
   * The update is stored.
   *
   * @param after the key with the update
   * @param hasQuorum whether the read after the update has succeeded. Otherwise the value is that
   *     of the coordinating replica, which may lack other updates
   */
  record Returned(DataTypeRead after, boolean hasQuorum, Optional<HybridTime> raiseTo)
      implements UpdateOutcome {}

  /** The bucket permits no old counter. Nothing was written. */
  record NotPermitted(String sentence) implements UpdateOutcome {}

  /** The request repeats an increment. It has changed nothing, but an earlier attempt may have. */
  record NotRepeated() implements UpdateOutcome {

    public String sentence() {
      return "not repeated: an increment could count twice. This attempt changed nothing; read the"
          + " key to see whether an earlier one was applied";
    }
  }

  /**
   * The update has failed.
   *
   * @param isRepeatable whether the client may send it again if it may have been applied
   */
  record Refused(Refusal why, boolean isRepeatable) implements UpdateOutcome {}
}
