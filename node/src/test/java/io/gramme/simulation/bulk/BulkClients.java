package io.gramme.simulation.bulk;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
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
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Clients that write to a majority of primaries, while others read their bucket in batches and in
 * short ranges, and delete ranges. {@link BulkHistory} has the checks. A lost disk ends them.
 */
public final class BulkClients implements Clients {

  private static final Bucket BUCKET = Key.of("bulk", "any").bucket();
  private static final int REPLICAS = 3;
  private static final int KEYS = 10;
  private static final int REQUESTS = 70;
  private static final int WORK_MILLIS = 20_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final World world;
  private final RandomSource random;
  private final Map<Key, BulkHistory> histories = new LinkedHashMap<>();
  private long endMillis;
  private int puts;
  private boolean hasLostDisk;

  public BulkClients(World world) {
    this.world = world;
    this.random = world.random.split();
    for (int i = 0; i < KEYS; i++)
      histories.computeIfAbsent(keyOf(Blob.utf8("b" + i)), BulkHistory::new);
    world.observe(new BulkFaults(world));
  }

  /** Some vnodes are late with their part of a bundle. Other stalls rarely hit one. */
  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    if (command instanceof PerformPart && world.hasFaults() && random.chance(15))
      at.after(random.between(50, 600), () -> vnode.accept(command));
    else vnode.accept(command);
  }

  /** A complete response has a reply with the number of its bundle. */
  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    if (reply instanceof BundleAnswered all
        && all.replies().stream().noneMatch(it -> it.request() == all.request()))
      world.count(BulkEvent.PARTIAL_RESPONSES_TO_BUNDLES, 1);
    return reply;
  }

  private static Key keyOf(Blob name) {
    return new Key(BUCKET, name);
  }

  /** Without {@code n_val}, which would make each read of the first day ask all primaries. */
  @Override
  public Map<BucketCatalog.Scope, Map<String, Object>> buckets() {
    return Map.of(
        BucketCatalog.Scope.of(BUCKET),
        Map.of("allow_mult", false, "pw", "quorum", BucketProperties.DURABILITY, "sync"));
  }

  @Override
  public int minMembers() {
    return REPLICAS - 1;
  }

  @Override
  public void begin() {
    endMillis = world.now() + WORK_MILLIS + 2 * TIMEOUT.toMillis();
    List<Key> keys = List.copyOf(histories.keySet());
    for (int i = 0; i < REQUESTS; i++) {
      int kind = random.below(10);
      at(
          random.below(WORK_MILLIS),
          store -> {
            if (kind < 5) put(store, random.any(keys));
            else if (kind == 5) readBatch(store, keys);
            else if (kind == 6) readForClient(store, keys);
            else
              readRange(
                  store,
                  store.process().machine.ring().partitionOf(random.any(keys)),
                  Blob.EMPTY,
                  kind == 9);
          });
    }
  }

  private void at(long millis, Consumer<KeyValue> request) {
    world.timeline.after(
        millis,
        () -> world.members.anyParticipant().deliver(it -> request.accept(new KeyValue(it))));
  }

  private void put(KeyValue store, Key key) {
    store.put(
        key,
        Context.NONE,
        Value.text("v" + ++puts),
        WriteOptions.defaults(TIMEOUT),
        outcome -> {
          if (outcome instanceof WriteOutcome.Written it)
            histories.get(key).onAcknowledged(it.siblings());
        });
  }

  private void readBatch(KeyValue store, List<Key> keys) {
    Map<Key, BulkHistory.Promise> promises = promises();
    store.bulk(
        BUCKET,
        reads ->
            reads.ofKeys(
                keys,
                later(
                    store,
                    agreed -> {
                      world.count(BulkEvent.KEYS_LEFT_TO_SINGLE_READS, keys.size() - agreed.size());
                      for (Key key : keys)
                        if (agreed.containsKey(key)
                            && check(key, promises, agreed.get(key), "a batch"))
                          world.count(BulkEvent.PROMISED_KEYS_OF_BATCHES, 1);
                    })));
  }

  /** Its short timeout ends many requests while some keys have their quorum. */
  private void readForClient(KeyValue store, List<Key> keys) {
    Map<Key, BulkHistory.Promise> promises = promises();
    Consumer<Map<Key, ReadOutcome>> onRead =
        outcomes -> {
          for (Key key : keys) {
            if (!outcomes.containsKey(key)) continue;
            Siblings found =
                outcomes.get(key) instanceof ReadOutcome.Found it ? it.siblings() : Siblings.NONE;
            if (check(key, promises, found, "the batch of a client"))
              world.count(BulkEvent.PROMISED_KEYS_OF_BATCHES, 1);
          }
        };
    ReadOptions options = ReadOptions.defaults(Duration.ofMillis(150));
    store.bulk(BUCKET, reads -> reads.ofClient(keys, options, later(store, onRead)));
  }

  private void readRange(KeyValue store, int partition, Blob after, boolean deletes) {
    Map<Key, BulkHistory.Promise> promises = promises();
    long readMillis = store.process().machine.wallMillis();
    Consumer<Range> onRange =
        range -> {
          check(range, partition, after, promises);
          if (deletes) delete(store, range, readMillis);
          if (!range.isEnd()) readRange(store, partition, range.last(), deletes);
        };
    int bytes = random.between(1, 600);
    store.bulk(
        BUCKET,
        reads -> reads.ofRange(partition, after, bytes, later(store, it -> it.ifPresent(onRange))));
  }

  private void check(
      Range range, int partition, Blob after, Map<Key, BulkHistory.Promise> promises) {
    if (!world.members.latestRing().isSettled()) world.count(BulkEvent.RANGES_DURING_MOVES, 1);
    Map<Blob, RangeEntry> entries = new HashMap<>();
    range.entries().forEach(entry -> entries.put(entry.name(), entry));
    for (Key key : histories.keySet()) {
      boolean isInRange =
          world.members.latestRing().partitionOf(key) == partition
              && key.name().compareTo(after) > 0
              && (range.isEnd() || key.name().compareTo(range.last()) <= 0);
      if (!isInRange) continue;
      RangeEntry entry = entries.getOrDefault(key.name(), RangeEntry.of(key.name(), Siblings.NONE));
      if (entry.isOmitted()) world.count(BulkEvent.KEYS_LEFT_TO_SINGLE_READS, 1);
      else if (check(key, promises, entry.siblings(), "a range"))
        world.count(BulkEvent.PROMISED_KEYS_OF_RANGES, 1);
    }
  }

  private boolean check(
      Key key, Map<Key, BulkHistory.Promise> promises, Siblings found, String reader) {
    return !hasLostDisk && histories.get(key).check(promises.get(key), found, reader);
  }

  /** A client writes the first key of the range before its tombstones leave. */
  private void delete(KeyValue store, Range range, long readMillis) {
    if (range.entries().isEmpty()) return;
    at(0, other -> put(other, keyOf(range.entries().get(0).name())));
    NodeProcess process = store.process();
    process.after(
        random.below(200),
        () -> {
          var deletion = new RangeDeletion(BUCKET, range, readMillis, random.bits());
          merge(store, range, deletion.nextBatch());
        });
  }

  private void merge(KeyValue store, Range range, RecordBatch batch) {
    Map<Key, Siblings> read = new LinkedHashMap<>();
    for (RangeEntry entry : range.entries())
      if (!entry.isOmitted()) read.put(keyOf(entry.name()), entry.siblings());
    for (RecordBatch.Item item : batch.items()) {
      BulkHistory history = histories.get(item.key());
      history.onTombstone(item.siblings());
      world.count(
          BulkEvent.WRITES_DURING_DELETES,
          history.checkYielding(read.get(item.key()), item.siblings()));
    }
    store.merge(
        BUCKET,
        batch,
        TIMEOUT,
        hasQuorum -> {
          if (!hasQuorum) return;
          world.count(BulkEvent.KEYS_DELETED_BY_RANGES, read.size());
          read.forEach((key, siblings) -> histories.get(key).onDeleted(siblings));
        });
  }

  private Map<Key, BulkHistory.Promise> promises() {
    Map<Key, BulkHistory.Promise> promises = new HashMap<>();
    histories.forEach((key, history) -> promises.put(key, history.promise()));
    return promises;
  }

  /** A result arrives while its request ends, and the next request must not begin inside that. */
  private static <T> Consumer<T> later(KeyValue store, Consumer<T> action) {
    return result -> store.process().enqueue(() -> action.accept(result));
  }

  /** Limit "Bulk work after a lost disk". */
  @Override
  public void beforeLoss(Machine machine, Loss loss) {
    hasLostDisk |= DiskFaults.takesSyncedWrites(loss);
  }

  @Override
  public boolean isDone() {
    return world.now() >= endMillis;
  }

  /** Each result is checked when it arrives. */
  @Override
  public void check() {}

  @Override
  public String toString() {
    return KEYS + " keys for bulk work";
  }
}
