package io.gramme.service.backup;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.service.data.OldCounters;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a bucket of this ring may receive an imported record.
 *
 * <p>A consistent type stores only proposals, because its rounds order versions by their ballots.
 * No other type stores any: concurrent writes there would lose against them or share their dots.
 *
 * @param isConditional whether a consensus round writes the record
 */
record BucketFit(
    RecordBatch.Item item, BucketProperties bucket, boolean isConditional, boolean writesFormat6) {

  /** Whether an item is a counter under an ordinary key. */
  private static boolean isOldCounter(RecordBatch.Item item) {
    return OldCounters.canBeIn(item.key().bucket())
        && item.siblings().dataType().equals(Optional.of(DataType.COUNTER));
  }

  /** The reason to reject the record; empty if it fits. */
  Optional<String> problem() {
    Optional<DataType> stored = item.siblings().dataType();
    if (stored.isPresent() && !isOldCounter(item) && !stored.equals(bucket.dataType()))
      return theType("does not have the datatype of the backup: " + stored.get().text());
    if (isOldCounter(item) && item.siblings().hasExpiringState())
      return theType("has no counters that expire");
    List<Version> versions = item.siblings().versions();
    if (!writesFormat6 && needsFormat6(item.siblings()))
      return Optional.of(
          "the records need format 6, which this ring does not use yet: upgrade all its members to"
              + " 0.7.0 or later, then continue");
    if (!bucket.isConsistent())
      return isConditional || versions.stream().anyMatch(BucketFit::hasBallot)
          ? theType("is not consistent, but that of the records is")
          : Optional.empty();
    return isConditional || versions.stream().allMatch(each -> Ballots.ballotOf(each) > 0)
        ? Optional.empty()
        : theType("is consistent, but that of the records is not");
  }

  private static boolean needsFormat6(Siblings siblings) {
    for (Version version : siblings.versions()) {
      if (version.needsFormat6()) return true;
      if (version.payload() instanceof DataTypeState state
          && state.type().accumulates()
          && Reset.needsFormat6(state.type(), Siblings.of(version).state())) return true;
    }
    return false;
  }

  private static boolean hasBallot(Version version) {
    return Ballots.ballotOf(version) > 0 || Ballots.revisionOf(version) > 0;
  }

  private Optional<String> theType(String predicate) {
    return Optional.of(
        "the bucket type " + item.key().bucket().type() + " of this ring " + predicate);
  }
}
