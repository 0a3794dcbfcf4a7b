package io.gramme.simulation;

import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.HintProtocol.CreateHintedVersion;
import io.gramme.replica.hints.HintProtocol.StoreHint;
import io.gramme.replica.hints.HintRules;
import io.gramme.replica.hints.HintRules.ClusterView;
import io.gramme.replica.hints.HintRules.Decision;
import io.gramme.replica.hints.RangeRepairs;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.records.HintStore.Hint;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** The hint buffers of one process: the real {@link HintRules} with a simulated disk. */
final class Hints {

  private static final long TICK_MILLIS = 500;

  private final NodeProcess process;
  private final HintRules rules;
  private final RangeRepairs rangeRepairs;
  private final TreeMap<NodeId, Delivery> deliveries = new TreeMap<>();

  Hints(NodeProcess process) {
    this.process = process;
    this.rules = new HintRules(process.cluster().scenario().hints(), process.rules());
    this.rangeRepairs = new Repairs(process).pending();
  }

  void begin() {
    for (HintKey position : disk().seen().keySet()) delivery(position.target());
    tick();
  }

  private void tick() {
    rangeRepairs.onTick(view(), process.cluster().timeline().nowMillis());
    for (Delivery delivery : deliveries.values()) delivery.onTick();
    process.after(TICK_MILLIS, this::tick);
  }

  HintRules rules() {
    return rules;
  }

  RangeRepairs rangeRepairs() {
    return rangeRepairs;
  }

  ClusterView view() {
    return new ClusterView(process.cluster().scenario().ring(), process.reachable());
  }

  /** Stores a hint for a target. */
  void store(StoreHint store, Runnable stored, Consumer<Reason> refused) {
    process.clock().observe(store.siblings().latestTime());
    if (process.replica().isExpired(store.deadlineMillis())) {
      refused.accept(Reason.DEADLINE_PASSED);
      return;
    }
    HintKey position = new HintKey(store.target(), process.cluster().itemOf(store.key()).number());
    change(
        position,
        store.durability(),
        rules.merge(hint(position), store.siblings(), store.policy(), now()),
        after -> stored,
        refused);
  }

  /** Creates a version as a hint for a target. */
  void createVersion(CreateHintedVersion create, Replica.Creation result) {
    process.clock().observe(create.identity().time());
    if (process.replica().isExpired(create.deadlineMillis())) {
      result.refused(Reason.DEADLINE_PASSED);
      return;
    }
    Item item = process.cluster().itemOf(create.key());
    HintKey position = new HintKey(create.target(), item.number());
    Hint before = hint(position);
    VersionSource source =
        process
            .replica()
            .source(create.identity(), before.record(), process.machine().hintIncarnation());
    Decision decision =
        rules.createVersion(before, create.seen(), create.payload(), create.policy(), source);
    if (decision instanceof Decision.AskForLaterTime later) {
      result.laterVersionFound(later.stored());
      return;
    }
    change(
        position,
        create.durability(),
        decision,
        after -> {
          process
              .replica()
              .recordVersion(
                  item, create.payload(), create.seen(), source, before.record(), after.record());
          return () -> result.created(after.record().siblings());
        },
        result::refused);
  }

  private Hint hint(HintKey position) {
    return disk().seen().getOrDefault(position, HintRules.empty(now()));
  }

  private void change(
      HintKey position,
      Durability durability,
      Decision decision,
      Function<Hint, Runnable> done,
      Consumer<Reason> refused) {
    if (decision instanceof Decision.Refuse refusal) {
      refused.accept(refusal.reason());
      return;
    }
    Hint after = ((Decision.Store) decision).hint();
    if (!hasRoom(position, after)) {
      refused.accept(Reason.HINTS_FULL);
      return;
    }
    if (disk().refusal().isPresent()) {
      refused.accept(Replica.reason(disk().refusal().get()));
      return;
    }
    delivery(position.target()).onStored(after.sinceMillis());
    Runnable stored = done.apply(after);
    process.note(
        item(position),
        "stores a hint for",
        position.target(),
        process.oracleOf(item(position)).numbersOf(after.record().siblings()));
    process
        .replica()
        .acknowledging(stored, refused, it -> disk().put(position, after, durability, it));
  }

  private boolean hasRoom(HintKey position, Hint after) {
    long bytes = HintRules.bytesOf(item(position).key(), after);
    for (Map.Entry<HintKey, Hint> each : disk().seen().entrySet()) {
      if (!each.getKey().equals(position))
        bytes += HintRules.bytesOf(item(each.getKey()).key(), each.getValue());
    }
    boolean hasRoom = bytes <= rules.settings().bytesLimit();
    if (!hasRoom) process.note(item(position), "has no room for hints for", position.target());
    return hasRoom;
  }

  /** Returns the versions of all hints for a key. */
  void find(Item item, long deadline, Replica.FoundListener found, Consumer<Reason> refused) {
    if (process.replica().isExpired(deadline)) refused.accept(Reason.DEADLINE_PASSED);
    else found.found(process.machine().hinted(item), false);
  }

  /**
   * Returns the number of hints for a partition, including those whose deletion is not on disk yet.
   */
  void count(int partition, long deadline, LongConsumer callback) {
    if (process.replica().isExpired(deadline)) return;
    Set<HintKey> positions = new HashSet<>(disk().seen().keySet());
    positions.addAll(disk().written().keySet());
    long count =
        positions.stream().filter(position -> item(position).partition() == partition).count();
    callback.accept(process.has(PlantedFault.REAP_WITH_HINTS_OUTSTANDING) ? 0 : count);
  }

  /**
   * Deletes a hint with a sync after a replica has stored its versions, so that a power failure
   * does not restore it.
   */
  void remove(HintKey position) {
    process.note(item(position), "deletes a hint for", position.target());
    Hint gone = hint(position);
    process.cluster().oracle().hintRemoved(item(position), gone.record().siblings());
    disk().delete(position, Durability.SYNC, NoListener.INSTANCE);
  }

  Item item(HintKey position) {
    return process.cluster().scenario().items().get(position.item());
  }

  Disk<HintKey, Hint> disk() {
    return process.machine().hints();
  }

  private Delivery delivery(NodeId target) {
    return deliveries.computeIfAbsent(target, any -> new Delivery(process, this, target));
  }

  private long now() {
    return process.machine().wallMillis();
  }

  /** The listener of writes whose result is not needed. */
  enum NoListener implements WriteListener {
    INSTANCE;

    @Override
    public void stored() {}

    @Override
    public void failed(WriteFailure why) {}
  }
}
