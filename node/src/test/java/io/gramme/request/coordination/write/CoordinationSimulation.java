package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.WritePlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads and writes of one key on three to six nodes, with the real rounds, record rules and hints.
 * It runs on one thread and from one seed. The network drops, repeats and reorders messages,
 * replicas and hint buffers reject requests, timeouts pass at any time, and nodes restart with
 * their disks but without their requests.
 */
final class CoordinationSimulation extends RoundSimulation {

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

  /** The record on one disk, and the durability of each version. */
  static final class Replica {
    LocalRecord record = LocalRecord.NONE;
    final Map<Dot, Durability> kept = new HashMap<>();
    long clock;
  }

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

  CoordinationSimulation(long seed) {
    super(seed);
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
      else if (chance == 5) crash(any(nodes));
      else if (chance == 6) restart(any(nodes));
      else if (chance == 7) markUnreachable(any(nodes), any(nodes));
      else if (chance < 10) letSomeTimePass();
      else network.deliverAny();
    }
    for (int i = 0; i < MAX_TICKS; i++) {
      network.deliverAll();
      List.copyOf(writes).forEach(write -> timePasses(write, random.nextInt(3) == 0));
      reads.forEach(SimulatedRead::onTimeout);
    }
    List.copyOf(writes).forEach(SimulatedWrite::onDeadline);
    for (int i = 0; i < MAX_TICKS; i++) {
      network.deliverAll();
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

  private void write() {
    NodeId primary = any(nodes);
    if (network.down().contains(primary)) return;
    write(primary, plan(), random.nextInt(3) == 0 ? any(primaries).value() : "");
  }

  private void read() {
    NodeId primary = any(nodes);
    if (network.down().contains(primary)) return;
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
    new SimulatedRead(this, primary, plan).begin();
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

  private void crash(NodeId node) {
    if (network.down().size() + 1 == nodes.size() || network.down().contains(node)) return;
    log.add(node + " stops");
    stop(node);
    for (NodeId other : nodes) {
      if (random.nextBoolean()) markUnreachable(other, node);
    }
  }

  private void restart(NodeId node) {
    if (network.down().contains(node)) log.add(node + " is back");
    network.start(node);
    for (NodeId other : nodes) {
      Set<NodeId> more = new HashSet<>(reach(other).reachable());
      more.add(node);
      reach.put(other, new Reach(more, reach(other).without(node).suspected()));
    }
  }

  @Override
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
    writesAt(of).forEach(it -> it.onLost(about));
    readsAt(of).forEach(it -> it.onLost(about));
  }

  private void suspect(NodeId of, NodeId about) {
    reach.put(of, reach(of).suspecting(about));
    log.add(of + " suspects " + about);
    writesAt(of).forEach(it -> it.onSuspected(about));
    readsAt(of).forEach(it -> it.onSuspected(about));
  }

  @Override
  RecordRules rules() {
    return RULES;
  }

  @Override
  Siblings storedAt(NodeId node) {
    return disks.get(node).record.siblings();
  }

  @Override
  boolean isVerified(NodeId node) {
    return !unverified.contains(node);
  }

  @Override
  void createVersion(NodeId node, WritePlan plan, Durability durability, Response response) {
    store(disks.get(node), createVersion(disks.get(node), plan), durability, response);
  }

  @Override
  void createHintedVersion(
      HintName name, WritePlan plan, Durability durability, Response response) {
    store(hint(name), createVersion(hint(name), plan), durability, response);
  }

  @Override
  void merge(NodeId node, Siblings siblings, Durability durability, Response response) {
    store(disks.get(node), merge(disks.get(node), siblings), durability, response);
  }

  @Override
  void storeHint(HintName name, Siblings siblings, Durability durability, Response response) {
    store(hint(name), merge(hint(name), siblings), durability, response);
  }

  @Override
  void requireRepair(NodeId primary) {
    requiredRepairs.add(primary);
  }

  private Replica hint(HintName name) {
    return hints.computeIfAbsent(name, any -> new Replica());
  }

  @Override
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
  private void store(
      Replica replica, RecordRules.Change change, Durability durability, Response response) {
    if (change instanceof RecordRules.Change.Refuse refuse) {
      response.refused().accept(refuse.why());
    } else if (random.nextInt(10) == 0) {
      response.refused().accept(REFUSALS[random.nextInt(REFUSALS.length)]);
    } else {
      replica.record = ((RecordRules.Change.Store) change).record();
      for (Version version : replica.record.siblings().versions()) {
        replica.kept.merge(version.dot(), durability, (a, b) -> a.compareTo(b) > 0 ? a : b);
      }
      response.stored().accept(replica.record);
    }
  }

  /** Each version is a write of its own here. The cluster simulation checks copies of requests. */
  private RecordRules.Change createVersion(Replica replica, WritePlan plan) {
    replica.clock += 1 + random.nextInt(5);
    HybridTime stored = replica.record.siblings().latestTime();
    HybridTime time = HybridTime.ofMillis(replica.clock).atLeastAfter(stored);
    return RULES.createVersion(
        replica.record,
        plan.seen(),
        plan.payload(),
        plan.policy(),
        new RecordRules.VersionSource(Identities.at(time), replica.clock, 1, random::nextLong));
  }

  private RecordRules.Change merge(Replica replica, Siblings siblings) {
    return RULES.merge(replica.record, siblings, policy(), MergeCause.WRITE);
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
        .anyMatch(held ->
            held.dot().equals(version.dot())
                || held.supersedes(version)
                || reconciliation == Reconciliation.LAST_WRITE_WINS
                    && byAge.compare(held, version) > 0);
  }

  /** Counts each slot once, by its primary or by a hint on another node. */
  @Override
  void checkAcknowledged(WritePlan plan, Version version, Siblings returned) {
    assertThat(contains(returned, version)).isTrue();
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

  /** R and W overlap if only primaries serve requests. */
  @Override
  void checkRead(ReadPlan plan, Siblings read, List<Version> earlier) {
    if (!fallbacks.isEmpty()) return;
    for (Version version : earlier)
      assertThat(contains(read, version)).as("%s is read after %s", version.dot(), log).isTrue();
  }
}
