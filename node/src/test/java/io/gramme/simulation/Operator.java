package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.NewMembership;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates the ring and changes its members and its buckets. It forces no commit. */
public final class Operator {

  /** In a ring of one partition, the order of the ids decides who follows the owner. */
  static final List<NodeId> IDS =
      Stream.of("ann", "bob", "cat", "dan", "eve", "fay", "gus", "hal", "ida", "jon")
          .map(NodeId::new)
          .toList();

  private static final int RETIRE_EVERY_MILLIS = 2_000;

  private final World world;
  private final Members members;
  private final RandomSource random;

  Operator(World world) {
    this.world = world;
    this.members = world.members;
    this.random = world.random;
  }

  void createRing() {
    Scenario scenario = world.scenario;
    List<NodeId> ids = random.shuffled(IDS).subList(0, scenario.members);
    Ring ring =
        Ring.of(
            RingVersion.first(
                ids.stream().map(this::member).toList(), scenario.partitions, scenario.replicas));
    Map<Scope, BucketCatalog.Entry> entries = new HashMap<>();
    for (Clients kind : world.kinds)
      kind.buckets()
          .forEach((scope, values) ->
              entries.put(scope, new BucketCatalog.Entry(HybridTime.ZERO.next(), "", values)));
    BucketCatalog catalog = BucketCatalog.EMPTY.with(entries);
    for (NodeId id : ids) members.add(id, ring, catalog);
    members.all().forEach(Machine::start);
    for (Machine each : members.all()) each.deliver(it -> it.peers.notice());
    retireLeftNodes();
  }

  private Member member(NodeId id) {
    return world.scenario.hasZones ? Member.of(id).inZone(zoneOf(id)) : Member.of(id);
  }

  /** The zone of a machine, if the scenario has zones. */
  String zoneOf(NodeId id) {
    return "zone" + IDS.indexOf(id) % 3;
  }

  /** Tries to change the members again and again, until the faults end. */
  void keepChangingMembers() {
    if (!world.hasFaults()) return;
    if (random.chance(700)) changeMembers();
    world.timeline.after(
        1 + random.below(4 * world.scenario.faultEveryMillis), this::keepChangingMembers);
  }

  /** Commits one or two changes, if every member runs and reports that the last has settled. */
  void changeMembers() {
    if (world.wrongClocks.areSeveral()) return;
    commit(change -> {
      change.add();
      if (random.chance(600)) change.add();
    });
  }

  /** Adds members in one commit, on the same condition. */
  public void join(int count) {
    commit(change -> {
      for (int i = 0; i < count; i++) world.count(Event.JOINS, change.join());
    });
  }

  private void commit(Consumer<Change> staging) {
    Ring ring = members.latestRing();
    List<Machine> all = ring.participants().stream().sorted().map(members::get).toList();
    Machine author = random.any(all);
    if (!ring.isSettled() || !all.stream().allMatch(it -> confirms(it, author, ring))) return;
    Change change = new Change(ring, author);
    staging.accept(change);
    var membership = new NewMembership(change.next, change.removed, change.successors);
    int maxReplicas =
        world.has(PlantedFault.NO_FENCE_OF_FURTHER_REPLICAS) ? 1 : author.catalog().maxReplicas();
    Ring next =
        Ring.of(ring.version().next(author.id, 0, membership, ring.progress(), maxReplicas));
    for (Member member : change.next) {
      if (ring.isMember(member.id())) continue;
      Machine joining =
          members
              .find(member.id())
              .orElseGet(() -> members.add(member.id(), ring, author.catalog()));
      joining.startToJoin(ring, author.catalog());
    }
    if (change.isBelowN()) world.count(Event.RINGS_BELOW_N, 1);
    world.observers.onCommit(ring, next);
    if (world.hasFaults() && random.chance(700)) delayGossip(next);
    author.journal.learn(next);
  }

  /** Sets a property of a bucket at a machine, if it runs. */
  public void set(Machine machine, Bucket bucket, String name, Object value) {
    change(machine, bucket, before -> Map.of(name, value));
  }

  /**
   * Changes a bucket at a machine, if it runs. The change follows from the properties that it has
   * then.
   */
  public void change(
      Machine machine, Bucket bucket, Function<BucketProperties, Map<String, Object>> changing) {
    machine.deliver(process -> {
      BucketCatalog before = machine.catalog();
      Map<String, Object> change = changing.apply(before.of(bucket).orElseThrow());
      world.note(() ->
          "%s sets %s of %s".formatted(machine.id, new TreeMap<>(change), bucket.name().text()));
      Scope scope = Scope.of(bucket);
      var entry = before.changed(scope, change, process.node.clock().now(), machine.id.value());
      machine.journal.learn(before.with(scope, entry));
    });
  }

  /**
   * Stops the nodes that have left, when they have deleted their records and delivered all hints.
   */
  private void retireLeftNodes() {
    world.timeline.after(RETIRE_EVERY_MILLIS, this::retireLeftNodes);
    for (Machine each : members.all()) {
      if (!each.isInService() || each.isParticipant() || !members.areSettled()) continue;
      if (each.process().filter(it -> it.hints.areAllRefused()).isPresent()) {
        each.retire();
        continue;
      }
      boolean isEmpty = !each.directory.records.disk.hasCopies() && !each.hasPendingHints();
      if (isEmpty && each.process().filter(NodeProcess::isWriting).isEmpty()) each.retire();
    }
  }

  /** The nodes that gain nothing continue with the old ring, until a fence needs them. */
  private void delayGossip(Ring next) {
    int millis = random.between(3_000, 16_000);
    for (Machine each : members.all())
      if (!gains(each, next) && random.chance(850)) each.journal.ignoreGossip(millis);
  }

  private static boolean gains(Machine machine, Ring ring) {
    return IntStream.range(0, ring.partitions())
        .anyMatch(partition -> ring.gaining(partition).contains(machine.id));
  }

  private static boolean confirms(Machine member, Machine author, Ring ring) {
    return member.isJoinedTo(author)
        && member.ring().id().equals(ring.id())
        && member.ring().isSettled();
  }

  /** The staged changes. A node that has left may join again, with its disk. */
  private final class Change {

    private final List<Member> next;
    private final Set<NodeId> removed = new HashSet<>();
    private final Map<NodeId, NodeId> successors = new HashMap<>();
    private final List<NodeId> candidates;
    private final List<NodeId> old;
    private final Machine author;

    Change(Ring ring, Machine author) {
      this.author = author;
      next = new ArrayList<>(ring.version().members());
      old = random.shuffled(next.stream().map(Member::id).toList());
      candidates = random.shuffled(IDS);
      candidates.removeAll(old);
      for (Machine each : members.all()) if (each.isRemoved()) candidates.remove(each.id);
    }

    void add() {
      if (old.isEmpty()) return;
      int fewest = world.kinds.stream().mapToInt(Clients::minMembers).max().orElse(1);
      int replicas = world.scenario.replicas;
      // The plan objects to fewer members, and to a removal by force below N.
      boolean mayShrink = world.scenario.shrinksBelowN && removed.isEmpty() && replicas > 2;
      int spare = next.size() - Math.max(fewest, mayShrink ? replicas - 1 : replicas);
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

    private boolean isBelowN() {
      return world.scenario.shrinksBelowN && next.size() < world.scenario.replicas;
    }

    private NodeId join() {
      NodeId id = candidates.remove(0);
      next.add(member(id));
      return id;
    }

    private NodeId leave() {
      NodeId id = old.remove(0);
      next.remove(member(id));
      members.get(id).disks.onLeft();
      if (!id.equals(author.id)
          && !isBelowN()
          && removed.isEmpty()
          && members.tolerateLoss()
          && random.chance(250)) {
        world.count(Event.REMOVALS_BY_FORCE, id);
        if (world.scenario.keepsRemovedNodes) new RemovedNode(members.get(id), world).begin();
        else members.get(id).remove(false);
        removed.add(id);
      }
      return id;
    }
  }
}
