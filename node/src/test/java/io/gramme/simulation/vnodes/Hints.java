package io.gramme.simulation.vnodes;

import io.gramme.config.NodeSettings.HintSettings;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailingKeys;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.hints.HintCursor;
import io.gramme.replica.hints.HintDelivery;
import io.gramme.replica.hints.HintPosition;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintProtocol.CreateHintedVersion;
import io.gramme.replica.hints.HintProtocol.GetHints;
import io.gramme.replica.hints.HintProtocol.RequireRepair;
import io.gramme.replica.hints.HintProtocol.StoreHint;
import io.gramme.replica.hints.HintRules;
import io.gramme.replica.hints.HintRules.Decision;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.storage.records.HintStore.Hint;
import io.gramme.storage.records.HintStore.HintVisitor;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The real {@link HintRules} and {@link HintDelivery} of a process. A hint is on disk at once, and
 * a range repair is requested only once.
 */
final class Hints {

  /** The place of a hint on its disk. */
  record Place(NodeId target, int partition, Key key) implements Comparable<Place> {

    private static final Comparator<Place> ORDER =
        Comparator.comparing(Place::target)
            .thenComparing(Place::partition)
            .thenComparing(place -> place.key().name());

    @Override
    public int compareTo(Place other) {
      return ORDER.compare(this, other);
    }
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final HintSettings SETTINGS =
      new HintSettings(1 << 20, Duration.ofSeconds(20), TIMEOUT, 4, 4_096, TIMEOUT);

  private final NodeProcess process;
  private final HintRules rules;
  private final Map<Place, Hint> stored;
  private final Map<NodeId, HintDelivery> deliveries = new TreeMap<>();
  private final ActorRef<HintProtocol.RangeRepaired> ignored = new ReplyTo<>(reply -> {});

  Hints(NodeProcess process) {
    this.process = process;
    this.stored = process.machine.hints();
    this.rules =
        new HintRules(SETTINGS, Replica.RULES, it -> process.machine.catalog().replicasOf(it));
    stored.keySet().forEach(place -> delivery(place.target()));
  }

  void onTick() {
    deliveries.forEach(
        (target, delivery) -> {
          delivery.onView(
              new HintRules.ClusterView(process.machine.ring(), process.peers.reachable()));
          delivery.onTick(stored.keySet().stream().filter(it -> it.target.equals(target)).count());
        });
  }

  private long countIn(int partition) {
    return stored.keySet().stream().filter(place -> place.partition == partition).count();
  }

  void receive(HintProtocol.Command command) {
    if (command instanceof StoreHint store) onStore(store);
    else if (command instanceof CreateHintedVersion create) onCreate(create);
    else if (command instanceof GetHints get) onGet(get);
    else if (command instanceof HintProtocol.CountHints it)
      it.replyTo()
          .tell(new HintProtocol.HintsCounted(it.request(), process.id(), countIn(it.partition())));
    else if (command instanceof RequireRepair it) requestRepair(it.target(), it.partition());
  }

  private void onStore(StoreHint it) {
    Place place = new Place(it.target(), it.partition(), it.key());
    Decision decision = rules.merge(hint(place), it.siblings(), it.policy(), now());
    Function<Hint, Reply> done = hint -> new VnodeProtocol.Stored(it.request(), process.id());
    it.replyTo().tell(apply(it.request(), it.deadlineMillis(), place, decision, done));
  }

  private void onCreate(CreateHintedVersion it) {
    process.node.clock().observe(it.identity().time());
    Place place = new Place(it.target(), it.partition(), it.key());
    var source =
        new VersionSource(
            it.identity(), now(), process.machine.startCount(), process.world.random::bits);
    Decision decision =
        rules.createVersion(hint(place), it.seen(), it.payload(), it.policy(), source);
    Function<Hint, Reply> done =
        hint ->
            new VnodeProtocol.VersionCreated(it.request(), process.id(), hint.record().siblings());
    it.replyTo().tell(apply(it.request(), it.deadlineMillis(), place, decision, done));
  }

  private Reply apply(
      long request, long deadline, Place place, Decision decision, Function<Hint, Reply> done) {
    if (process.node.isPast(deadline))
      return new VnodeProtocol.Refused(request, process.id(), Reason.DEADLINE_PASSED);
    if (decision instanceof Decision.Refuse refusal)
      return new VnodeProtocol.Refused(request, process.id(), refusal.reason());
    if (decision instanceof Decision.AskForLaterTime later)
      return new VnodeProtocol.LaterVersionFound(request, process.id(), later.stored());
    Hint hint = ((Decision.Store) decision).hint();
    stored.put(place, hint);
    process.world.count(Event.HINTS, process.id());
    delivery(place.target).onHintStored(hint.sinceMillis());
    return done.apply(hint);
  }

  private void onGet(GetHints get) {
    Siblings siblings = Siblings.NONE;
    ReplicationPolicy policy = LocalRecord.NONE.policy();
    for (Map.Entry<Place, Hint> each : stored.entrySet()) {
      if (!each.getKey().key.equals(get.key())) continue;
      siblings = siblings.merge(each.getValue().record().siblings());
      policy = each.getValue().record().policy();
    }
    get.replyTo()
        .tell(new VnodeProtocol.KeyRead(get.request(), process.id(), siblings, policy, false));
  }

  private void requestRepair(NodeId target, int partition) {
    var request = new HintProtocol.RepairRange(partition, ignored);
    process.send(target, there -> there.comparisons.sessions.onRepairRange(request));
  }

  private Hint hint(Place place) {
    return stored.getOrDefault(place, HintRules.empty(now()));
  }

  private HintDelivery delivery(NodeId target) {
    return deliveries.computeIfAbsent(
        target, first -> new HintDelivery(rules, target, new Ports(target), new FailingKeys(), 0));
  }

  private long now() {
    return process.machine.wallMillis();
  }

  private final class Ports implements HintDelivery.Ports {

    private final NodeId target;

    Ports(NodeId target) {
      this.target = target;
    }

    @Override
    public void askSlice() {
      process.enqueue(() -> delivery(target).onAdmission(new Admission.Granted(WorkKind.HANDOFF)));
    }

    @Override
    public void scan(HintCursor from, HintVisitor visitor) {
      for (Place place : stored.keySet()) {
        boolean isRead =
            from instanceof HintCursor.After after && place.compareTo(at(after.position())) <= 0;
        if (isRead || !place.target.equals(target)) continue;
        if (!visitor.visit(place.partition, place.key, stored.get(place), 0)) return;
      }
    }

    @Override
    public Optional<Hint> current(HintPosition position) {
      return Optional.ofNullable(stored.get(at(position)));
    }

    @Override
    public void remove(HintPosition position) {
      stored.remove(at(position));
    }

    @Override
    public void send(NodeId to, VnodeProtocol.Merge merge) {
      process.send(to, merge);
    }

    @Override
    public ActorRef<Reply> replies() {
      return process.replyTo(reply -> delivery(target).onReply(reply));
    }

    @Override
    public void requireRepair(long request, int partition) {
      requestRepair(target, partition);
      process.enqueue(() -> delivery(target).onRepairRecorded(request, true));
    }

    @Override
    public long wallMillis() {
      return now();
    }

    @Override
    public long steadyMillis() {
      return process.world.now();
    }

    @Override
    public double chance() {
      return process.world.random.random().nextDouble();
    }

    private Place at(HintPosition position) {
      return new Place(target, position.partition(), position.key());
    }
  }
}
