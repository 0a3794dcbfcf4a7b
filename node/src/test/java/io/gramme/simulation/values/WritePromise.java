package io.gramme.simulation.values;

import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Lifetime;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.simulation.Disturbances;
import io.gramme.simulation.Machine;
import io.gramme.simulation.ViolationException;

/**
 * Checks I3 for one attempt of a write, from the moment at which its node begins it. That is after
 * any wait in a batch, and holds also if the client no longer waits.
 */
final class WritePromise {

  private final Cluster cluster;
  private final Item item;
  private final Ring ring;
  private final WriteIdentity identity;
  private final long beginMillis;
  private final boolean isRequired;
  private boolean isAnswered;

  WritePromise(Cluster cluster, Item item, Machine asked, WriteIdentity identity) {
    this.cluster = cluster;
    this.item = item;
    this.ring = asked.ring();
    this.identity = identity;
    this.beginMillis = cluster.world.now();
    this.isRequired = cluster.availability.mustAccept(item, asked, lastChangeMillis());
    cluster.world.timeline.after(
        Client.SILENCE_MILLIS,
        () -> {
          if (!isAnswered) onFailure("no answer");
        });
  }

  boolean isRequired() {
    return isRequired;
  }

  /** The request needs a read first, for which W nodes may be too few. */
  void cancel() {
    isAnswered = true;
  }

  void onOutcome(WriteOutcome outcome) {
    isAnswered = true;
    if (!(outcome instanceof WriteOutcome.Refused refused)) return;
    Refusal why = refused.why();
    if (why instanceof Refusal.WrongTime && identity.isCorrectable()) return;
    if (cluster.availability.isFenced(item, ring, why))
      cluster.world.count(ValueEvent.FENCED_WRITES, 1);
    else if (!Availability.isOfTheClient(why)) onFailure(why.toString());
  }

  private void onFailure(String what) {
    if (isRequired && lastChangeMillis() <= beginMillis)
      throw new ViolationException(
          item.key(), "I3: a write fails although W nodes are reachable: " + what);
  }

  /** Limit "Disputed times". */
  private long lastChangeMillis() {
    Disturbances disturbances = cluster.world.disturbances;
    boolean needsClock =
        item.type().isPresent() || !item.lifetime().equals(Lifetime.ENDLESS) || !identity.isNone();
    return needsClock
        ? disturbances.lastChangeMillis()
        : disturbances.lastChangeApartFromDisputesMillis();
  }
}
