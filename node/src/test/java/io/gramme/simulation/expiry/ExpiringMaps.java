package io.gramme.simulation.expiry;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Payload;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.simulation.Clients;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Clients that read, update and delete maps with short lifetimes, and pause until they expire. The
 * first map has only short lifetimes, so that it must disappear.
 */
public final class ExpiringMaps implements Clients {

  private static final String TYPE = "expiring";
  private static final int KEYS = 3;
  private static final int CLIENTS = 2;
  private static final int REQUESTS = 50;
  private static final long HEALING_MILLIS = 1_000_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final List<String> KINDS = List.of("_register", "_flag", "_counter");

  private final World world;
  private final RandomSource random;
  private final Map<Key, MapHistory> maps = new LinkedHashMap<>();
  private final Map<Key, ReadOutcome.Found> lastReads = new HashMap<>();
  private final List<Key> keys;
  private final int replicas;
  private int requests;

  public ExpiringMaps(World world) {
    this.world = world;
    this.random = world.random;
    this.replicas = random.any(List.of(1, 2, 3, 3, 3));
    for (int i = 0; i < KEYS; i++) {
      Key key = new Key(new Bucket(TYPE, Blob.utf8("carts")), Blob.utf8("cart" + i));
      maps.put(key, new MapHistory(world, key));
    }
    this.keys = List.copyOf(maps.keySet());
    if (!world.has(PlantedFault.NONE)) world.observe(new FaultyExpiry(world, maps.keySet()));
    world.observe(new ReplicaChecks(world, maps));
  }

  @Override
  public Map<Scope, Map<String, Object>> buckets() {
    Map<String, Object> properties = BucketProperties.ownOf(DataType.MAP);
    properties.put("n_val", replicas);
    properties.put(BucketProperties.EXPIRES_IN, 3);
    return Map.of(Scope.ofType(TYPE), properties);
  }

  @Override
  public void begin() {
    for (int i = 0; i < CLIENTS; i++) next();
  }

  private void next() {
    world.timeline.after(
        random.chance(80) ? random.between(3_000, 9_000) : random.between(1, 900),
        () -> {
          if (isDone()) return;
          requests++;
          Key key = random.any(keys);
          if (random.chance(600)) read(key);
          if (random.chance(100)) delete(key);
          else update(key);
          next();
        });
  }

  @Override
  public boolean isDone() {
    return requests >= REQUESTS;
  }

  private void read(Key key) {
    Machine machine = world.members.anyParticipant();
    Consumer<ReadOutcome> check =
        outcome -> {
          if (!(outcome instanceof ReadOutcome.Found found)) return;
          lastReads.put(key, found);
          Siblings siblings = found.siblings();
          MapHistory history = maps.get(key);
          history.judgedAt(machine.wallMillis());
          history.checkKept(siblings, siblings.seen());
          history.checkNoneSurvives(siblings, machine.wallMillis());
          if (siblings.isDeleted() && siblings.hasExpiringState())
            world.count(ExpiryEvent.READS_OF_EXPIRED_MAPS, 1);
        };
    machine.deliver(it -> new KeyValue(it).get(key, ReadOptions.defaults(TIMEOUT), check));
  }

  private void delete(Key key) {
    if (!lastReads.containsKey(key)) return;
    world.note(key, () -> "a client deletes");
    Payload delete = OperationFormat.encode(DataType.MAP, new Operation.Delete());
    write(key, lastReads.get(key).context(), delete, Lifetime.ENDLESS);
  }

  private void update(Key key) {
    Optional<ReadOutcome.Found> read =
        Optional.ofNullable(lastReads.get(key)).filter(any -> random.chance(400));
    Set<Field> removed = new TreeSet<>();
    for (Field field : read.map(it -> MapHistory.fieldsOf(it.siblings())).orElse(Set.of()))
      if (random.chance(400)) removed.add(field);
    Field added = Field.parse(Blob.utf8("f" + requests + random.any(KINDS))).orElseThrow();
    Lifetime lifetime = anyLifetime(key);
    MapRequest request = new MapRequest(added, removed, lifetime.or(new Lifetime(3)));
    maps.get(key).began(request);
    world.note(key, () -> "a client asks to " + request);
    write(
        key,
        read.map(ReadOutcome.Found::context).orElse(Context.NONE),
        request.payload(),
        lifetime);
  }

  private Lifetime anyLifetime(Key key) {
    if (!key.equals(keys.get(0)) && random.chance(60))
      return random.any(List.of(Lifetime.ENDLESS, new Lifetime(20), new Lifetime(100_000)));
    return random.chance(300) ? Lifetime.DEFAULT : new Lifetime(random.between(1, 6));
  }

  private void write(Key key, Context seen, Payload payload, Lifetime lifetime) {
    WriteOptions options = WriteOptions.defaults(TIMEOUT).lasting(lifetime);
    world
        .members
        .anyParticipant()
        .deliver(it -> new KeyValue(it).put(key, seen, payload, options, any -> {}));
  }

  @Override
  public void check() {
    world.await(
        HEALING_MILLIS,
        "the replicas of an expiring map do not become equal, or it is not reaped",
        () -> world.members.areSettled() && keys.stream().allMatch(this::isHealed));
  }

  private boolean isHealed(Key key) {
    Ring ring = world.members.latestRing();
    List<Siblings> distinct =
        ring.preferenceList(ring.partitionOf(key)).stream()
            .limit(replicas)
            .map(node -> world.members.get(node).record(key).siblings())
            .distinct()
            .toList();
    Siblings stored = distinct.get(0);
    boolean mustBeReaped = key.equals(keys.get(0));
    return distinct.size() == 1 && (stored.isEmpty() || !mustBeReaped);
  }

  @Override
  public String toString() {
    return "expiring maps with n_val " + replicas;
  }
}
