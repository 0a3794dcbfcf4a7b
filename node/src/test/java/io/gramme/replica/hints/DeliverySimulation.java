package io.gramme.replica.hints;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.HintSettings;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.replica.hints.DeliveryRound.Finished;
import io.gramme.replica.hints.DeliveryWindow.Bounds;
import io.gramme.replica.hints.HintRules.ClusterView;
import io.gramme.replica.hints.HintRules.Decision;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.storage.records.HintStore.Hint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The hints of one target, the replicas that store them, and a network that loses, repeats and
 * reorders messages. It runs on one thread from one seed, and checks the invariants at every step.
 */
final class DeliverySimulation implements DeliveryEffect.Shell {

  static final NodeId TARGET = new NodeId("bob");

  private static final long MAX_AGE = 1_000;
  private static final long TIMEOUT = 200;
  private static final Bounds BOUNDS = new Bounds(4, 1_000, TIMEOUT);
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private static final HintSettings SETTINGS =
      new HintSettings(
          1 << 20,
          Duration.ofMillis(MAX_AGE),
          Duration.ofMillis(100),
          BOUNDS.window(),
          BOUNDS.windowBytes(),
          Duration.ofMillis(TIMEOUT));
  private static final HintRules RULES = new HintRules(SETTINGS, new RecordRules(20, 100, 10_000));
  static final Ring RING =
      Ring.of(
          RingVersion.first(
              List.of("ann", "bob", "cat", "dan").stream()
                  .map(name -> Member.of(new NodeId(name)))
                  .toList(),
              16,
              3));

  /** Three partitions with the target as a primary, and one without. */
  private static final List<Integer> PARTITIONS =
      Stream.concat(partitions(true).limit(3), partitions(false).limit(1)).sorted().toList();

  private static final Comparator<HintPosition> ORDER =
      Comparator.comparing(HintPosition::partition)
          .thenComparing(position -> position.key().path());
  private static final Reason[] REASONS = {Reason.OVERLOADED, Reason.RECORD_DAMAGED};

  private final Random random;
  private final NavigableMap<HintPosition, Hint> hints = new TreeMap<>(ORDER);
  private final Map<HintPosition, Siblings> written = new HashMap<>();
  private final Map<NodeId, Map<HintPosition, Siblings>> replicas = new HashMap<>();
  private final Map<Long, AddressedHint> inFlight = new TreeMap<>();
  private final Map<Long, Long> deadlines = new HashMap<>();
  private final Set<Integer> pendingRepairs = new HashSet<>();
  private final List<Runnable> network = new ArrayList<>();
  private DeliveryRound round =
      new Finished(
          new DeliveryRound.StopReason(DeliveryRound.Ending.COMPLETE, ""),
          new DeliveryWindow.Progress(0, 0, 0));
  private Set<NodeId> reachable = Set.of(new NodeId("ann"));
  private boolean isFaultless;
  private long now;
  private long lastWriterId;

  private static Stream<Integer> partitions(boolean isPrimary) {
    return IntStream.range(0, RING.partitions())
        .boxed()
        .filter(partition -> RING.isPrimary(TARGET, partition, POLICY.replicas()) == isPrimary);
  }

  DeliverySimulation(long seed) {
    random = new Random(seed);
  }

  /** One random event. */
  void disturb() {
    switch (random.nextInt(8)) {
      case 0, 1 -> storeHint();
      case 2 -> reachable(someNodes());
      case 3 -> advanceClock(random.nextInt(2 * (int) TIMEOUT));
      case 4 -> {
        if (!network.isEmpty()) network.remove(random.nextInt(network.size()));
      }
      case 5 -> {
        if (!network.isEmpty()) network.get(random.nextInt(network.size())).run();
      }
      default -> deliver();
    }
    beginIfIdle();
  }

  /** Ends all faults, and requires that all hints are delivered. */
  void finish() {
    isFaultless = true;
    reachable(new HashSet<>(RING.preferenceList(0)));
    for (int i = 0; i < 20_000 && !hints.isEmpty(); i++) {
      beginIfIdle();
      if (network.isEmpty()) advanceClock(TIMEOUT);
      else deliver();
    }
    assertThat(hints).as("undelivered hints").isEmpty();
  }

  /** Every write is on a replica. If the target lacks it, a repair is recorded. */
  void checkNoWriteIsLost() {
    written.forEach((position, siblings) -> {
      boolean isPrimary = RING.isPrimary(TARGET, position.partition(), POLICY.replicas());
      Siblings all =
          replicas.values().stream()
              .map(each -> each.getOrDefault(position, Siblings.NONE))
              .reduce(Siblings.NONE, Siblings::merge);
      assertThat(has(all, siblings)).as("some replica stores %s", position).isTrue();
      assertThat(
              !isPrimary
                  || has(at(TARGET, position), siblings)
                  || pendingRepairs.contains(position.partition()))
          .as("the target stores %s, or a repair is pending", position)
          .isTrue();
    });
  }

  private void storeHint() {
    int partition = PARTITIONS.get(random.nextInt(PARTITIONS.size()));
    HintPosition position =
        new HintPosition(partition, Key.of("carts", "cart" + random.nextInt(5)));
    Siblings siblings =
        Siblings.of(
            new Version(
                new Dot(++lastWriterId, 1),
                new HybridTime(lastWriterId),
                VersionVector.EMPTY,
                Value.text("milk".repeat(random.nextInt(50)))));
    Hint before = hints.getOrDefault(position, HintRules.empty(now));
    Decision decision = RULES.merge(before, siblings, POLICY, now);
    hints.put(position, ((Decision.Store) decision).hint());
    written.merge(position, siblings, Siblings::merge);
  }

  private Set<NodeId> someNodes() {
    Set<NodeId> subset = new HashSet<>(RING.preferenceList(0));
    subset.removeIf(node -> random.nextBoolean());
    return subset;
  }

  private void reachable(Set<NodeId> nodes) {
    reachable = nodes;
    inFlight.values().removeIf(hint -> !nodes.contains(hint.to().node()));
    apply(round.onReachable(nodes));
  }

  private void advanceClock(long millis) {
    now += millis;
    inFlight.keySet().removeIf(request -> now >= deadlines.get(request));
    apply(round.onTime(now));
  }

  private void deliver() {
    if (!network.isEmpty()) network.remove(random.nextInt(network.size())).run();
  }

  private void beginIfIdle() {
    if (round instanceof Finished finished)
      apply(DeliveryRound.begin(BOUNDS, finished.progress().lastRequest(), now));
  }

  private void apply(Step<DeliveryRound, DeliveryEffect> step) {
    round = step.next();
    step.effects().forEach(effect -> effect.performOn(this));
  }

  private Siblings at(NodeId node, HintPosition position) {
    return replicas.getOrDefault(node, Map.of()).getOrDefault(position, Siblings.NONE);
  }

  private static boolean has(Siblings all, Siblings subset) {
    return all.merge(subset).hasSameVersionsAs(all);
  }

  @Override
  public void askSlice() {
    network.add(() -> apply(round.onGranted()));
  }

  @Override
  public void read(HintCursor from, int maxHints, long bytes) {
    if (!isFaultless && random.nextInt(10) == 0) {
      apply(round.onUnreadable("the disk"));
      return;
    }
    ClusterView view = new ClusterView(RING.owner(0), RING, reachable);
    HintPageReader reader =
        new HintPageReader(
            from,
            maxHints,
            bytes,
            (position, hint) -> RULES.recipient(TARGET, position, hint, view, now));
    var following =
        from instanceof HintCursor.After after ? hints.tailMap(after.position(), false) : hints;
    for (Map.Entry<HintPosition, Hint> each : following.entrySet()) {
      HintPosition position = each.getKey();
      if (!reader.visit(position.partition(), position.key(), each.getValue(), 1)) break;
    }
    apply(round.onPage(reader.page(), now));
  }

  @Override
  public void send(long request, AddressedHint hint) {
    assertThat(inFlight).doesNotContainKey(request);
    long before = inFlight.values().stream().mapToLong(AddressedHint::bytes).sum();
    assertThat(before).as("bytes before one more").isLessThan(BOUNDS.windowBytes());
    inFlight.put(request, hint);
    deadlines.put(request, now + TIMEOUT);
    assertThat(inFlight.size()).as("the window").isLessThanOrEqualTo(BOUNDS.window());
    network.add(() -> merge(request, hint));
  }

  /** A replica stores or rejects a hint, and responds. */
  private void merge(long request, AddressedHint hint) {
    NodeId to = hint.to().node();
    if (!isFaultless && random.nextInt(4) == 0) {
      Reason reason = REASONS[random.nextInt(REASONS.length)];
      network.add(() -> refused(request, reason));
      return;
    }
    replicas
        .computeIfAbsent(to, any -> new HashMap<>())
        .merge(hint.position(), hint.hint().record().siblings(), Siblings::merge);
    network.add(() -> apply(round.onStored(request)));
  }

  private void refused(long request, Reason reason) {
    boolean isInFlight =
        round instanceof DeliveryRound.Delivering now && now.window().unstored(request).isPresent();
    if (isInFlight) inFlight.remove(request);
    apply(round.onRefused(request, reason));
  }

  @Override
  public void requireRepair(long request, int partition) {
    network.add(() -> {
      boolean isWritten = isFaultless || random.nextInt(4) > 0;
      if (isWritten) pendingRepairs.add(partition);
      else inFlight.remove(request);
      apply(round.onRepairRecorded(request, isWritten));
    });
  }

  @Override
  public void check(long request, AddressedHint hint) {
    Hint stored = hints.getOrDefault(hint.position(), HintRules.empty(now));
    inFlight.remove(request);
    apply(round.onChecked(request, HintRules.isUnchanged(hint.hint(), stored)));
  }

  @Override
  public void remove(AddressedHint hint) {
    HintPosition position = hint.position();
    NodeId to = hint.to().node();
    assertThat(RING.isPrimary(to, position.partition(), POLICY.replicas())).isTrue();
    assertThat(has(at(to, position), hints.get(position).record().siblings()))
        .as("%s stores the removed hint", to)
        .isTrue();
    boolean missesWrite = RING.isPrimary(TARGET, position.partition(), 3) && !to.equals(TARGET);
    if (missesWrite) {
      assertThat(pendingRepairs)
          .as("repair recorded before the removal")
          .contains(position.partition());
      assertThat(now - hints.get(position).sinceMillis()).isGreaterThan(MAX_AGE);
    }
    hints.remove(position);
  }
}
