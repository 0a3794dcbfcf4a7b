package io.gramme.request.coordination.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.LocalRecord.Write;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/**
 * Reads of three to five replicas and up to three fallbacks with hints, on one thread. The network
 * delays, drops and repeats messages. Some nodes fail, are lost or are unverified. Half of the
 * reads use digests.
 */
class ReadRoundSimulationProperties {

  private static final Key CART = Key.of("carts", "ann");

  @Property
  void answersClientExactlyOnce(@ForAll long seed) {
    assertThat(new Network(seed).read().outcomes).hasSize(1);
  }

  @Property
  void returnsExactlyMergedAnswers(@ForAll long seed) {
    Network network = new Network(seed).read();
    Siblings known = network.plan.policy().reconciliation().resolve(network.mergedBeforeReply);
    ReadOutcome outcome = network.outcomes.get(0);
    if (outcome instanceof ReadOutcome.Found found) {
      assertThat(found.siblings()).isEqualTo(known);
      assertThat(found.context().seen()).isEqualTo(network.mergedBeforeReply.seen());
    }
    if (outcome instanceof ReadOutcome.NotFound) assertThat(known.isEmpty()).isTrue();
  }

  @Property
  void returnsValueOfRequestedNumberOfReplicas(@ForAll long seed) {
    Network network = new Network(seed).read();
    if (network.outcomes.get(0) instanceof ReadOutcome.Found) {
      assertThat(network.countedBeforeReply).isGreaterThanOrEqualTo(network.required);
    }
  }

  @Property
  void repairMakesAllAnsweringReplicasEqual(@ForAll long seed) {
    Network network = new Network(seed).read();
    if (network.outcomes.get(0) instanceof ReadOutcome.Refused) return;
    Siblings all = network.plan.policy().reconciliation().resolve(network.allMerged);
    for (NodeId answered : network.taken) {
      if (!network.plan.primaries().contains(answered)) continue;
      assertThat(network.disks.get(answered).siblings()).isEqualTo(all);
    }
  }

  @Property
  void repairsOnlyStaleReplicas(@ForAll long seed) {
    assertThat(new Network(seed).read().uselessRepairs).isZero();
  }

  @Property
  void asksEachFallbackAtMostOnce(@ForAll long seed) {
    Network network = new Network(seed).read();
    assertThat(network.looked).doesNotHaveDuplicates();
    assertThat(network.plan.fallbacks()).containsAll(network.looked);
  }

  /** Without fallbacks, an unverified replica has the same effect as a rejection. */
  @Property
  void usesNotfoundOkOfBucket(
      @ForAll long seed,
      @ForAll @IntRange(min = 1, max = 6) int required,
      @ForAll boolean notfoundOk,
      @ForAll boolean basicQuorum) {
    Network network = new Network(seed, required, notfoundOk, basicQuorum).read();
    assertThat(network.outcomes.get(0).getClass()).isEqualTo(network.slowOutcome());
  }

  /**
   * Compares the read with one without digests, in which each replica answers at the moment at
   * which its digest was resolved. A refusal has the counts of that moment.
   */
  @Property
  void returnsSameOutcomeWithAndWithoutDigests(
      @ForAll long seed,
      @ForAll @IntRange(min = 1, max = 5) int required,
      @ForAll boolean notfoundOk) {
    Network network = new Network(seed, required, notfoundOk, false).read();
    ReadOutcome outcome = network.outcomes.get(0);
    if (outcome instanceof ReadOutcome.Refused)
      assertThat(network.replayed()).isInstanceOf(ReadOutcome.Refused.class);
    else assertThat(network.replayed()).isEqualTo(outcome);
  }

  /** After the timeout, the read asks other nodes with the same versions. */
  @Property
  void answersReadsBeforeDeadlineWhenNoMessageIsLost(@ForAll long seed) {
    Network network = new Network(seed).lossless();
    network.read();
    assertThat(network.answeredInTime).isTrue();
  }

  /**
   * The answers at one moment.
   *
   * @param digests number of unresolved digests
   */
  private record Moment(Map<NodeId, Optional<Siblings>> answers, int digests) {}

  /** The messages in flight. A random one arrives next. */
  private static final class Network implements ReadEffect.Shell {

    private final Random random;
    private final int required;
    private final ReadPlan plan;
    private final Set<NodeId> reachable = new HashSet<>();
    private final Map<NodeId, LocalRecord> disks = new HashMap<>();
    private final Set<NodeId> unverified = new HashSet<>();
    private final List<NodeId> looked = new ArrayList<>();
    private final List<Supplier<Step<ReadRound, ReadEffect>>> inFlight = new ArrayList<>();
    private final List<ReadOutcome> outcomes = new ArrayList<>();

    /** The first response of each replica: its siblings, or empty after a failure. */
    private final Map<NodeId, Optional<Siblings>> first = new LinkedHashMap<>();

    /** The versions behind unresolved digests. */
    private final Map<NodeId, Siblings> unresolved = new LinkedHashMap<>();

    private final List<Siblings> foundVersions = new ArrayList<>();
    private final Set<NodeId> askedAgain = new HashSet<>();
    private final List<UnaryOperator<Step<ReadRound, ReadEffect>>> inputs = new ArrayList<>();
    private final List<Moment> past = new ArrayList<>();
    private final Set<NodeId> taken = new HashSet<>();
    private Siblings allMerged = Siblings.NONE;
    private Siblings mergedBeforeReply = Siblings.NONE;
    private long countedBeforeReply;
    private int uselessRepairs;
    private boolean isLossless;
    private boolean answeredInTime;
    private ReadRound round;

    Network(long seed) {
      this(new Random(seed), Optional.empty(), true, false);
    }

    Network(long seed, int required, boolean notfoundOk, boolean basicQuorum) {
      this(new Random(seed), Optional.of(required), notfoundOk, basicQuorum);
    }

    private Network(
        Random random, Optional<Integer> asked, boolean notfoundOk, boolean basicQuorum) {
      this.random = random;
      List<NodeId> replicas = new ArrayList<>();
      int count = 3 + random.nextInt(3);
      for (int i = 0; i < count; i++) replicas.add(new NodeId("n" + i));
      this.required = asked.orElseGet(() -> 1 + random.nextInt(count));
      this.plan =
          new ReadPlan(
              CART,
              7,
              replicas,
              asked.isEmpty() ? fallbacks(random.nextInt(4)) : List.of(),
              List.of(new Need(Requirement.R, required)),
              new ReplicationPolicy(
                  3,
                  random.nextBoolean()
                      ? Reconciliation.KEEP_SIBLINGS
                      : Reconciliation.LAST_WRITE_WINS),
              asked.isEmpty() ? random.nextBoolean() : notfoundOk,
              asked.isEmpty() ? random.nextBoolean() : basicQuorum);
      live();
    }

    private static List<NodeId> fallbacks(int count) {
      return List.of("f0", "f1", "f2").subList(0, count).stream().map(NodeId::new).toList();
    }

    /** Some writes, partly without context, reach some replicas or none. */
    private void live() {
      for (NodeId replica : plan.primaries()) {
        disks.put(replica, LocalRecord.NONE);
        if (random.nextInt(8) > 0) reachable.add(replica);
        if (random.nextInt(6) == 0) unverified.add(replica);
      }
      int events = random.nextInt(3) * random.nextInt(8);
      for (int i = 0; i < events; i++) {
        NodeId here = anyReplica();
        LocalRecord record = disks.get(here).merge(disks.get(anyReplica()).siblings());
        if (random.nextBoolean()) record = written(record, i + 1);
        if (plan.policy().reconciliation() == Reconciliation.LAST_WRITE_WINS)
          record = record.newestOnly();
        disks.put(here, record);
      }
      for (NodeId fallback : plan.fallbacks()) {
        unverified.add(fallback);
        disks.put(fallback, random.nextBoolean() ? disks.get(anyReplica()) : LocalRecord.NONE);
        if (random.nextInt(4) > 0) reachable.add(fallback);
      }
    }

    private LocalRecord written(LocalRecord record, int number) {
      VersionVector seen = random.nextBoolean() ? VersionVector.EMPTY : record.siblings().seen();
      Write write = new Write(seen, Value.text("v" + number), HybridTime.ofMillis(number), 20);
      return record.write(write, 1, random::nextLong).record();
    }

    private NodeId anyReplica() {
      return plan.primaries().get(random.nextInt(plan.primaries().size()));
    }

    Network lossless() {
      isLossless = true;
      return this;
    }

    Network read() {
      inFlight.add(() -> replayable(round -> round.onTimeout()));
      for (NodeId replica : plan.primaries()) {
        if (!reachable.contains(replica)) first.put(replica, Optional.empty());
      }
      note();
      apply(
          switch (random.nextInt(4)) {
            case 0 -> ReadRound.beginWithDigests(plan, Reach.of(reachable));
            case 1 -> ReadRound.begin(plan, Reach.of(reachable), anyReplica());
            default -> ReadRound.begin(plan, reachable);
          });
      if (!isLossless) inFlight.add(() -> replayable(round -> round.onDeadline()));
      while (!inFlight.isEmpty()) apply(inFlight.remove(random.nextInt(inFlight.size())).get());
      answeredInTime = !outcomes.isEmpty();
      inputs.add(step -> step.next().onDeadline());
      while (!(round instanceof ReadRound.Finished)) apply(round.onDeadline());
      return this;
    }

    private void apply(Step<ReadRound, ReadEffect> step) {
      round = step.next();
      step.effects().forEach(effect -> effect.performOn(this));
    }

    /** Records an input that does not depend on digests. */
    private Step<ReadRound, ReadEffect> replayable(
        Function<ReadRound, Step<ReadRound, ReadEffect>> input) {
      inputs.add(step -> input.apply(step.next()));
      return input.apply(round);
    }

    /** The outcome of a round without digests for the same answers in the same order. */
    ReadOutcome replayed() {
      Step<ReadRound, ReadEffect> step = ReadRound.begin(plan, reachable);
      List<ReadEffect> effects = new ArrayList<>(step.effects());
      for (var input : inputs) {
        step = input.apply(step);
        effects.addAll(step.effects());
      }
      return effects.stream()
          .filter(ReadEffect.Reply.class::isInstance)
          .map(effect -> ((ReadEffect.Reply) effect).outcome())
          .findFirst()
          .orElseThrow();
    }

    @Override
    public void askForDigest(NodeId replica) {
      if (random.nextInt(4) == 0) {
        ask(replica);
      } else {
        int copies = isLossless ? 1 : random.nextInt(8) == 0 ? random.nextInt(3) : 1;
        for (int i = 0; i < copies; i++) inFlight.add(() -> digest(replica));
        if (!isLossless && random.nextInt(6) == 0) inFlight.add(() -> failure(replica));
      }
    }

    @Override
    public void askSuspected(NodeId replica) {
      throw new AssertionError("no node is suspected here");
    }

    @Override
    public void askAgain(NodeId replica) {
      assertThat(unresolved).as("nodes that returned a digest").containsKey(replica);
      assertThat(askedAgain.add(replica)).as("%s is asked again once", replica).isTrue();
      ask(replica);
    }

    private Step<ReadRound, ReadEffect> digest(NodeId replica) {
      Siblings found = disks.get(replica).siblings();
      if (found.isEmpty()) return answer(replica);
      if (!(round instanceof ReadRound.Finished) && !taken.contains(replica)) {
        unresolved.putIfAbsent(replica, found);
        understand();
        note();
      }
      return round.onDigest(replica, VnodeProtocol.DigestRead.of(CART, found));
    }

    /** Compares the versions themselves instead of digests. */
    private void understand() {
      for (var each : Map.copyOf(unresolved).entrySet()) {
        if (foundVersions.stream().anyMatch(it -> it.hasSameVersionsAs(each.getValue())))
          recordAnswer(each.getKey(), each.getValue(), true);
      }
    }

    private void recordAnswer(NodeId replica, Siblings found, boolean isCounted) {
      boolean isVerified = !unverified.contains(replica);
      inputs.add(step -> step.next().onAnswer(replica, found, isVerified));
      first.put(replica, isCounted ? Optional.of(found) : Optional.empty());
      allMerged = allMerged.merge(found);
      taken.add(replica);
      unresolved.remove(replica);
      if (!found.isEmpty()) foundVersions.add(found);
    }

    @Override
    public void ask(NodeId replica) {
      if (isLossless) {
        inFlight.add(() -> answer(replica));
        return;
      }
      int copies = random.nextInt(8) == 0 ? random.nextInt(3) : 1;
      for (int i = 0; i < copies; i++) inFlight.add(() -> answer(replica));
      if (random.nextInt(6) == 0) inFlight.add(() -> failure(replica));
      if (random.nextInt(6) == 0) inFlight.add(() -> answer(replica));
    }

    @Override
    public void askFallback(NodeId fallback) {
      looked.add(fallback);
      ask(fallback);
    }

    @Override
    public void ignoreNotFound(NodeId primary) {
      assertThat(unverified).contains(primary);
    }

    private Step<ReadRound, ReadEffect> answer(NodeId replica) {
      Siblings found = disks.get(replica).siblings();
      boolean isCounted = !found.isEmpty() || !unverified.contains(replica);
      boolean isPrimary = plan.primaries().contains(replica);
      boolean isAwaited = isPrimary ? !taken.contains(replica) : !first.containsKey(replica);
      if (!(round instanceof ReadRound.Finished) && isAwaited) {
        recordAnswer(replica, found, isCounted);
        understand();
        note();
      }
      return round.onAnswer(replica, found, !unverified.contains(replica));
    }

    private Step<ReadRound, ReadEffect> failure(NodeId replica) {
      if (first.putIfAbsent(replica, Optional.empty()) == null) note();
      return replayable(round -> round.onFailure(replica));
    }

    private void note() {
      if (outcomes.isEmpty()) past.add(new Moment(new LinkedHashMap<>(first), unresolved.size()));
    }

    @Override
    public void reply(ReadOutcome outcome) {
      mergedBeforeReply = allMerged;
      countedBeforeReply = first.values().stream().filter(this::counts).count();
      outcomes.add(outcome);
    }

    private boolean counts(Optional<Siblings> answer) {
      return answer.isPresent() && (plan.notfoundOk() || !answer.get().isEmpty());
    }

    @Override
    public void repair(NodeId replica, Siblings siblings, boolean isLate) {
      assertThat(plan.primaries()).contains(replica);
      LocalRecord before = disks.get(replica);
      LocalRecord merged = before.merge(siblings);
      LocalRecord after =
          plan.policy().reconciliation() == Reconciliation.LAST_WRITE_WINS
              ? merged.newestOnly()
              : merged;
      if (after.equals(before)) uselessRepairs++;
      disks.put(replica, after);
    }

    /** The expected outcome, computed from all recorded answers. */
    Class<? extends ReadOutcome> slowOutcome() {
      return past.stream()
          .map(this::decided)
          .flatMap(Optional::stream)
          .findFirst()
          .orElse(ReadOutcome.Refused.class);
    }

    private Optional<Class<? extends ReadOutcome>> decided(Moment moment) {
      Map<NodeId, Optional<Siblings>> answers = moment.answers();
      boolean isSomething = moment.digests() > 0;
      int replicas = plan.primaries().size();
      long failed = answers.values().stream().filter(Optional::isEmpty).count();
      long found =
          answers.values().stream().flatMap(Optional::stream).filter(it -> !it.isEmpty()).count();
      long nothing = answers.size() - failed - found;
      long good = plan.notfoundOk() ? found + nothing : found;
      if (good >= required)
        return Optional.of(found > 0 ? ReadOutcome.Found.class : ReadOutcome.NotFound.class);
      boolean outOfReach = good + replicas - answers.size() < required;
      boolean onlyNothing =
          failed == 0 && found == 0 && !isSomething && !plan.notfoundOk() && required <= replicas;
      if (outOfReach && !onlyNothing) return Optional.of(ReadOutcome.Refused.class);
      boolean enough = plan.basicQuorum() && nothing * 2 > replicas;
      boolean isNothing =
          !plan.notfoundOk() && found == 0 && !isSomething && (enough || nothing == replicas);
      return isNothing ? Optional.of(ReadOutcome.NotFound.class) : Optional.empty();
    }
  }
}
