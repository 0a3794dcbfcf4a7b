package io.gramme.service.data;

import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.quorum.Tally;
import io.gramme.request.coordination.MergePlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RenewalPlan;
import io.gramme.request.coordination.WritePlan;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;

/**
 * The renewals that this node has recently brought to their quorum. A read cannot show that: it
 * also returns the expiry of a failed renewal, and copies that no disk has synced. Thread-safe.
 */
public final class StoredRenewals {

  /** A fingerprint displaces the one in its place, which costs that key one more write. */
  private final AtomicLongArray fingerprints;

  /**
   * @param capacity the number of renewals, of eight bytes each
   */
  public StoredRenewals(int capacity) {
    fingerprints = new AtomicLongArray(capacity);
  }

  /**
   * Sends a renewal, unless its version has reached the same counts and durability before.
   *
   * @param send returns why too few primaries have stored the version; empty on success
   */
  public CompletionStage<Optional<Refusal>> store(
      RenewalPlan plan, Function<MergePlan, CompletionStage<Optional<Refusal>>> send) {
    MergePlan merge = plan.merge();
    long fingerprint = fingerprintOf(merge);
    int place = Math.floorMod(fingerprint, fingerprints.length());
    if (fingerprints.get(place) == fingerprint)
      return CompletableFuture.completedStage(Optional.empty());
    return send.apply(merge)
        .thenApply(
            failure -> {
              if (failure.isEmpty()) fingerprints.set(place, fingerprint);
              return failure;
            });
  }

  private static long fingerprintOf(MergePlan merge) {
    WritePlan write = merge.write();
    long terms = write.durabilityOfCoordinator().ordinal();
    for (Tally.Need need : write.needs())
      terms = 1_021 * (31 * terms + need.requirement().ordinal() + 1) + need.required();
    return EntryDigest.of(write.key(), merge.versions()).digest() + terms;
  }
}
