package io.gramme.simulation.consensus;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.ring.Ring;
import io.gramme.repair.enrolment.EnrolmentRound;
import io.gramme.simulation.Clients;
import io.gramme.simulation.Machine;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Clients that read, write and delete one or two consistent keys, with conditions and leases. Their
 * results must be linearizable. After the last fault, the ring must settle, all replicas must vote,
 * and each key must accept an update.
 *
 * <p>The promise ends when a majority of replicas may have lost its votes (row "a consistent
 * write"). The results until then are still judged.
 */
public final class ConsistentClients implements Clients {

  static final Bucket BUCKET = new Bucket("consistent", Blob.utf8("b"));

  private static final List<String> NAMES = List.of("kim", "lea", "max", "ned");

  /** The time without faults in which the ring must recover. */
  private static final long RECOVERY_MILLIS = 120_000;

  /** The time in which a recovered ring must accept an update; old requests may still disturb. */
  private static final long UPDATE_MILLIS = 30_000;

  /**
   * Beside other kinds of keys, the faults last longer. The search for an order must stay short.
   */
  private static final int SLOW_REQUEST_EVERY_MILLIS = 3_000;

  final World world;
  final Theme theme;

  /** The average time between two requests of a client. */
  final int requestEveryMillis;

  final int leasesPerMille;

  /** Until this time, the clients begin no request. */
  long quietUntilMillis;

  private final int keys;
  private final Phases phases;
  private final List<List<Operation>> histories = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();

  /** The clients that only read, one for each key. */
  private final List<Client> readers = new ArrayList<>();

  private long endMillis;

  public ConsistentClients(World world) {
    this(world, Theme.ANYTHING, SLOW_REQUEST_EVERY_MILLIS);
  }

  ConsistentClients(World world, Theme theme, int requestEveryMillis) {
    this.world = world;
    this.theme = theme;
    this.requestEveryMillis = requestEveryMillis;
    RandomSource random = world.random;
    keys = random.chance(200) ? 2 : 1;
    leasesPerMille = theme == Theme.LEASES ? 800 : random.any(List.of(0, 200));
    for (int i = 0; i < NAMES.size(); i++) {
      Key key = new Key(BUCKET, Blob.utf8("c" + i % keys));
      if (i < keys) histories.add(new ArrayList<>());
      clients.add(new Client(this, NAMES.get(i), key, histories.get(i % keys)));
      if (i < keys) readers.add(new Client(this, "oda", key, histories.get(i)));
    }
    phases = new Phases(world, new Ambush(this));
    world.observe(phases);
  }

  @Override
  public Map<Scope, Map<String, Object>> buckets() {
    return Map.of(
        Scope.ofType(BUCKET.type()), BucketProperties.ownOfConsistent(world.scenario.replicas));
  }

  @Override
  public void prepare() {
    boolean beginsAtOnce = theme == Theme.ANYTHING && world.random.chance(200);
    if (!beginsAtOnce) world.runFor(EnrolmentRound.WAIT.toMillis() + 800);
  }

  @Override
  public void begin() {
    clients.forEach(Client::work);
    endMillis = world.now() + theme.durationMillis;
    if (theme == Theme.REAPING) world.timeline.after(theme.durationMillis / 2, this::leaveToReaper);
  }

  /** The clients return at about the time at which the tombstones are reaped. */
  private void leaveToReaper() {
    long millis = world.scenario.reapDelayMillis() + world.random.between(3_000, 12_000);
    quietUntilMillis = world.now() + millis;
    endMillis += millis;
    clients.subList(0, keys).forEach(client -> client.delete(4));
  }

  /** Reads all keys at a machine after a time. */
  void readAt(Machine machine, long afterMillis) {
    world.timeline.after(afterMillis, () -> readers.forEach(reader -> reader.readAt(machine)));
  }

  @Override
  public boolean isDone() {
    return world.now() >= endMillis;
  }

  @Override
  public void check() {
    world.await(RECOVERY_MILLIS, "the ring does not recover", this::hasRecovered);
    List<Client> waiting = new ArrayList<>(clients.subList(0, keys));
    for (Client client : List.copyOf(waiting)) client.update(() -> waiting.remove(client));
    world.await(UPDATE_MILLIS, "no update succeeds without faults", waiting::isEmpty);
  }

  private boolean hasRecovered() {
    Ring ring = world.members.latestRing();
    return world.members.areSettled()
        && IntStream.range(0, ring.partitions())
            .mapToObj(ring::voters)
            .flatMap(List::stream)
            .map(world.members::get)
            .allMatch(it -> it.votes() && it.mayVote());
  }

  @Override
  public Optional<String> violation() {
    // Row "a value before its TTL ends".
    long clocks = world.scenario.clockDifferenceMillis();
    return histories.stream()
        .flatMap(it -> Linearizability.violation(it, clocks).stream())
        .findFirst()
        .or(phases::ambiguousBallot);
  }

  @Override
  public String toString() {
    return "%d consistent keys, theme %s".formatted(keys, theme);
  }
}
