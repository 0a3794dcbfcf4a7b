package io.gramme.repair.enrolment;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferMark;
import io.gramme.replica.vnode.Voters.Standing;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Decides which replicas of this node enrol, and runs an {@link EnrolmentRound} for each. It does
 * nothing until a consistent type exists.
 *
 * <p>A replica enrols if it has no voter entry. A replica that this node gains is the exception: it
 * enrols when its transfer requests that, behind the fences, and then also if it has an entry from
 * an earlier ring. Not thread-safe.
 */
public final class Enrolments {

  /** The interval of {@link #onTick}, once a consistent type exists. */
  public static final Duration TICK = Duration.ofMillis(200);

  /** The maximum number of rounds. Further replicas wait for the end of one. */
  static final int MAX_ROUNDS = 2_048;

  /**
   * The maximum number of timers that expire, and of entries that are read, in one tick. No queue
   * overflows then.
   */
  static final int MAX_STEPS_PER_TICK = 256;

  /** The node, or a simulation. Each response follows after the call has returned, or never. */
  public interface Host {

    /** A monotonic clock. */
    long elapsedMillis();

    /** Whether this node's replica has a voter entry. */
    Standing standing(int partition);

    /** Makes the replica read its voter entry, so that its standing becomes known. */
    void readVoterEntry(int partition);

    /** A number that grows whenever this node's replica loses records or promises. */
    long lossCount(int partition);

    /** Sends the question with the ring stamp. {@link #onPromise} follows. */
    void askForPromise(Enrolment enrolment, NodeId replica);

    /** Idempotent for the number of the enrolment. {@link #onCompared} follows. */
    void compare(Enrolment enrolment);

    /**
     * Writes and syncs the entry, unless the loss count has changed. {@link #onWritten} follows.
     */
    void writeVoterEntry(Enrolment enrolment, long floor);
  }

  private final NodeId self;
  private final Host host;
  private final Map<Integer, Running> byPartition = new LinkedHashMap<>();
  private final Map<Long, Running> byNumber = new HashMap<>();

  /** For each partition whose transfer waits for the enrolment, the reply to it. */
  private final Map<Integer, Runnable> requests = new HashMap<>();

  /** The partitions in whose quorum groups this node is, ascending. */
  private List<Integer> counted = List.of();

  private Optional<Ring> ring = Optional.empty();
  private Set<NodeId> reachable = Set.of();
  private boolean hasConsistentType;
  private long lastNumber;

  /**
   * @param lastNumber the number after which those of the enrolments begin; no response to an
   *     earlier start of the node may have one of them
   */
  public Enrolments(NodeId self, long lastNumber, Host host) {
    this.self = self;
    this.lastNumber = lastNumber;
    this.host = host;
  }

  /** A consistent type exists. Types are never deleted. */
  public void onConsistentType() {
    hasConsistentType = true;
    ring.ifPresent(this::onRing);
  }

  /** The ring was read from disk, or the ring or a transfer mark has changed. */
  public void onRing(Ring now) {
    if (ring.filter(before -> before.id().equals(now.id())).isEmpty()) requests.clear();
    requests.keySet().removeIf(partition -> now.stage(partition) == Stage.SETTLED);
    ring = Optional.of(now);
    if (!hasConsistentType) return;
    counted = now.votingPartitionsOf(self);
    updateRounds();
  }

  /** The reachable peers have changed. */
  public void onPeers(Set<NodeId> peers) {
    reachable = Set.copyOf(peers);
  }

  /**
   * The transfer of a partition has fenced all old replicas. The reply follows after an enrolment
   * that began after the first such request. A request for another ring version has no effect.
   */
  public void onFenced(int partition, RingId of, Runnable reply) {
    if (ring.filter(known -> known.id().equals(of)).isEmpty()) return;
    if (requests.put(partition, reply) == null && byPartition.containsKey(partition))
      end(byPartition.get(partition));
  }

  /** Begins and replaces rounds, and lets their timers expire, the earliest first. */
  public void onTick() {
    counted.stream()
        .filter(partition -> host.standing(partition) == Standing.UNKNOWN)
        .limit(MAX_STEPS_PER_TICK)
        .forEach(host::readVoterEntry);
    updateRounds();
    long now = host.elapsedMillis();
    byPartition.values().stream()
        .filter(running -> running.dueMillis <= now)
        .sorted(Comparator.comparingLong(running -> running.dueMillis))
        .limit(MAX_STEPS_PER_TICK)
        .toList()
        .forEach(running -> running.apply(running.round.onTimer()));
  }

  /** A replica has returned its highest promise to the enrolment with this number. */
  public void onPromise(long number, NodeId from, long promise) {
    onResponse(number, round -> round.onPromise(from, promise));
  }

  /** The comparison of the enrolment with this number has ended. */
  public void onCompared(long number) {
    onResponse(number, EnrolmentRound::onCompared);
  }

  /** The voter entry of the enrolment with this number is synced. */
  public void onWritten(long number) {
    onResponse(number, EnrolmentRound::onWritten);
  }

  /** The partitions in which a majority would count this node, but it is not known to vote. */
  public SortedSet<Integer> withoutVote() {
    SortedSet<Integer> partitions = new TreeSet<>();
    for (int partition : counted)
      if (host.standing(partition) != Standing.VOTING) partitions.add(partition);
    return partitions;
  }

  private void onResponse(
      long number, Function<EnrolmentRound, Step<EnrolmentRound, EnrolmentEffect>> input) {
    Running running = byNumber.get(number);
    if (running != null && holds(running.enrolment)) running.apply(input.apply(running.round));
  }

  private void updateRounds() {
    for (Running running : List.copyOf(byPartition.values()))
      if (!holds(running.enrolment)) end(running);
    for (int partition : counted) {
      if (byPartition.size() >= MAX_ROUNDS) return;
      if (!byPartition.containsKey(partition) && mustEnrol(partition)) begin(partition);
    }
  }

  private boolean holds(Enrolment enrolment) {
    Ring now = ring.orElseThrow();
    int partition = enrolment.partition();
    return enrolment.ring().equals(now.id())
        && enrolment.stamp() == now.stamp(partition)
        && enrolment.lossCount() == host.lossCount(partition);
  }

  /**
   * A new replica with the mark COMPLETE has lost its entry, or the type is newer than the mark.
   */
  private boolean mustEnrol(int partition) {
    if (requests.containsKey(partition)) return true;
    if (host.standing(partition) != Standing.NOT_VOTING) return false;
    Ring now = ring.orElseThrow();
    return now.groups(partition, now.version().replicas()).get(0).contains(self)
        || now.marks().has(partition, self, TransferMark.COMPLETE);
  }

  /** A round that cannot end must not take the place of one that can. */
  private void begin(int partition) {
    Ring now = ring.orElseThrow();
    List<NodeId> others = now.voters(partition).stream().filter(it -> !it.equals(self)).toList();
    if (!reachable.containsAll(others)) return;
    long lossCount = host.lossCount(partition);
    Running running =
        new Running(
            new Enrolment(++lastNumber, partition, now.id(), now.stamp(partition), lossCount));
    byPartition.put(partition, running);
    byNumber.put(lastNumber, running);
    running.apply(EnrolmentRound.begin(others));
  }

  private void end(Running running) {
    byPartition.remove(running.enrolment.partition());
    byNumber.remove(running.enrolment.number());
  }

  /** A round with its timer. */
  private final class Running implements EnrolmentEffect.Shell {

    private final Enrolment enrolment;
    private EnrolmentRound round;
    private long dueMillis;

    Running(Enrolment enrolment) {
      this.enrolment = enrolment;
    }

    void apply(Step<EnrolmentRound, EnrolmentEffect> step) {
      round = step.next();
      for (EnrolmentEffect effect : step.effects()) effect.performOn(this);
      if (!(round instanceof EnrolmentRound.Enrolled)) return;
      end(this);
      Optional.ofNullable(requests.remove(enrolment.partition())).ifPresent(Runnable::run);
    }

    @Override
    public void askForPromise(NodeId replica) {
      if (reachable.contains(replica)) host.askForPromise(enrolment, replica);
    }

    @Override
    public void compare() {
      host.compare(enrolment);
    }

    @Override
    public void writeVoterEntry(long floor) {
      host.writeVoterEntry(enrolment, floor);
    }

    @Override
    public void await(Duration time) {
      dueMillis = host.elapsedMillis() + time.toMillis();
    }
  }
}
