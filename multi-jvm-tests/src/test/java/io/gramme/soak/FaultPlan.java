package io.gramme.soak;

import static io.gramme.soak.history.FaultKind.FAILED_SYNC;
import static io.gramme.soak.history.FaultKind.JOIN;
import static io.gramme.soak.history.FaultKind.KILL;
import static io.gramme.soak.history.FaultKind.LEAVE;
import static io.gramme.soak.history.FaultKind.LONG_PAUSE;
import static io.gramme.soak.history.FaultKind.LOST_DISK;
import static io.gramme.soak.history.FaultKind.PARTITION;
import static io.gramme.soak.history.FaultKind.POWER_LOSS;
import static io.gramme.soak.history.FaultKind.REPLACEMENT;
import static io.gramme.soak.history.FaultKind.SHORT_PAUSE;

import io.gramme.soak.history.FaultKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The faults of a seed, in rounds. A round begins on a healed ring with one lost disk, leave,
 * replacement or join. Every acknowledged write with two replicas therefore survives, and all
 * replicas vote before the next disk is lost. Pauses, a failed sync, a partition, and a kill or a
 * loss of power follow while the ring repairs or moves its partitions.
 */
final class FaultPlan {

  /** The number of rounds that contain every kind of fault. */
  static final int ROUNDS_OF_ALL_KINDS = 4;

  private static final List<FaultKind> IN_EACH_ROUND =
      List.of(SHORT_PAUSE, SHORT_PAUSE, SHORT_PAUSE, LONG_PAUSE, FAILED_SYNC, PARTITION);

  /** The crashes of a round. Restarts take most of its time, so the rounds share these. */
  private enum Crashes {
    KILL_ALONE,
    KILL_AND_POWER_OF_ONE,
    POWER_OF_SEVERAL,
    POWER_OF_ALL
  }

  /**
   * One fault.
   *
   * @param nodes the nodes that it strikes; for a replacement, the member and then its successor
   * @param delayMillis time without a fault before it
   * @param lengthMillis time until the run ends it
   */
  record Step(FaultKind kind, List<Integer> nodes, int delayMillis, int lengthMillis) {}

  /**
   * The faults between two audits.
   *
   * @param running nodes that run during the round, including one that joins, leaves or is replaced
   * @param members members at its end
   */
  record Round(List<Step> steps, List<Integer> running, List<Integer> members) {}

  private final Random random;
  private final SortedSet<Integer> members = new TreeSet<>(allNodes());
  private final Deque<FaultKind> openings = new ArrayDeque<>();
  private final Deque<Crashes> crashes = new ArrayDeque<>();

  FaultPlan(long seed) {
    // Random alone begins with similar numbers for similar seeds.
    random = new Random(new SplittableRandom(seed).nextLong());
  }

  static List<Integer> allNodes() {
    return IntStream.rangeClosed(1, Nodes.COUNT).boxed().toList();
  }

  Round nextRound() {
    SortedSet<Integer> running = new TreeSet<>(members);
    Step opening = step(nextOpening());
    if (opening.kind() == LEAVE) members.removeAll(opening.nodes());
    if (opening.kind() == JOIN) members.addAll(opening.nodes());
    if (opening.kind() == REPLACEMENT) {
      members.remove(opening.nodes().get(0));
      members.add(opening.nodes().get(1));
    }
    running.addAll(members);
    List<Step> steps = new ArrayList<>(List.of(opening));
    List<Step> others = new ArrayList<>(nextCrashes());
    for (FaultKind kind : IN_EACH_ROUND) others.add(step(kind));
    steps.addAll(shuffled(others));
    return new Round(List.copyOf(steps), List.copyOf(running), List.copyOf(members));
  }

  /**
   * The node that has left replaces a member, which joins again. The ring has four or five members.
   */
  private FaultKind nextOpening() {
    if (openings.isEmpty()) {
      List<FaultKind> kinds = new ArrayList<>(List.of(LEAVE, REPLACEMENT, JOIN));
      kinds.add(random.nextInt(ROUNDS_OF_ALL_KINDS), LOST_DISK);
      openings.addAll(kinds);
    }
    return openings.remove();
  }

  private List<Step> nextCrashes() {
    if (crashes.isEmpty()) crashes.addAll(shuffled(List.of(Crashes.values())));
    return switch (crashes.remove()) {
      case KILL_ALONE -> List.of(step(KILL));
      case KILL_AND_POWER_OF_ONE -> List.of(step(KILL), powerLoss(1));
      case POWER_OF_SEVERAL -> List.of(powerLoss(random.nextInt(2, members.size())));
      case POWER_OF_ALL -> List.of(powerLoss(members.size()));
    };
  }

  /** Its length is the time for which the disks stall before it. */
  private Step powerLoss(int nodes) {
    return new Step(POWER_LOSS, some(nodes), random.nextInt(1_000, 2_500), random.nextInt(1_000));
  }

  private Step step(FaultKind kind) {
    int delayMillis = random.nextInt(1_000, 2_500);
    return switch (kind) {
      case SHORT_PAUSE -> new Step(kind, some(1), delayMillis, random.nextInt(350, 1_200));
      case LONG_PAUSE -> new Step(kind, oneOrTwo(), delayMillis, random.nextInt(2_000, 12_000));
      case PARTITION -> new Step(kind, oneOrTwo(), delayMillis, random.nextInt(1_000, 12_000));
      case KILL, LOST_DISK -> new Step(kind, some(1), delayMillis, random.nextInt(3_000));
      case POWER_LOSS, GARBLED_LOG -> throw new IllegalArgumentException(kind + " needs a count");
      case LEAVE, FAILED_SYNC -> new Step(kind, some(1), delayMillis, 0);
      case REPLACEMENT ->
          new Step(kind, List.of(some(1).get(0), outsiders().get(0)), delayMillis, 0);
      case JOIN -> new Step(kind, outsiders(), delayMillis, 0);
    };
  }

  private List<Integer> outsiders() {
    return allNodes().stream().filter(node -> !members.contains(node)).toList();
  }

  private List<Integer> oneOrTwo() {
    return some(random.nextInt(1, 3));
  }

  private List<Integer> some(int count) {
    return shuffled(List.copyOf(members)).stream().limit(count).sorted().toList();
  }

  private <T> List<T> shuffled(List<T> items) {
    List<T> shuffled = new ArrayList<>(items);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }
}
