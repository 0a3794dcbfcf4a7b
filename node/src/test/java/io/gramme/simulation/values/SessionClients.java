package io.gramme.simulation.values;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.simulation.Attempt;
import io.gramme.simulation.Clients;
import io.gramme.simulation.DiskFaults;
import io.gramme.simulation.ForgedAccept;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import io.gramme.storage.Loss;
import io.gramme.storage.records.StoredCopy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Clients that write, renew and delete expiring keys under last-write-wins. Some writes have equal
 * times, some are repeated at other nodes, and some deletes come at the moment of expiry. {@link
 * SessionHistory} has the checks.
 */
public final class SessionClients implements Clients {

  private static final Bucket BUCKET = Key.of("sessions", "any").bucket();
  private static final int REPLICAS = 3;
  private static final int SESSIONS = 8;
  private static final int LOGINS_MILLIS = 15_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final long MAX_REPAIR_MILLIS = 1_000_000;

  /** The long ones outlast the history, so that a session which returns is there at its end. */
  private static final List<Integer> LIFETIMES = List.of(3, 5, 3_600, 36_000);

  /** What all copies of a write have in common. */
  private record Login(Value value, Lifetime lifetime, WriteIdentity identity) {}

  private final World world;
  private final RandomSource random;
  private final Map<Key, SessionHistory> sessions = new LinkedHashMap<>();
  private long endMillis;
  private int puts;

  public SessionClients(World world) {
    this.world = world;
    this.random = world.random.split();
  }

  @Override
  public Map<BucketCatalog.Scope, Map<String, Object>> buckets() {
    return Map.of(
        BucketCatalog.Scope.of(BUCKET),
        Map.of("n_val", REPLICAS, "allow_mult", false, BucketProperties.DURABILITY, "sync"));
  }

  @Override
  public int minMembers() {
    return REPLICAS - 1;
  }

  @Override
  public boolean needsVotes() {
    return true;
  }

  @Override
  public void begin() {
    endMillis = world.now() + LOGINS_MILLIS + 2 * TIMEOUT.toMillis();
    for (int i = 0; i < SESSIONS; i++) {
      Key key = new Key(BUCKET, Blob.utf8("s" + i));
      world.timeline.after(random.below(LOGINS_MILLIS), () -> play(key));
    }
  }

  private void play(Key key) {
    SessionHistory session = new SessionHistory(key);
    sessions.put(key, session);
    int seconds = random.between(1, 3);
    var time = HybridTime.ofMillis(world.trueMillis());
    world.disturbances.onClockRead(time.millis());
    boolean hasTie = random.chance(400);
    boolean hasCopies = !hasTie && random.chance(600);
    Login first = login(seconds, hasTie || hasCopies ? repeat(time) : WriteIdentity.NONE);
    at(0, store -> put(store, session, first));
    for (int i = 1; i < 3 && (hasTie || hasCopies); i++) {
      Login next = hasTie ? login(seconds, repeat(time)) : first;
      at(i * random.below(400), store -> put(store, session, next));
    }
    int millis = 1_000 * seconds;
    boolean endsAtExpiry = random.chance(400);
    int last = endsAtExpiry ? millis : random.between(50, millis);
    for (int i = random.between(1, 4); i > 0; i--)
      at(
          endsAtExpiry || random.chance(500) ? last - random.below(30) : random.below(millis),
          store -> renew(store, session));
    if (random.chance(200))
      at(last - random.below(30), store -> put(store, session, login(2, WriteIdentity.NONE)));
    if (random.chance(600)) at(last + random.below(20) - 10, store -> logOut(store, session));
  }

  private void at(long millis, Consumer<Attempt> request) {
    Attempt.after(world, millis, request);
  }

  private WriteIdentity repeat(HybridTime time) {
    return WriteIdentity.first(time, random.bits()).repeated();
  }

  private Login login(int seconds, WriteIdentity identity) {
    return new Login(Value.text("v" + ++puts), new Lifetime(seconds), identity);
  }

  private void put(Attempt store, SessionHistory session, Login login) {
    var options = WriteOptions.defaults(TIMEOUT).lasting(login.lifetime()).with(login.identity());
    store.then(
        store.put(session.key, Context.NONE, login.value(), options),
        outcome -> {
          if (outcome instanceof WriteOutcome.Written it) session.written(it.siblings());
        });
  }

  private void renew(Attempt store, SessionHistory session) {
    var lifetime = new Lifetime(random.any(LIFETIMES));
    var options = WriteOptions.defaults(TIMEOUT).lasting(lifetime);
    store.then(
        store.renew(session.key, ReadOptions.defaults(TIMEOUT), options),
        outcome -> {
          world.note(session.key, () -> "a renewal ends with " + outcome);
          if (outcome instanceof ReadOutcome.Refused) world.count(SessionEvent.FAILED_RENEWALS, 1);
          if (!(outcome instanceof ReadOutcome.Found found) || found.siblings().isDeleted()) return;
          world.count(SessionEvent.RENEWALS, 1);
          if (session.hasTie()) world.count(SessionEvent.RENEWALS_IN_TIES, 1);
          session.renewed(found.siblings().versions().get(0), store.readMillis(), lifetime);
        });
  }

  private void logOut(Attempt store, SessionHistory session) {
    store.then(
        store.delete(session.key, ReadOptions.defaults(TIMEOUT), WriteOptions.defaults(TIMEOUT)),
        outcome -> {
          Siblings read = store.read();
          if (outcome instanceof WriteOutcome.Refused || read.isEmpty()) return;
          world.count(
              read.isDeleted() ? SessionEvent.LOGOUTS_AFTER_EXPIRY : SessionEvent.LOGOUTS, 1);
          session.loggedOut(read);
        });
  }

  @Override
  public void serve(
      NodeProcess at, VnodeProtocol.Command command, Consumer<VnodeProtocol.Command> vnode) {
    vnode.accept(
        world.has(PlantedFault.RENEWAL_TAKES_NEW_TIME) && command instanceof VoteProtocol.Accept it
            ? new ForgedAccept(it).rankedByOwnTime()
            : command);
  }

  @Override
  public void onStored(Machine at, StoredCopy copy, Durability durability) {
    if (sessions.containsKey(copy.key())) sessions.get(copy.key()).stored(copy.record().siblings());
  }

  /** All writes of the bucket are synced. */
  @Override
  public void beforeLoss(Machine machine, Loss loss) {
    if (DiskFaults.takesSyncedWrites(loss)) sessions.values().forEach(it -> it.hasLostDisk = true);
  }

  @Override
  public boolean isDone() {
    return world.now() >= endMillis;
  }

  @Override
  public void check() {
    world.await(MAX_REPAIR_MILLIS, "the replicas of sessions do not converge", this::isConverged);
    // Row "a conditional or consistent write".
    if (world.members.haveLostMajority()) return;
    for (SessionHistory session : sessions.values()) {
      session.checkEnd(copiesOf(session.key).get(0), world.trueMillis() + Oracle.MAX_WRONG_MILLIS);
      world.count(SessionEvent.CHECKED_SESSIONS, 1);
    }
  }

  /** Whether the replicas are equal, and all tombstones are reaped. */
  private boolean isConverged() {
    return world.members.areSettled()
        && world.members.inService().stream().noneMatch(Machine::hasPendingHints)
        && sessions.keySet().stream()
            .map(this::copiesOf)
            .allMatch(all ->
                all.stream().allMatch(it -> !it.isDeleted() && it.hasSameVersionsAs(all.get(0))));
  }

  private List<Siblings> copiesOf(Key key) {
    Ring ring = world.members.latestRing();
    return ring.replicaNodes(ring.partitionOf(key), REPLICAS).stream()
        .map(node -> world.members.get(node).record(key).siblings())
        .toList();
  }

  @Override
  public String toString() {
    return SESSIONS + " sessions";
  }
}
