package io.gramme.simulation.consensus;

import static io.gramme.transfer.SimulatedHost.PARTITION;

import io.gramme.antientropy.EnrolmentRound;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;
import io.gramme.model.Key;
import io.gramme.ring.Ring;
import io.gramme.vnode.TreeProtocol.GetRoots;
import io.gramme.vnode.VnodeProtocol.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs and judges histories. In each, the replicas enrol, and clients work under faults. After the
 * last fault, the ring must settle, all replicas must vote, and each key must accept an update. Not
 * thread-safe.
 */
final class ConsensusSimulation {

  /**
   * The result of a history.
   *
   * @param counts by the ordinal of the {@link Event}
   * @param trace empty unless it was requested
   */
  record Verdict(Optional<String> violation, long[] counts, String trace) {}

  private static final List<String> CLIENTS = List.of("ann", "bob", "cat", "dan");
  private static final Bucket BUCKET = new Bucket("consistent", Blob.utf8("b"));

  /** The time without faults in which the ring must recover. */
  private static final long RECOVERY_MILLIS = 120_000;

  /** The time in which a recovered ring must accept an update; old requests may still disturb. */
  private static final long UPDATE_MILLIS = 30_000;

  /** A vnode needs an actor's context. One actor lends its own for a whole history. */
  private final BehaviorTestKit<Command> lender;

  private Consumer<ActorContext<Command>> task = context -> {};

  ConsensusSimulation() {
    lender =
        BehaviorTestKit.create(
            Behaviors.receive(
                (context, any) -> {
                  task.accept(context);
                  return Behaviors.same();
                }));
  }

  Verdict run(long seed, PlantedFault fault, boolean isTraced) {
    List<Verdict> verdict = new ArrayList<>();
    task = context -> verdict.add(judge(new World(seed, fault, isTraced, context)));
    lender.run(new GetRoots(0, PARTITION, 0, new ReplyTo(reply -> {})));
    lender.clearLog();
    return verdict.get(0);
  }

  private static Verdict judge(World world) {
    List<List<Operation>> histories = new ArrayList<>();
    Optional<String> violation = Optional.empty();
    try {
      play(world, histories);
    } catch (ViolationException e) {
      violation = Optional.of(e.getMessage());
    } catch (RuntimeException e) {
      violation = Optional.of(e + " at " + List.of(e.getStackTrace()));
    }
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
      Key key = new Key(BUCKET, Blob.utf8("k" + number));
      clients.add(new Client(world, CLIENTS.get(i), key, histories.get(number)));
      if (i == number) world.readers.add(new Client(world, "eve", key, histories.get(number)));
    }
    new Operator(world).createRing();
    boolean beginsAtOnce = scenario.theme == Scenario.Theme.ANYTHING && world.random.chance(200);
    if (!beginsAtOnce) runFor(world, EnrolmentRound.WAIT.toMillis() + 800);
    Nemesis nemesis = new Nemesis(world);
    nemesis.begin();
    clients.forEach(Client::work);
    runFor(world, scenario.durationMillis / 2);
    if (scenario.theme == Scenario.Theme.REAPING) leaveToReaper(world, clients);
    runFor(world, scenario.durationMillis / 2);
    nemesis.end();
    await(world, RECOVERY_MILLIS, "the ring does not recover", () -> hasRecovered(world));
    List<Client> waiting = new ArrayList<>(clients.subList(0, scenario.keys));
    for (Client client : List.copyOf(waiting)) client.update(() -> waiting.remove(client));
    await(world, UPDATE_MILLIS, "no update succeeds without faults", waiting::isEmpty);
  }

  /** The clients return at about the time at which the tombstones are reaped. */
  private static void leaveToReaper(World world, List<Client> clients) {
    long millis = Reaper.delayMillis(world.scenario) + world.random.between(3_000, 12_000);
    world.quietUntilMillis = world.now() + millis;
    clients.subList(0, world.scenario.keys).forEach(client -> client.delete(4));
    runFor(world, millis);
  }

  private static boolean hasRecovered(World world) {
    Ring ring = world.latestRing();
    return ring.isSettled()
        && ring.replicaNodes(PARTITION, world.scenario.replicas).stream()
            .map(world::machine)
            .allMatch(it -> it.votes() && it.mayVote() && it.ring().equals(ring));
  }

  private static void await(World world, long millis, String otherwise, BooleanSupplier condition) {
    long end = world.now() + millis;
    while (!condition.getAsBoolean()) {
      if (world.now() > end) throw new ViolationException(otherwise + " within " + millis + " ms");
      runFor(world, 250);
    }
  }

  private static void runFor(World world, long millis) {
    world.timeline.runUntil(world.now() + millis);
  }
}
