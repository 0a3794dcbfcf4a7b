package io.gramme.simulation.vnodes;

import static io.gramme.simulation.vnodes.Scenario.PARTITION;

import io.gramme.core.model.Key;
import io.gramme.core.ring.Ring;
import io.gramme.repair.enrolment.EnrolmentRound;
import io.gramme.simulation.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs and judges histories. In each, the replicas enrol, and clients work under faults. After the
 * last fault, the ring must settle, all replicas must vote, and each key must accept an update. Not
 * thread-safe.
 */
final class ConsensusSimulation {

  private static final List<String> CLIENTS = List.of("ann", "bob", "cat", "dan");

  /** The time without faults in which the ring must recover. */
  private static final long RECOVERY_MILLIS = 120_000;

  /** The time in which a recovered ring must accept an update; old requests may still disturb. */
  private static final long UPDATE_MILLIS = 30_000;

  private final ContextLender lender = new ContextLender();

  Verdict run(long seed, PlantedFault fault, boolean isTraced) {
    RandomSource random = new RandomSource(seed);
    Scenario scenario = new Scenario(seed, random);
    return lender.lend(context -> judge(new World(random, scenario, fault, isTraced, context)));
  }

  private static Verdict judge(World world) {
    List<List<Operation>> histories = new ArrayList<>();
    Optional<String> violation = ViolationException.of(() -> play(world, histories));
    long clocks = world.scenario.clockDifferenceMillis();
    Optional<String> ofClients =
        histories.stream()
            .flatMap(it -> Linearizability.violation(it, clocks).stream())
            .findFirst();
    if (ofClients.isPresent()) violation = ofClients;
    return new Verdict(violation.or(world::ambiguousBallot), world.counts, world.trace());
  }

  private static void play(World world, List<List<Operation>> histories) {
    Scenario scenario = world.scenario;
    world.note(scenario::toString);
    for (int i = 0; i < scenario.keys; i++) histories.add(new ArrayList<>());
    List<Client> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS.size(); i++) {
      int number = i % scenario.keys;
      Key key = scenario.key(number);
      clients.add(new Client(world, CLIENTS.get(i), key, histories.get(number)));
      if (i == number) world.readers.add(new Client(world, "eve", key, histories.get(number)));
    }
    new Operator(world).createRing();
    boolean beginsAtOnce = scenario.theme == Scenario.Theme.ANYTHING && world.random.chance(200);
    if (!beginsAtOnce) world.runFor(EnrolmentRound.WAIT.toMillis() + 800);
    Nemesis nemesis = new Nemesis(world);
    nemesis.begin();
    clients.forEach(Client::work);
    world.runFor(scenario.durationMillis / 2);
    if (scenario.theme == Scenario.Theme.REAPING) leaveToReaper(world, clients);
    world.runFor(scenario.durationMillis / 2);
    nemesis.end();
    world.await(RECOVERY_MILLIS, "the ring does not recover", () -> hasRecovered(world));
    List<Client> waiting = new ArrayList<>(clients.subList(0, scenario.keys));
    for (Client client : List.copyOf(waiting)) client.update(() -> waiting.remove(client));
    world.await(UPDATE_MILLIS, "no update succeeds without faults", waiting::isEmpty);
  }

  /** The clients return at about the time at which the tombstones are reaped. */
  private static void leaveToReaper(World world, List<Client> clients) {
    long millis = Reaper.delayMillis(world.scenario) + world.random.between(3_000, 12_000);
    world.quietUntilMillis = world.now() + millis;
    clients.subList(0, world.scenario.keys).forEach(client -> client.delete(4));
    world.runFor(millis);
  }

  private static boolean hasRecovered(World world) {
    Ring ring = world.latestRing();
    return ring.isSettled()
        && ring.replicaNodes(PARTITION, world.scenario.replicas).stream()
            .map(world::machine)
            .allMatch(it -> it.votes() && it.mayVote() && it.ring().equals(ring));
  }
}
