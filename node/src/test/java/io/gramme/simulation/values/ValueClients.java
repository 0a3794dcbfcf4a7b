package io.gramme.simulation.values;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.simulation.Clients;
import io.gramme.simulation.Event;
import io.gramme.simulation.Fault;
import io.gramme.simulation.Machine;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import io.gramme.simulation.values.Item.BucketSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Clients that read, query and write values, sets and maps, with contexts, tokens and repeats. The
 * {@link Oracle} checks I1 to I10 on their keys.
 */
public final class ValueClients implements Clients {

  private static final long CHECK_EVERY_MILLIS = 1_000;

  /** More than the interval at which a node looks for records that it no longer replicates. */
  private static final long MAX_REPAIR_MILLIS = 1_000_000;

  private final World world;
  private final ValueScenario scenario;
  private final Cluster cluster;
  private final Workload workload;
  private final List<Client> clients = new ArrayList<>();

  public ValueClients(World world) {
    this(world, ValueScenario.of(world.scenario, 200));
  }

  public ValueClients(World world, ValueScenario scenario) {
    this.world = world;
    this.scenario = scenario;
    this.cluster = new Cluster(world, scenario);
    this.workload = new Workload(scenario, world.timeline);
    world.observe(new Recorder(cluster));
    boolean isOfTimes =
        world.has(PlantedFault.NONE) || world.has(PlantedFault.REPLICAS_HIDE_LATER_TIMES);
    if (isOfTimes && world.scenario.maxClockErrorMillis > 0)
      world.observe(new LaggingPrimary(cluster));
    if (!world.has(PlantedFault.NONE)) world.observe(new FaultyReplicas(cluster));
  }

  @Override
  public Map<Scope, Map<String, Object>> buckets() {
    Map<Scope, Map<String, Object>> buckets = new HashMap<>();
    for (Item item : scenario.items()) {
      BucketSettings it = item.settings();
      buckets.put(
          Scope.of(item.key().bucket()),
          Map.of(
              "n_val",
              it.replicas(),
              "allow_mult",
              it.keepsSiblings(),
              BucketProperties.DURABILITY,
              it.durability().name().toLowerCase(Locale.ROOT),
              BucketProperties.STRICT_QUORUM,
              it.isStrict() || world.has(PlantedFault.NO_FALLBACKS)));
    }
    return buckets;
  }

  @Override
  public int minMembers() {
    if (!world.scenario.shrinksBelowN) return scenario.maxReplicas();
    // The plan objects to fewer members than a quorum needs.
    return scenario.items().stream()
        .map(Item::settings)
        .mapToInt(it -> Math.max(it.read(), it.write()))
        .max()
        .orElseThrow();
  }

  @Override
  public void begin() {
    for (Item item : scenario.items())
      cluster.note(item, item, "in", world.members.latestRing().targetList(item.partition()));
    for (int i = 0; i < scenario.clients(); i++) clients.add(new Client(i, cluster, workload));
    clients.forEach(Client::next);
    keepChecking();
  }

  private void keepChecking() {
    cluster.oracle.checkHeld();
    world.timeline.after(CHECK_EVERY_MILLIS, this::keepChecking);
  }

  @Override
  public boolean isDone() {
    return workload.isDone();
  }

  /** Changes {@code n_val}, sometimes twice in a row. */
  @Override
  public void inject(Fault fault, Machine machine) {
    if (fault != Fault.CHANGE_N_VAL || !scenario.changesReplicas() || !world.hasFaults()) return;
    RandomSource random = world.random;
    Item item = random.any(scenario.items());
    int replicas =
        random.chance(400) ? item.settings().replicas() : random.between(1, scenario.maxReplicas());
    world.count(Event.CHANGES_OF_N_VAL, machine.id);
    cluster.onChangeOfReplicas(item);
    world.operator.set(machine, item.key().bucket(), "n_val", replicas);
    if (random.chance(500))
      world.timeline.after(
          random.between(50, 2_000), () -> inject(fault, world.members.anyParticipant()));
  }

  @Override
  public void check() {
    world.await(
        MAX_REPAIR_MILLIS,
        "the clients do not finish",
        () -> clients.stream().allMatch(Client::hasEnded));
    world.runUntil(MAX_REPAIR_MILLIS, cluster.oracle::isConverged);
    cluster.oracle.checkEnd();
    if (scenario.hasRecords())
      world.await(
          MAX_REPAIR_MILLIS,
          "I9: a declared index is never built",
          cluster.availability::hasBuiltDeclarations);
    cluster.declarer.check();
    if (scenario.hasTokens()) readWithAllTokens();
  }

  /** On the healed ring, every token passes once it is old, also that of a lost write. */
  private void readWithAllTokens() {
    world.await(
        MAX_REPAIR_MILLIS,
        "I10: the ring does not heal",
        () -> tokens().allMatch(TokenPromise::mustPassAtTheEnd));
    tokens().forEach(TokenPromise::readAtTheEnd);
    if (!world.runUntil(Client.SILENCE_MILLIS, () -> tokens().allMatch(TokenPromise::hasEnded)))
      throw new ViolationException("I10: a read fails on the healed ring");
  }

  private Stream<TokenPromise> tokens() {
    return clients.stream().flatMap(client -> client.tokens().stream());
  }

  @Override
  public String toString() {
    return scenario.toString();
  }
}
