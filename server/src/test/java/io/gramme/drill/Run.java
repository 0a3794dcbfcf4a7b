package io.gramme.drill;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Throwables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The steps of one plan in a new world, each with its audit. Used once. */
final class Run {

  /** Follows the creation of the first ring, so that each restore has a backup. */
  static final Step FIRST_BACKUP = new Step(Kind.BACKUP, "all", "a", 0);

  /** Most rings have no consistent type. */
  private static final int SEEDS_PER_CONSISTENT_TYPE = 3;

  private final long seed;
  private final World world;
  private final List<Step> done = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();

  /**
   * The seed selects the buckets of the world, and the content and properties of its first ring.
   */
  Run(long seed, Path folder, List<Host.Ports> ports) {
    this.seed = seed;
    List<Bucket> buckets = new ArrayList<>(List.of(Bucket.values()));
    if (seed % SEEDS_PER_CONSISTENT_TYPE != 0) buckets.remove(Bucket.NAMES);
    world = new World(folder, ports, buckets);
  }

  /**
   * Performs the plan until it ends, or a fault leaves a ring in an unknown state.
   *
   * @param passed receives each pair of steps that has passed its audit
   */
  void perform(Plan plan, Consumer<Coverage.Pair> passed) {
    try (world) {
      world.transcript.begin("create a ring, fill it, and back it up");
      world.audit(RingSteps.createFilled(world, world.site("a"), Dice.of(seed)));
      perform(FIRST_BACKUP);
      for (var step = plan.next(world, done); step.isPresent(); step = plan.next(world, done)) {
        done.add(step.get());
        world.transcript.begin(step.get().toString());
        perform(step.get());
        noteFaults();
        if (faults.isEmpty()) lastPairs().forEach(passed);
      }
      world.transcript.begin("stop all nodes");
    } catch (Fault fault) {
      world.transcript.report("%s", fault.getMessage());
    } catch (RuntimeException | AssertionError e) {
      world.transcript.report("%s", Throwables.getStackTraceAsString(e));
    }
    noteFaults();
  }

  private void perform(Step step) {
    Ring ring =
        world
            .site(step.site())
            .ring
            .filter(step.kind()::isPossibleAt)
            .orElseThrow(() -> new Fault("%s is not possible here", step));
    List<Ring> before = world.rings();
    step.kind().action.accept(new Scene(world, ring, step.variant(), Dice.of(step.number())));
    for (Ring each : world.rings()) {
      boolean isTouched = each == ring || !before.contains(each) || step.kind() == Kind.MIRROR;
      if (isTouched) world.audit(each);
      else new Audit(world, each).runBrief();
    }
    world.backups.audit();
  }

  /** The last step forms a pair with the one before it, and also across a reaping. */
  private List<Coverage.Pair> lastPairs() {
    List<Coverage.Pair> pairs = new ArrayList<>();
    Step second = done.get(done.size() - 1);
    for (int i = done.size() - 2; i >= Math.max(0, done.size() - 3); i--) {
      Step first = done.get(i);
      if (!first.site().equals(second.site())) break;
      pairs.add(new Coverage.Pair(first.kind(), second.kind()));
      if (first.kind() != Kind.REAP) break;
    }
    return pairs;
  }

  private void noteFaults() {
    world.transcript.faults().stream()
        .skip(faults.size())
        .forEach(it -> faults.add("%s%n  scripts/drill --replay '%s'".formatted(it, replay())));
  }

  private String replay() {
    return seed + done.stream().map(step -> " " + step).collect(joining());
  }

  int steps() {
    return done.size();
  }

  /** Each fault, with the command that repeats the steps up to it. */
  List<String> faults() {
    return faults;
  }

  /** The steps as commands. */
  String transcript() {
    return world.transcript.toString();
  }
}
