package io.gramme.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.causality.Dot;
import io.gramme.causality.HybridTime;
import io.gramme.causality.Identities;
import io.gramme.causality.LocalRecord;
import io.gramme.causality.Reconciliation;
import io.gramme.causality.ReplicationPolicy;
import io.gramme.causality.Siblings;
import io.gramme.causality.Version;
import io.gramme.causality.VersionVector;
import io.gramme.model.Durability;
import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.model.Payload;
import io.gramme.model.Tombstone;
import io.gramme.model.Value;
import io.gramme.quorum.Requirement;
import io.gramme.quorum.Tally.Need;
import io.gramme.vnode.RecordRules;
import io.gramme.vnode.VnodeProtocol.MergeCause;
import io.gramme.vnode.VnodeProtocol.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads and writes of one key on three to six nodes, with the real rounds, record rules and hints.
 * It runs on one thread and from one seed. The network drops, repeats and reorders messages,
 * replicas and hint buffers reject requests, timeouts pass at any time, and nodes restart with
 * their disks but without their requests.
 */
final class CoordinationSimulation {

  static final Key CART = Key.of("carts", "ann");
  static final RecordRules RULES = new RecordRules(50, 20, 1 << 20);

  private static final int STEPS = 80;

  /** More timeouts than any round needs: each one asks another fallback. */
  private static final int MAX_TICKS = 40;

  private static final Reason[] REFUSALS = {
    Reason.OVERLOADED,
    Reason.HINTS_FULL,
    Reason.DISK_FULL,
    Reason.STORE_FAILED,
    Reason.DEADLINE_PASSED
  };

  /** An event at a node. It is lost if the node is down by then. */
  private record Message(NodeId at, boolean isLocal, Runnable effect) {}

  /** The record on one disk, and the durability of each version. */
  static final class Replica {
    LocalRecord record = LocalRecord.NONE;
    final Map<Dot, Durability> kept = new HashMap<>();
    long clock;
  }

  /**
   * Identifies a hint.
   *
   * @param isCounted whether a fallback stores it; a local hint does not count toward the quorum
   */
  record HintName(NodeId node, NodeId primary, boolean isCounted) {}

  final Random random;
  final List<NodeId> nodes = new ArrayList<>();
  final List<NodeId> primaries;
  final List<NodeId> fallbacks;
  final Map<NodeId, Replica> disks = new HashMap<>();
  final Map<HintName, Replica> hints = new LinkedHashMap<>();
  final Set<NodeId> requiredRepairs = new HashSet<>();

  /** Replicas whose "not found" is not reliable. */
  final Set<NodeId> unverified = new HashSet<>();

  private final Map<NodeId, Reach> reach = new HashMap<>();
  final Reconciliation reconciliation;
  final int readQuorum;
  final int writeQuorum;
  final List<Version> acknowledged = new ArrayList<>();
  final List<SimulatedWrite> writes = new ArrayList<>();
  final List<SimulatedRead> reads = new ArrayList<>();
  final List<String> log = new ArrayList<>();

  private final Set<NodeId> down = new HashSet<>();
  private final List<Message> inFlight = new ArrayList<>();
  private final List<VersionVector> contexts = new ArrayList<>(List.of(VersionVector.EMPTY));

  CoordinationSimulation(long seed) {
    random = new Random(seed);
    int count = 3 + random.nextInt(4);
    for (String name : List.of("ann", "bob", "cat", "dan", "eve", "fay").subList(0, count)) {
      NodeId node = new NodeId(name);
      nodes.add(node);
      disks.put(node, new Replica());
    }
    for (NodeId node : nodes) reach.put(node, Reach.of(Set.copyOf(nodes)));
    primaries = List.copyOf(nodes.subList(0, 3 + random.nextInt(Math.min(2, count - 2))));
    fallbacks =
        random.nextInt(3) == 0 ? List.of() : List.copyOf(nodes.subList(primaries.size(), count));
    if (random.nextInt(3) == 0) unverified.add(any(primaries));
    reconciliation =
        random.nextInt(3) == 0 ? Reconciliation.LAST_WRITE_WINS : Reconciliation.KEEP_SIBLINGS;
    writeQuorum = 1 + random.nextInt(primaries.size());
    readQuorum = primaries.size() + 1 - writeQuorum;
  }

  /** Runs random steps, then delivers all messages and lets all timeouts pass. */
  CoordinationSimulation execute() {
    for (int i = 0; i < STEPS; i++) {
      int chance = random.nextInt(24);
      if (chance < 3) write();
      else if (chance < 5) read();
      else if (chance == 5) stop(any(nodes));
      else if (chance == 6) restart(any(nodes));
      else if (chance == 7) markUnreachable(any(nodes), any(nodes));
      else if (chance < 10) letSomeTimePass();
      else deliverAny();
    }
    for (int i = 0; i < MAX_TICKS; i++) {
      while (!inFlight.isEmpty()) deliverAny();
      List.copyOf(writes).forEach(write -> timePasses(write, random.nextInt(3) == 0));
      reads.forEach(SimulatedRead::onTimeout);
    }
    List.copyOf(writes).forEach(SimulatedWrite::onDeadline);
    for (int i = 0; i < MAX_TICKS; i++) {
      while (!inFlight.isEmpty()) deliverAny();
      List.copyOf(writes).forEach(SimulatedWrite::onTimeout);
    }
    reads.forEach(SimulatedRead::onDeadline);
    return this;
  }

  private void letSomeTimePass() {
    if (!writes.isEmpty()) timePasses(any(writes), random.nextInt(6) == 0);
    if (!reads.isEmpty()) any(reads).onTimeout();
  }

  private static void timePasses(SimulatedWrite write, boolean isUp) {
    if (isUp) write.onDeadline();
    else write.onTimeout();
  }

  /** Whether only primaries serve requests, so that R and W overlap. */
  boolean isStrict() {
    return fallbacks.isEmpty();
  }

  private void write() {
    NodeId primary = any(nodes);
    if (down.contains(primary)) return;
    SimulatedWrite write = new SimulatedWrite(this, primary, false, (outcome, version) -> {});
    writes.add(write);
    String fastest = random.nextInt(3) == 0 ? any(primaries).value() : "";
    WritePlan plan = plan();
    write.begin(
        plan, CoordinatorChoice.candidates(plan, primary, fastest, Set.of(), reach(primary)));
  }

  private void read() {
    NodeId primary = any(nodes);
    if (down.contains(primary)) return;
    ReadPlan plan =
        new ReadPlan(
            CART,
            7,
            primaries,
            fallbacks,
            List.of(new Need(Requirement.R, readQuorum)),
            policy(),
            random.nextBoolean(),
            false);
    SimulatedRead read = new SimulatedRead(this, primary, plan);
    reads.add(read);
    read.begin();
  }

  private WritePlan plan() {
    List<Need> needs = new ArrayList<>(List.of(new Need(Requirement.W, writeQuorum)));
    if (random.nextInt(4) == 0) needs.add(new Need(Requirement.PW, anyCount()));
    if (random.nextInt(4) == 0) needs.add(new Need(Requirement.NODE_CONFIRMS, anyCount()));
    if (random.nextInt(3) == 0) needs.add(new Need(Requirement.DW, anyCount()));
    Payload payload =
        random.nextInt(6) == 0 ? new Tombstone() : Value.text("write " + writes.size());
    return new WritePlan(
        CART,
        7,
        primaries,
        fallbacks,
        any(contexts),
        payload,
        needs,
        policy(),
        any(List.of(Durability.values())),
        random.nextInt(3));
  }

  private int anyCount() {
    return 1 + random.nextInt(primaries.size());
  }

  private void stop(NodeId node) {
    if (down.size() + 1 == nodes.size() || !down.add(node)) return;
    log.add(node + " stops");
    writes.stream().filter(each -> each.primary.equals(node)).forEach(SimulatedWrite::stop);
    reads.stream().filter(each -> each.coordinator.equals(node)).forEach(SimulatedRead::stop);
    for (NodeId other : nodes) {
      if (random.nextBoolean()) markUnreachable(other, node);
    }
  }

  private void restart(NodeId node) {
    if (down.remove(node)) log.add(node + " is back");
    for (NodeId other : nodes) {
      Set<NodeId> more = new HashSet<>(reach(other).reachable());
      more.add(node);
      reach.put(other, new Reach(more, reach(other).without(node).suspected()));
    }
  }

  /** The nodes that a node may ask. */
  Reach reach(NodeId node) {
    return reach.get(node);
  }

  /** A node considers another one unreachable, correctly or not, and perhaps only for a moment. */
  private void markUnreachable(NodeId of, NodeId about) {
    Reach before = reach(of);
    if (of.equals(about) || !before.contains(about) && !before.suspects(about)) return;
    if (before.contains(about) && random.nextBoolean()) {
      suspect(of, about);
      return;
    }
    reach.put(of, before.without(about));
    log.add(of + " has lost " + about);
    List.copyOf(writes).stream()
        .filter(it -> it.primary.equals(of))
        .forEach(it -> it.onLost(about));
    reads.stream().filter(it -> it.coordinator.equals(of)).forEach(it -> it.onLost(about));
  }

  private void suspect(NodeId of, NodeId about) {
    reach.put(of, reach(of).suspecting(about));
    log.add(of + " suspects " + about);
    List.copyOf(writes).stream()
        .filter(it -> it.primary.equals(of))
        .forEach(it -> it.onSuspected(about));
    reads.stream().filter(it -> it.coordinator.equals(of)).forEach(it -> it.onSuspected(about));
  }

  /**
   * Schedules an event at another node. Events within a node happen exactly once, unless the node
   * stops.
   */
  void send(NodeId from, NodeId to, Runnable effect) {
    inFlight.add(new Message(to, from.equals(to), effect));
  }

  private void deliverAny() {
    if (inFlight.isEmpty()) return;
    Message next = inFlight.remove(random.nextInt(inFlight.size()));
    if (down.contains(next.at()) || !next.isLocal() && random.nextInt(10) == 0) return;
    next.effect().run();
    if (!next.isLocal() && random.nextInt(10) == 0) inFlight.add(next);
  }

  Replica hint(NodeId node, NodeId primary, boolean isCounted) {
    return hints.computeIfAbsent(new HintName(node, primary, isCounted), name -> new Replica());
  }

  /** The versions of all hints on a node, as a read of a fallback returns them. */
  Siblings hintsAt(NodeId node) {
    Siblings all = Siblings.NONE;
    for (var each : hints.entrySet()) {
      if (each.getKey().node().equals(node)) {
        all = all.merge(each.getValue().record.siblings());
      }
    }
    return reconciliation.resolve(all);
  }

  /** Stores the result of a decision, or rejects it at random. */
  void store(
      Replica replica,
      RecordRules.Change change,
      Durability durability,
      Consumer<LocalRecord> done,
      Consumer<Reason> refused) {
    if (change instanceof RecordRules.Change.Refuse refuse) {
      refused.accept(refuse.why());
    } else if (random.nextInt(10) == 0) {
      refused.accept(REFUSALS[random.nextInt(REFUSALS.length)]);
    } else {
      replica.record = ((RecordRules.Change.Store) change).record();
      for (Version version : replica.record.siblings().versions()) {
        replica.kept.merge(version.dot(), durability, (a, b) -> a.compareTo(b) > 0 ? a : b);
      }
      done.accept(replica.record);
    }
  }

  RecordRules.Change createVersion(Replica replica, WritePlan plan) {
    replica.clock += 1 + random.nextInt(5);
    return RULES.createVersion(
        replica.record,
        plan.seen(),
        plan.payload(),
        plan.policy(),
        new RecordRules.VersionSource(
            Identities.at(HybridTime.ofMillis(replica.clock)), replica.clock, 1, random::nextLong));
  }

  RecordRules.Change merge(Replica replica, Siblings siblings) {
    return RULES.merge(replica.record, siblings, policy(), MergeCause.WRITE);
  }

  void merge(VersionVector context) {
    contexts.add(context);
  }

  /** Whether a primary has the version, a hint for it exists, or a range repair is recorded. */
  boolean isStoredOrPending(NodeId primary, Version version) {
    return requiredRepairs.contains(primary)
        || holds(disks.get(primary), version)
        || hints.entrySet().stream()
            .anyMatch(it -> it.getKey().primary().equals(primary) && holds(it.getValue(), version));
  }

  private boolean holds(Replica replica, Version version) {
    return contains(replica.record.siblings(), version);
  }

  private ReplicationPolicy policy() {
    return new ReplicationPolicy(primaries.size(), reconciliation);
  }

  /** Whether the siblings contain the version or one that supersedes it by the bucket's policy. */
  boolean contains(Siblings siblings, Version version) {
    Comparator<Version> byAge = Comparator.comparing(Version::time).thenComparing(Version::dot);
    return siblings.versions().stream()
        .anyMatch(
            held ->
                held.dot().equals(version.dot())
                    || held.supersedes(version)
                    || reconciliation == Reconciliation.LAST_WRITE_WINS
                        && byAge.compare(held, version) > 0);
  }

  /** Counts each slot once, by its primary or by a hint on another node. */
  void checkAcknowledged(WritePlan plan, Version version) {
    for (Need need : plan.needs()) {
      long count =
          primaries.stream().filter(primary -> counts(plan, need, primary, version)).count();
      assertThat(count).as("%s after %s", need, log).isGreaterThanOrEqualTo(need.required());
    }
  }

  private boolean counts(WritePlan plan, Need need, NodeId primary, Version version) {
    if (counts(plan, need, disks.get(primary), version)) return true;
    if (need.requirement() == Requirement.PW) return false;
    return hints.entrySet().stream()
        .filter(it -> it.getKey().isCounted() && it.getKey().primary().equals(primary))
        .anyMatch(it -> counts(plan, need, it.getValue(), version));
  }

  /** The strongest durability with which a record was stored counts. */
  private boolean counts(WritePlan plan, Need need, Replica replica, Version version) {
    if (!holds(replica, version)) return false;
    if (need.requirement() != Requirement.DW) return true;
    Durability least =
        plan.syncedReplicas() > 0 && plan.syncedReplicas() >= need.required()
            ? Durability.SYNC
            : Durability.OS;
    return replica.kept.values().stream().anyMatch(kept -> kept.compareTo(least) >= 0);
  }

  <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
