package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.NewMembership;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.simulation.RandomSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates the ring and changes its members and its bucket. It forces no commit. */
final class Operator {

  /** In a ring of one partition, the order of the ids decides who follows the owner. */
  private static final List<NodeId> IDS =
      Stream.of("a", "b", "c", "d", "e", "f", "g", "h").map(NodeId::new).toList();

  private final World world;
  private final RandomSource random;

  Operator(World world) {
    this.world = world;
    this.random = world.random;
  }

  void createRing() {
    List<NodeId> ids = random.shuffled(IDS).subList(0, world.scenario.members);
    List<Member> members = ids.stream().map(Member::of).toList();
    Ring ring =
        Ring.of(RingVersion.first(members, world.scenario.partitions, world.scenario.replicas));
    world.firstRing = ring.id();
    for (NodeId id : ids) world.machines.add(new Machine(world, id, ring));
    world.machines.forEach(Machine::start);
  }

  /** Commits one or two changes, if every member runs and reports that the last has settled. */
  void changeMembers() {
    commit(
        change -> {
          change.add();
          if (random.chance(600)) change.add();
        });
  }

  /** Adds members in one commit, on the same condition. */
  void join(int count) {
    commit(
        change -> {
          for (int i = 0; i < count; i++) world.count(Event.JOINS, change.join());
        });
  }

  private void commit(Consumer<Change> staging) {
    Ring ring = world.latestRing();
    List<Machine> all = ring.participants().stream().sorted().map(world::machine).toList();
    Machine author = random.any(all);
    if (!ring.isSettled() || !all.stream().allMatch(it -> confirms(it, author, ring))) return;
    Change change = new Change(ring, author);
    staging.accept(change);
    var membership = new NewMembership(change.members, change.removed, change.successors);
    Ring next = Ring.of(ring.version().next(author.id, 0, membership, ring.marks()));
    for (Member member : change.members) {
      if (world.machines.stream().anyMatch(it -> it.id.equals(member.id()))) continue;
      world.machines.add(new Machine(world, member.id(), ring));
      world.machine(member.id()).start();
    }
    world.lostLogs.onCommit(ring, next);
    if (world.hasFaults && random.chance(700)) delayGossip(next);
    author.learn(next);
  }

  /** Sets a property of the bucket at a machine, if it runs. */
  void set(Machine machine, String name, Object value) {
    machine.deliver(
        process -> {
          BucketCatalog before = machine.catalog();
          Scope scope = Scope.of(world.scenario.bucket());
          HybridTime now = process.node.clock().now();
          var entry = before.changed(scope, Map.of(name, value), now, machine.id.value());
          machine.learn(before.with(scope, entry));
          world.lostLogs.onProperties(machine.catalog());
        });
  }

  /** The nodes that gain nothing continue with the old ring, until a fence needs them. */
  private void delayGossip(Ring next) {
    int millis = random.between(3_000, 16_000);
    for (Machine each : world.machines)
      if (!gains(each, next) && random.chance(850)) each.ignoreGossip(millis);
  }

  private static boolean gains(Machine machine, Ring ring) {
    return IntStream.range(0, ring.partitions())
        .anyMatch(partition -> ring.gaining(partition).contains(machine.id));
  }

  private boolean confirms(Machine member, Machine author, Ring ring) {
    return member.process().filter(it -> !it.isPaused()).isPresent()
        && world.network.joins(author.id, member.id)
        && member.ring().id().equals(ring.id())
        && member.ring().isSettled();
  }

  /** The staged changes. A node that has left may join again, with its disk. */
  private final class Change {

    private final List<Member> members;
    private final Set<NodeId> removed = new HashSet<>();
    private final Map<NodeId, NodeId> successors = new HashMap<>();
    private final List<NodeId> candidates;
    private final List<NodeId> old;
    private final Machine author;

    Change(Ring ring, Machine author) {
      this.author = author;
      members = new ArrayList<>(ring.version().members());
      old = random.shuffled(members.stream().map(Member::id).toList());
      candidates = random.shuffled(IDS);
      candidates.removeAll(old);
      for (Machine each : world.machines) if (each.isRemoved()) candidates.remove(each.id);
    }

    void add() {
      if (old.isEmpty()) return;
      int spare = members.size() - world.scenario.replicas;
      if (spare > 0 && (candidates.isEmpty() || random.chance(400 * spare))) {
        world.count(Event.LEAVES, leave());
      } else if (!candidates.isEmpty() && random.chance(400)) {
        world.count(Event.JOINS, join());
      } else if (!candidates.isEmpty()) {
        NodeId replaced = leave();
        successors.put(replaced, join());
        world.count(Event.REPLACEMENTS, replaced);
      }
    }

    private NodeId join() {
      NodeId id = candidates.remove(0);
      members.add(Member.of(id));
      return id;
    }

    private NodeId leave() {
      NodeId id = old.remove(0);
      members.remove(Member.of(id));
      if (!id.equals(author.id)
          && removed.isEmpty()
          && world.toleratesLoss()
          && random.chance(250)) {
        world.count(Event.REMOVALS_BY_FORCE, id);
        world.machine(id).remove();
        removed.add(id);
      }
      return id;
    }
  }
}
