package io.gramme.simulation.bulk;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.bulk.Range;
import io.gramme.service.bulk.RangeDeletion;
import io.gramme.simulation.Clients;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Clients of a bucket that keeps siblings, then has last-write-wins, and then keeps siblings again.
 * A write after a read, and the delete of a range, must supersede each sibling that a majority of
 * the primaries had stored before that read. No disk may be lost.
 */
final class HiddenSiblingClients implements Clients {

  /** What these clients count. */
  enum Event {
    SIBLINGS_REPLACED_AFTER_READS,
    SIBLINGS_DELETED_BY_RANGES
  }

  private static final Bucket BUCKET = Key.of("hiding", "any").bucket();
  private static final int KEYS = 12;
  private static final int PHASE_MILLIS = 8_000;
  private static final int HEALING_MILLIS = 600_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final World world;
  private final RandomSource random;

  /** The acknowledged versions of the time before any node had last-write-wins. */
  private final Map<Key, List<Version>> siblings = new LinkedHashMap<>();

  private final Map<Version, Key> replaced = new LinkedHashMap<>();
  private boolean hasChanged;
  private long endMillis;
  private int puts;

  HiddenSiblingClients(World world) {
    this.world = world;
    this.random = world.random.split();
    for (int i = 0; i < KEYS; i++)
      siblings.put(new Key(BUCKET, Blob.utf8("h" + i)), new ArrayList<>());
  }

  @Override
  public Map<BucketCatalog.Scope, Map<String, Object>> buckets() {
    return Map.of(
        BucketCatalog.Scope.of(BUCKET),
        Map.of(
            "allow_mult",
            true,
            "pr",
            "quorum",
            "pw",
            "quorum",
            BucketProperties.DURABILITY,
            "sync"));
  }

  @Override
  public int minMembers() {
    return 3;
  }

  @Override
  public void begin() {
    endMillis = world.now() + 2 * PHASE_MILLIS + 2 * TIMEOUT.toMillis();
    for (Key key : siblings.keySet()) {
      for (int i = 0; i < 3; i++) at(random.below(PHASE_MILLIS), store -> put(store, key));
      for (int i = 0; i < 2; i++) {
        int kind = random.below(5);
        at(
            PHASE_MILLIS + random.below(PHASE_MILLIS),
            store -> {
              if (kind < 2) put(store, key);
              else if (kind < 4) replace(store, key, kind == 2 ? nextValue() : new Tombstone());
              else deleteRange(store, key);
            });
      }
    }
    world.timeline.after(PHASE_MILLIS, () -> allowSiblings(false));
    world.timeline.after(2 * PHASE_MILLIS - 1_000, () -> allowSiblings(true));
  }

  private void allowSiblings(boolean isAllowed) {
    hasChanged = true;
    world.operator.set(world.members.anyParticipant(), BUCKET, "allow_mult", isAllowed);
  }

  private void at(long millis, Consumer<KeyValue> request) {
    world.timeline.after(
        millis,
        () -> world.members.anyParticipant().deliver(it -> request.accept(new KeyValue(it))));
  }

  private Value nextValue() {
    return Value.text("v" + ++puts);
  }

  private void put(KeyValue store, Key key) {
    Value value = nextValue();
    write(
        store,
        key,
        Context.NONE,
        value,
        written -> {
          if (!hasChanged)
            written
                .values()
                .filter(it -> it.payload().equals(value))
                .forEach(siblings.get(key)::add);
        });
  }

  private void replace(KeyValue store, Key key, Payload payload) {
    List<Version> before = List.copyOf(siblings.get(key));
    store.get(
        key,
        ReadOptions.defaults(TIMEOUT),
        outcome -> {
          if (outcome instanceof ReadOutcome.Found found)
            store
                .process()
                .enqueue(
                    () ->
                        write(
                            store,
                            key,
                            found.context(),
                            payload,
                            written ->
                                onReplaced(key, before, Event.SIBLINGS_REPLACED_AFTER_READS)));
        });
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

  /** Deletes only one key of the range, so that the others keep their siblings. */
  private void deleteRange(KeyValue store, Key key) {
    Machine machine = store.process().machine;
    if (!machine.isParticipant()) return;
    List<Version> before = List.copyOf(siblings.get(key));
    long readMillis = machine.wallMillis();
    Consumer<Range> onRange =
        range -> {
          List<RecordBatch.Item> tombstone =
              new RangeDeletion(BUCKET, range, readMillis, random.bits())
                  .nextBatch().items().stream().filter(it -> it.key().equals(key)).toList();
          if (tombstone.isEmpty()) return;
          store.merge(
              BUCKET,
              new RecordBatch(tombstone),
              TIMEOUT,
              hasQuorum -> {
                if (hasQuorum) onReplaced(key, before, Event.SIBLINGS_DELETED_BY_RANGES);
              });
        };
    store.bulk(
        BUCKET,
        reads ->
            reads.ofRange(
                machine.ring().partitionOf(key),
                Blob.EMPTY,
                64 << 10,
                it -> store.process().enqueue(() -> it.ifPresent(onRange))));
  }

  private void onReplaced(Key key, List<Version> values, Event event) {
    world.count(event, values.size());
    values.forEach(value -> replaced.put(value, key));
  }

  @Override
  public boolean isDone() {
    return world.now() >= endMillis;
  }

  @Override
  public void check() {
    if (world.runUntil(HEALING_MILLIS, () -> stored().isEmpty())) return;
    Version value = stored().get(0);
    throw new ViolationException(
        replaced.get(value), "I7: the replaced sibling " + value.dot() + " stays");
  }

  private List<Version> stored() {
    return replaced.keySet().stream()
        .filter(
            value ->
                world.members.participants().stream()
                    .flatMap(machine -> machine.record(replaced.get(value)).siblings().values())
                    .anyMatch(value::equals))
        .toList();
  }

  @Override
  public String toString() {
    return KEYS + " keys with hidden siblings";
  }
}
