package io.gramme.simulation.repeats;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.simulation.Attempt;
import io.gramme.simulation.Clients;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import io.gramme.storage.records.StoredCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Clients that delete a key or remove an element without a context, or renew a value, and repeat
 * that at any node until it is done. Some give all attempts one identity. Their first attempts are
 * impatient, and meet a network that loses the copies of their key. {@link SyncedCopies} has the
 * check.
 */
public final class RepeatingClients implements Clients {

  /** Each fault, with the violation by which the check must find it. */
  public static final Map<PlantedFault, String> FAULTS =
      Map.of(
          PlantedFault.DELETE_TRUSTS_A_TOMBSTONE,
          "the delete of .* is reported as done, .*",
          PlantedFault.CONFIRMATION_WRITES_NOTHING,
          "the (remove|renewal) of .* is reported as done, .*");

  private static final Bucket CARTS = Key.of("repeated-carts", "any").bucket();
  private static final Bucket SESSIONS = Key.of("repeated-sessions", "any").bucket();
  private static final Bucket SETS = new Bucket("repeated-sets", Blob.utf8("tags"));
  private static final Blob TEA = Blob.utf8("tea");
  private static final int KEYS = 8;
  private static final int ATTEMPTS = 4;
  private static final int BEGIN_MILLIS = 12_000;
  private static final int WORK_MILLIS = 24_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** No clock of a history ends these. */
  private static final Lifetime FIRST = new Lifetime(100_000);

  private static final Lifetime RENEWED = new Lifetime(1_000_000);

  private enum Kind {
    DELETE,
    REMOVE,
    RENEWAL
  }

  private final World world;
  private final RandomSource random;
  private final Map<Key, SyncedCopies> copies = new HashMap<>();
  private final Map<Key, Long> lossyUntilMillis = new HashMap<>();
  private long endMillis;

  public RepeatingClients(World world) {
    this.world = world;
    this.random = world.random.split();
  }

  @Override
  public Map<Scope, Map<String, Object>> buckets() {
    Map<String, Object> ofSets = BucketProperties.ownOf(DataType.SET);
    ofSets.put(BucketProperties.DURABILITY, "sync");
    return Map.of(
        Scope.of(CARTS),
        Map.of("allow_mult", true, BucketProperties.DURABILITY, "sync"),
        Scope.of(SESSIONS),
        Map.of("allow_mult", false, BucketProperties.DURABILITY, "sync"),
        Scope.ofType(SETS.type()),
        ofSets);
  }

  @Override
  public int minMembers() {
    return 2;
  }

  @Override
  public void begin() {
    endMillis = world.now() + WORK_MILLIS;
    for (int i = 0; i < KEYS; i++) {
      Key key = new Key(random.any(List.of(CARTS, SESSIONS, SETS)), Blob.utf8("r" + i));
      copies.put(key, new SyncedCopies(key));
      Attempt.after(world, random.below(BEGIN_MILLIS), attempt -> create(attempt, key));
    }
  }

  private void create(Attempt attempt, Key key) {
    boolean isSet = key.bucket().equals(SETS);
    var added = new TreeSet<>(List.of(TEA, Blob.utf8("jam")));
    Payload payload =
        isSet
            ? OperationFormat.encode(DataType.SET, new Operation.UpdateSet(added, new TreeSet<>()))
            : Value.text("tea");
    var options = WriteOptions.defaults(TIMEOUT).with(identity());
    Kind other = isSet ? Kind.REMOVE : Kind.RENEWAL;
    Kind kind = key.bucket().equals(CARTS) || random.chance(400) ? Kind.DELETE : other;
    attempt.then(
        attempt.write(key, Context.NONE, payload, isSet ? options : options.lasting(FIRST)),
        outcome -> {
          if (outcome instanceof WriteOutcome.Written it)
            world.timeline.after(
                random.between(1, 500), () -> new Repeats(key, kind, it.siblings()).begin());
        });
  }

  private WriteIdentity identity() {
    world.disturbances.onClockRead(world.trueMillis());
    return WriteIdentity.first(HybridTime.ofMillis(world.trueMillis()), random.bits()).repeated();
  }

  /** The attempts of one operation. */
  private final class Repeats {

    private final Key key;
    private final Kind kind;
    private final Siblings created;
    private final WriteIdentity identity = random.chance(500) ? identity() : WriteIdentity.NONE;

    /** Those that can have had the operation's effect. With an identity, only one of them has. */
    private final List<Attempt> attempts = new ArrayList<>();

    Repeats(Key key, Kind kind, Siblings created) {
      this.key = key;
      this.kind = kind;
      this.created = created;
    }

    void begin() {
      if (world.hasFaults()) lossyUntilMillis.put(key, world.now() + random.below(400));
      next(1);
    }

    private void next(int number) {
      if (number > ATTEMPTS || isDone()) return;
      Duration timeout = number == 1 ? Duration.ofMillis(random.between(5, 300)) : TIMEOUT;
      Attempt.after(
          world,
          random.below(50),
          attempt ->
              attempt.then(
                  run(attempt, timeout),
                  effect ->
                      effect.ifPresentOrElse(it -> onDone(attempt, it), () -> next(number + 1))));
    }

    /** Returns the effect that the response promises; empty if it promises none. */
    private CompletionStage<Optional<Predicate<Siblings>>> run(Attempt attempt, Duration timeout) {
      if (identity.equals(WriteIdentity.NONE)) attempts.clear();
      attempts.add(attempt);
      ReadOptions reading = ReadOptions.defaults(timeout);
      WriteOptions writing = WriteOptions.defaults(timeout).with(identity);
      var remove = new Operation.UpdateSet(new TreeSet<>(), new TreeSet<>(List.of(TEA)));
      return switch (kind) {
        case DELETE ->
            attempt.delete(key, reading, writing).thenApply(it -> ifDone(it, Siblings::isDeleted));
        case REMOVE ->
            attempt
                .update(key, reading, remove, writing)
                .thenApply(it -> ifDone(it, RepeatingClients::lacksTea));
        case RENEWAL ->
            attempt
                .renew(key, reading, writing.lasting(RENEWED))
                .thenApply(RepeatingClients::ifRenewed);
      };
    }

    /** An effect must hold against a replica that has missed it. */
    private void onDone(Attempt attempt, Predicate<Siblings> effect) {
      // Guarantees permits a stale read, and an operation concerns only what it has read.
      boolean hasMissedAdd = kind == Kind.REMOVE && attempts.stream().anyMatch(this::hasMissedAdd);
      if (attempt.read().isEmpty() || hasMissedAdd) return;
      Reconciliation rule =
          key.bucket().equals(SESSIONS)
              ? Reconciliation.LAST_WRITE_WINS
              : Reconciliation.KEEP_SIBLINGS;
      world.count(RepeatEvent.CHECKED_OPERATIONS, 1);
      if (effect.test(attempt.read())) world.count(RepeatEvent.EFFECTS_FOUND_BY_READS, 1);
      copies
          .get(key)
          .checkDone(
              "the " + kind.name().toLowerCase(Locale.ROOT),
              copy -> effect.test(rule.merge(created, copy)));
    }

    private boolean hasMissedAdd(Attempt attempt) {
      return attempt.hasRead() && !attempt.read().seen().covers(created.seen());
    }
  }

  private static Optional<Predicate<Siblings>> ifDone(
      WriteOutcome outcome, Predicate<Siblings> effect) {
    return outcome instanceof WriteOutcome.Refused ? Optional.empty() : Optional.of(effect);
  }

  private static Optional<Predicate<Siblings>> ifRenewed(ReadOutcome outcome) {
    return outcome instanceof ReadOutcome.Found told && !told.siblings().isDeleted()
        ? Optional.of(it -> expiryOf(it) >= expiryOf(told.siblings()))
        : Optional.empty();
  }

  private static long expiryOf(Siblings siblings) {
    return siblings.firstExpiryMillis().orElse(0);
  }

  private static boolean lacksTea(Siblings set) {
    var elements = (DataValue.Elements) DataValue.of(DataType.SET, set.state());
    return !elements.values().contains(TEA);
  }

  @Override
  public void send(NodeProcess from, NodeId to, VnodeProtocol.Command command, Runnable network) {
    boolean isLost =
        !to.equals(from.id())
            && (command instanceof VnodeProtocol.Merge merge && isLossy(merge.key())
                || command instanceof VoteProtocol.Accept accept && isLossy(accept.key()));
    if (!isLost) network.run();
  }

  private boolean isLossy(Key key) {
    return world.now() < lossyUntilMillis.getOrDefault(key, 0L);
  }

  @Override
  public void onStored(Machine at, StoredCopy copy, Durability durability) {
    if (durability == Durability.SYNC && copies.containsKey(copy.key()))
      copies.get(copy.key()).add(at.id, copy.record().siblings());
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
    return KEYS + " keys with repeated writes";
  }
}
