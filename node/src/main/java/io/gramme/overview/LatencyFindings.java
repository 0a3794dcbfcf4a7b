package io.gramme.overview;

import io.gramme.model.PrintableText;
import io.gramme.overview.Problem.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Finds the members whose p99 latency is far above their target, in several steps of their history.
 * One pause is therefore no problem.
 */
record LatencyFindings(ClusterState cluster) {

  /** With the default target, this is the limit of the alert {@code GrammeSlow}. */
  private static final int FACTOR = 6;

  /** The default target, for the report of an earlier version. */
  private static final long DEFAULT_TARGET_MICROS = 50_000;

  private static final int STEPS_OF_MINUTE = 12;
  private static final int MIN_SLOW_STEPS = 3;

  /** The number of steps after the last slow one at which the problem ends. */
  private static final int QUIET_STEPS = 3;

  private static final double MICROS_PER_MILLI = 1e3;

  /** At most one problem, with the cause at the slowest member. */
  List<Problem> problems() {
    List<MemberState> slow = cluster.members().stream().filter(LatencyFindings::isSlow).toList();
    return slow.stream()
        .max(Comparator.comparingDouble(LatencyFindings::currentMicros))
        .map(slowest -> problem(slow.stream().map(MemberState::id).toList(), slowest))
        .stream()
        .toList();
  }

  private static boolean isSlow(MemberState member) {
    long limit = FACTOR * targetMicros(member);
    return currentMicros(member) > limit
        && IntStream.range(0, STEPS_OF_MINUTE).filter(age -> micros(member, age) > limit).count()
            >= MIN_SLOW_STEPS;
  }

  private static long targetMicros(MemberState member) {
    long target = member.report().part("latency").number("target_micros");
    return target > 0 ? target : DEFAULT_TARGET_MICROS;
  }

  private static double currentMicros(MemberState member) {
    return IntStream.range(0, QUIET_STEPS).mapToDouble(age -> micros(member, age)).max().orElse(0);
  }

  /** The higher p99 latency of reads and writes, some steps ago. */
  private static double micros(MemberState member, int age) {
    double highest = 0;
    for (String name : List.of("read_p99_micros", "write_p99_micros")) {
      List<Double> steps = member.report().part("history").decimals(name);
      if (age < steps.size()) highest = Math.max(highest, steps.get(steps.size() - 1 - age));
    }
    return highest;
  }

  private Problem problem(List<String> ids, MemberState slowest) {
    return new Problem(
        Severity.WARNING,
        "requests_slow",
        ids,
        0,
        "Requests are slow at " + Names.first(ids) + ".",
        String.format(
            Locale.ROOT,
            "The p99 latency of %s reaches %,.0f ms; the target is %,.0f ms.",
            slowest.id(),
            currentMicros(slowest) / MICROS_PER_MILLI,
            targetMicros(slowest) / MICROS_PER_MILLI),
        advice(slowest) + "Show the slow requests:",
        cluster.commandLine().commandAt(slowest, "slow"));
  }

  private static String advice(MemberState member) {
    Report latency = member.report().part("latency");
    String peer = PrintableText.of(latency.text("peer"));
    return switch (latency.text("wait")) {
      case "disk" -> "They wait for its disk: check the disk, or add a member. ";
      case "peer" -> "They wait for " + peer + ": check that member and the network. ";
      case "collector" -> "They wait for garbage collection: give the node more memory. ";
      case "scheduler" -> "They wait for a processor: stop other programs, or add cores. ";
      case "mailbox" -> "They wait behind other requests: slow down the clients, or add a member. ";
      default -> "";
    };
  }
}
