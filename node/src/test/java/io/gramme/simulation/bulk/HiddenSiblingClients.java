package io.gramme.simulation.bulk;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.bulk.Range;
import io.gramme.service.bulk.RangeDeletion;
import io.gramme.simulation.Clients;
import io.gramme.simulation.DiskFaults;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import io.gramme.storage.Loss;
import io.gramme.storage.records.StoredCopy;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Clients of a bucket whose {@code allow_mult} an operator turns off, and on again. Each {@link
 * Writer} replaces the siblings of one key meanwhile. Further keys receive only writes without a
 * context, under both policies. {@link SiblingHistory} has the checks.
 */
public final class HiddenSiblingClients implements Clients {

  /** The ways to replace a key after a read. */
  private enum Writer {
    PUT(BulkEvent.SIBLINGS_REPLACED_BY_PUTS),
    DELETE(BulkEvent.SIBLINGS_REPLACED_BY_DELETES),
    RANGE(BulkEvent.SIBLINGS_REPLACED_BY_RANGES),
    /** A mirror and {@code restore --into} create their versions in the same way. */
    IMPORT(BulkEvent.SIBLINGS_REPLACED_BY_IMPORTS);

    final BulkEvent event;

    Writer(BulkEvent event) {
      this.event = event;
    }
  }

  private static final Bucket BUCKET = Key.of("hiding", "any").bucket();
  private static final int BLIND_KEYS = 2;
  private static final int PHASE_MILLIS = 5_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** More than the interval at which a node looks for records that it no longer replicates. */
  private static final int HEALING_MILLIS = 1_000_000;

  private final World world;
  private final RandomSource random;
  private final Map<Key, SiblingHistory> histories = new LinkedHashMap<>();
  private long endMillis;
  private int values;

  public HiddenSiblingClients(World world) {
    this.world = world;
    this.random = world.random.split();
  }

  @Override
  public Map<BucketCatalog.Scope, Map<String, Object>> buckets() {
    Map<String, Object> properties = new HashMap<>(Map.of("pr", "quorum", "pw", "quorum"));
    properties.put("allow_mult", true);
    properties.put(BucketProperties.STRICT_QUORUM, true);
    properties.put(BucketProperties.DURABILITY, "sync");
    return Map.of(BucketCatalog.Scope.of(BUCKET), properties);
  }

  @Override
  public int minMembers() {
    return 2;
  }

  @Override
  public void begin() {
    endMillis = world.now() + 3 * PHASE_MILLIS + TIMEOUT.toMillis();
    world.timeline.after(PHASE_MILLIS, () -> allowSiblings(false));
    world.timeline.after(2 * PHASE_MILLIS, () -> allowSiblings(true));
    for (Writer writer : Writer.values()) {
      SiblingHistory history = add();
      for (int i = 0; i < 3; i++) during(0, store -> putSibling(store, history));
      during(1, store -> replace(store, history, writer));
    }
    for (int key = 0; key < BLIND_KEYS; key++) {
      SiblingHistory history = add();
      for (int i = 0; i < 6; i++) during(i / 2, store -> putBlindly(store, history));
    }
  }

  private SiblingHistory add() {
    Key key = new Key(BUCKET, Blob.utf8("h" + histories.size()));
    return histories.computeIfAbsent(key, any -> new SiblingHistory(world, key));
  }

  private void allowSiblings(boolean isAllowed) {
    world.operator.set(anyMachine(), BUCKET, "allow_mult", isAllowed);
  }

  private void during(int phase, Consumer<KeyValue> request) {
    world.timeline.after(
        phase * PHASE_MILLIS + random.below(PHASE_MILLIS),
        () -> anyMachine().deliver(it -> request.accept(new KeyValue(it))));
  }

  private Machine anyMachine() {
    List<Machine> all = world.members.participants();
    List<Machine> awake = all.stream().filter(Machine::isAwake).toList();
    return random.any(awake.isEmpty() ? all : awake);
  }

  private static boolean keepsSiblings(KeyValue store) {
    return store.process().machine.catalog().of(BUCKET).orElseThrow().keepsSiblings();
  }

  private Value nextValue() {
    return Value.text("v" + ++values);
  }

  /** Under last-write-wins, this write could discard a sibling that its coordinator lacks. */
  private void putSibling(KeyValue store, SiblingHistory history) {
    if (!keepsSiblings(store)) return;
    Value value = nextValue();
    write(store, history.key, Context.NONE, value, history.beginSibling(value));
  }

  private void putBlindly(KeyValue store, SiblingHistory history) {
    Value value = nextValue();
    Consumer<Siblings> done = keepsSiblings(store) ? history.beginLasting(value) : any -> {};
    write(store, history.key, Context.NONE, value, done);
  }

  private static void write(
      KeyValue store, Key key, Context seen, Payload payload, Consumer<Siblings> done) {
    store.put(
        key,
        seen,
        payload,
        WriteOptions.defaults(TIMEOUT),
        outcome -> {
          if (outcome instanceof WriteOutcome.Written it) done.accept(it.siblings());
        });
  }

  private void replace(KeyValue store, SiblingHistory history, Writer writer) {
    if (keepsSiblings(store) || !store.process().machine.isParticipant()) return;
    SiblingHistory.Replacement replacement = history.beginReplacement(writer.event);
    switch (writer) {
      case PUT -> writeAfterRead(store, history.key, nextValue(), replacement);
      case DELETE -> writeAfterRead(store, history.key, new Tombstone(), replacement);
      case RANGE -> deleteRange(store, history.key, replacement);
      case IMPORT -> overwrite(store, history.key, replacement);
    }
  }

  private static void writeAfterRead(
      KeyValue store, Key key, Payload payload, SiblingHistory.Replacement replacement) {
    read(
        store,
        key,
        found -> {
          replacement.onSending(found.context().seen());
          write(store, key, found.context(), payload, any -> replacement.onAcknowledged());
        });
  }

  private static void read(KeyValue store, Key key, Consumer<ReadOutcome.Found> then) {
    store.get(
        key,
        ReadOptions.defaults(TIMEOUT),
        outcome -> {
          if (outcome instanceof ReadOutcome.Found found)
            store.process().enqueue(() -> then.accept(found));
        });
  }

  /** Deletes only one key of the range, so that the others keep their siblings. */
  private void deleteRange(KeyValue store, Key key, SiblingHistory.Replacement replacement) {
    Machine machine = store.process().machine;
    long readMillis = machine.wallMillis();
    Consumer<Range> onRange =
        range ->
            new RangeDeletion(BUCKET, range, readMillis, random.bits())
                .nextBatch().items().stream()
                    .filter(it -> it.key().equals(key))
                    .forEach(it -> merge(store, it, replacement));
    store.bulk(
        BUCKET,
        reads ->
            reads.ofRange(
                machine.ring().partitionOf(key),
                Blob.EMPTY,
                64 << 10,
                it -> store.process().enqueue(() -> it.ifPresent(onRange))));
  }

  /** As an import does, it reads a key alone if the replicas of its batch differ. */
  private void overwrite(KeyValue store, Key key, SiblingHistory.Replacement replacement) {
    Consumer<Siblings> onRead =
        stored -> {
          ImportWriter writer = new ImportWriter(random.bits(), 1);
          Version version =
              writer.version(0, stored.latestTime().next(), writer.past(stored), nextValue());
          merge(store, new RecordBatch.Item(key, Siblings.of(version)), replacement);
        };
    Consumer<Map<Key, Siblings>> onBatch =
        agreed -> {
          if (!agreed.containsKey(key)) read(store, key, it -> onRead.accept(it.withHidden()));
          else if (!agreed.get(key).isEmpty()) onRead.accept(agreed.get(key));
        };
    store.bulk(
        BUCKET,
        reads ->
            reads.ofKeys(List.of(key), it -> store.process().enqueue(() -> onBatch.accept(it))));
  }

  private static void merge(
      KeyValue store, RecordBatch.Item item, SiblingHistory.Replacement replacement) {
    replacement.onSending(item.siblings().seen());
    store.merge(
        BUCKET,
        new RecordBatch(List.of(item)),
        TIMEOUT,
        hasQuorum -> {
          if (hasQuorum) replacement.onAcknowledged();
        });
  }

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    if (command instanceof CreateVersion it && discards(it.key(), it.policy())) {
      Siblings before = at.machine.record(it.key()).siblings();
      vnode.accept(command);
      histories.get(it.key()).onDiscardingWrite();
      // An ambush can have ended the process, or exchanged its disk.
      if (at.machine.process().equals(Optional.of(at)))
        histories.get(it.key()).onCreated(before, at.machine.record(it.key()).siblings());
      return;
    }
    if (command instanceof Merge it
        && it.cause() == MergeCause.WRITE
        && discards(it.key(), it.policy())) histories.get(it.key()).onDiscardingWrite();
    vnode.accept(command);
  }

  private boolean discards(Key key, ReplicationPolicy policy) {
    return policy.reconciliation() == Reconciliation.LAST_WRITE_WINS && histories.containsKey(key);
  }

  @Override
  public void onStored(Machine at, StoredCopy copy, Durability durability) {
    if (histories.containsKey(copy.key()))
      histories.get(copy.key()).onStored(copy.record().siblings());
  }

  @Override
  public void beforeLoss(Machine machine, Loss loss) {
    if (DiskFaults.takesSyncedWrites(loss)) histories.values().forEach(SiblingHistory::onLostDisk);
  }

  @Override
  public boolean isDone() {
    return world.now() >= endMillis;
  }

  @Override
  public void check() {
    for (SiblingHistory history : histories.values()) {
      world.runUntil(HEALING_MILLIS, () -> history.difference().isEmpty());
      history.checkEnd();
    }
  }

  @Override
  public String toString() {
    return "keys with hidden siblings";
  }
}
