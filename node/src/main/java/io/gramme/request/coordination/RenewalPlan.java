package io.gramme.request.coordination;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.RenewedVersion;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.core.patch.Patch;
import java.util.Optional;

/**
 * The write of a renewal in a bucket without siblings.
 *
 * @param write see {@link MergePlan}
 * @param renewed the version that was read, if a later expiry is not worth a new one
 * @param untilMillis see {@link MergePlan}
 */
public record RenewalPlan(WritePlan write, Version renewed, long untilMillis) {

  /**
   * Plans the renewal of what a read has returned.
   *
   * @param options with a lifetime above 0, and quorums that the bucket permits
   * @return empty if there is no value that expires
   */
  public static Optional<RenewalPlan> of(
      RequestPlanner planner,
      Key key,
      Siblings read,
      WriteOptions options,
      ChangeTime time,
      long untilMillis) {
    if (!planner.bucket().allowsRenewedVersions() || read.size() != 1) return Optional.empty();
    Version original = read.versions().get(0);
    if (!(original.payload() instanceof Value value && value.expiry() instanceof Expiry.At))
      return Optional.empty();
    Value renewed = new Patch.Renewal(options.lifetime()).ifDue(value, time);
    if (!(planner.write(key, Context.NONE, renewed, options)
        instanceof RequestPlanner.Plan<WritePlan> write)) return Optional.empty();
    Version version =
        RenewedVersion.of(original, ((Expiry.At) renewed.expiry()).millis()).orElse(original);
    return Optional.of(new RenewalPlan(write.plan(), version, untilMillis));
  }

  public MergePlan merge() {
    return new MergePlan(write, Siblings.of(renewed), untilMillis);
  }
}
