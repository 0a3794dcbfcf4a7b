package io.gramme.simulation.conditions;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Lifetime;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.consensus.Check;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.WeakConditions;
import io.gramme.simulation.Attempt;
import io.gramme.simulation.Messages;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Sends the attempts of one {@link Write}, and records what its client is told. */
final class Writer {

  static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final int MAX_ATTEMPTS = 3;

  private final World world;
  private final RandomSource random;
  private final KeyHistory history;
  private final Write write;
  private final Context seen;
  private final Lifetime lifetime;
  private int attempts;

  /**
   * @param seen the context of the client's read
   */
  Writer(
      World world,
      RandomSource random,
      KeyHistory history,
      Write write,
      Context seen,
      Lifetime lifetime) {
    this.world = world;
    this.random = random;
    this.history = history;
    this.write = write;
    this.seen = seen;
    this.lifetime = lifetime;
  }

  /** Some clients give a conditional write an identity, and repeat it at other nodes. */
  void begin() {
    history.writes.add(write);
    world.note(
        history.key,
        () ->
            write + " begins after " + Messages.valuesOf(write.read) + " at " + write.read.rank());
    if (!write.isConditional()) {
      Attempt.after(world, 0, this::writePlainly);
    } else if (random.chance(400)) {
      world.disturbances.onClockRead(world.trueMillis());
      next(WriteIdentity.first(HybridTime.ofMillis(world.trueMillis()), random.bits()).relayed());
    } else {
      next(WriteIdentity.NONE);
    }
  }

  private void writePlainly(Attempt store) {
    boolean hasMajority = random.chance(600);
    var options =
        new WriteOptions(
            Quorum.DEFAULT,
            hasMajority ? Quorum.QUORUM : Quorum.DEFAULT,
            Quorum.DEFAULT,
            Quorum.DEFAULT,
            WriteOptions.SyncOnWrite.DEFAULT,
            TIMEOUT);
    store.then(
        store.write(history.key, seen, write.payload, options.lasting(lifetime)),
        outcome -> {
          if (!(outcome instanceof WriteOutcome.Written it)) return;
          world.count(ConditionEvent.PLAIN_WRITES_BESIDE_CONDITIONS, 1);
          succeed(it.siblings(), hasMajority);
        });
  }

  private void next(WriteIdentity identity) {
    if (attempts == MAX_ATTEMPTS || write.endMillis < Long.MAX_VALUE) return;
    int number = ++attempts;
    Attempt.after(
        world,
        0,
        store -> store.then(writeIf(store, identity), it -> onOutcome(number, identity, it)));
    if (identity.isNone()) return;
    int patienceMillis = random.between(1, random.any(List.of(30, 300, 2_500)));
    world.timeline.after(
        patienceMillis,
        () -> {
          if (attempts == number && !write.isRefused) next(identity.repeated());
        });
  }

  private CompletionStage<WriteOutcome> writeIf(Attempt store, WriteIdentity identity) {
    var conditional = new ConditionalWrite(checks(), write.payload);
    var reading = ReadOptions.defaults(TIMEOUT);
    var options = WriteOptions.defaults(TIMEOUT).lasting(lifetime).with(identity);
    if (!world.has(PlantedFault.READ_THEN_WRITE))
      return store.writeIf(history.key, conditional, reading, options);
    return new WeakConditions(store, history.key, conditional, options)
        .perform(reading)
        .whenComplete((outcome, failure) -> write.reported.addAll(history.see(store.read())));
  }

  private List<Check> checks() {
    return switch (write.kind) {
      case SAME_TAG -> List.of(new Check.TagIn(List.of(Tag.of(write.read, seen))));
      case SAME_CONTEXT -> List.of(new Check.Unchanged(seen.seen()));
      case NO_VALUE -> List.of(new Check.HasNoValue());
      case ANY_VALUE -> List.of(new Check.HasValue());
      case COVERED -> List.of(new Check.HasValue(), new Check.Covered(seen.seen()));
      case PLAIN -> List.of();
    };
  }

  private void onOutcome(int number, WriteIdentity identity, WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written it) {
      countSuccess(identity);
      succeed(it.siblings(), true);
    } else if (outcome instanceof WriteOutcome.Refused it) {
      world.note(history.key, () -> write + " ends with " + it.why());
      boolean isHidden =
          world.has(PlantedFault.REFUSAL_AFTER_PROPOSAL)
              && it.why() instanceof Refusal.OutcomeUnknown;
      Refusal why = isHidden ? new Refusal.CheckFailed(0) : it.why();
      countRefusal(why);
      // The client has given an earlier attempt up.
      if (number == attempts) onRefusal(identity, why);
    }
  }

  /** The refusal of a repeat says nothing about earlier attempts, unless it is a failed check. */
  private void onRefusal(WriteIdentity identity, Refusal why) {
    if (why instanceof Refusal.WrongTime it && attempts < MAX_ATTEMPTS)
      next(identity.correctedTo(it.required()));
    else if (why instanceof Refusal.CheckFailed || !identity.isRepeat() && !why.mayBeApplied())
      write.isRefused = true;
    else if (!identity.isNone()) next(identity.repeated());
  }

  /** The response to a plain write may have further siblings. */
  private void succeed(Siblings stored, boolean hasMajority) {
    world.note(history.key, () -> write + " succeeds at " + stored.rank());
    List<Dot> dots = history.see(stored);
    write.endMillis = Math.min(write.endMillis, world.now());
    if (world.members.haveLostMajority()) return;
    for (Dot dot : dots)
      if (dots.size() == 1 && write.isDelete() && history.authorOf(dot).isEmpty()
          || write.dots.contains(dot))
        history.succeed(new KeyHistory.Success(write, dot, world.now(), hasMajority));
  }

  private void countSuccess(WriteIdentity identity) {
    world.count(ConditionEvent.MET_CONDITIONS, 1);
    if (identity.isRepeat()) world.count(ConditionEvent.CONDITIONS_MET_BY_REPEATS, 1);
    if (!world.members.latestRing().isSettled())
      world.count(ConditionEvent.CONDITIONS_MET_DURING_MOVES, 1);
    if (!history.reaped.isEmpty()) world.count(ConditionEvent.CONDITIONS_MET_AFTER_REAPING, 1);
    if (history.hasLostDisk) world.count(ConditionEvent.CONDITIONS_MET_AFTER_LOST_DISKS, 1);
    if (history.hasChangedReplicas)
      world.count(ConditionEvent.CONDITIONS_MET_AFTER_CHANGES_OF_N_VAL, 1);
  }

  private void countRefusal(Refusal why) {
    if (why instanceof Refusal.CheckFailed) world.count(ConditionEvent.FAILED_CONDITIONS, 1);
    else if (why instanceof Refusal.NoMajority)
      world.count(ConditionEvent.CONDITIONS_WITHOUT_MAJORITY, 1);
    else if (why.mayBeApplied()) world.count(ConditionEvent.CONDITIONS_WITH_UNKNOWN_OUTCOME, 1);
  }
}
