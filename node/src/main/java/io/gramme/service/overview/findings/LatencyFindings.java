package io.gramme.service.overview.findings;

import io.gramme.core.model.PrintableText;
import io.gramme.documents.overview.LatencyTarget;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds the members whose p99 latency is far above their target, in several steps of their history.
 * One pause is therefore no problem.
 */
record LatencyFindings(ClusterState cluster) {

  /** With the default target, this is the limit of the alert {@code GrammeSlow}. */
  private static final int FACTOR = 6;

  private static final int STEPS_OF_MINUTE = 12;
  private static final int MIN_SLOW_STEPS = 3;

  /** The number of steps after the last slow one at which the problem ends. */
  private static final int QUIET_STEPS = 3;

  private static final double MICROS_PER_MILLI = 1e3;

  /** At most one problem, with the cause at the slowest member. */
  List<Problem> problems() {
    List<MemberState> slow = cluster.members().stream().filter(LatencyFindings::isSlow).toList();
    return slow.stream()
        .max(Comparator.comparingLong(LatencyFindings::currentMicros))
        .map(slowest -> problem(slow.stream().map(MemberState::id).toList(), slowest))
        .stream()
        .toList();
  }

  private static boolean isSlow(MemberState member) {
    long limit = FACTOR * member.report().latency().targetMicros();
    return currentMicros(member) > limit
        && latestMicros(member, STEPS_OF_MINUTE).filter(micros -> micros > limit).count()
            >= MIN_SLOW_STEPS;
  }

  private static long currentMicros(MemberState member) {
    return latestMicros(member, QUIET_STEPS).max().orElse(0);
  }

  private static LongStream latestMicros(MemberState member, int steps) {
    return IntStream.range(0, steps).mapToLong(member.report().history()::p99Micros);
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
            slowest.report().latency().targetMicros() / MICROS_PER_MILLI),
        advice(slowest.report().latency()) + "Show the slow requests:",
        cluster.commandLine().commandAt(slowest, "slow"));
  }

  private static String advice(LatencyTarget latency) {
    String peer = PrintableText.of(latency.peer());
    return switch (latency.longestWait()) {
      case "disk" -> "They wait for its disk: check the disk, or add a member. ";
      case "peer" -> "They wait for " + peer + ": check that member and the network. ";
      case "collector" -> "They wait for garbage collection: give the node more memory. ";
      case "scheduler" -> "They wait for a processor: stop other programs, or add cores. ";
      case "mailbox" -> "They wait behind other requests: slow down the clients, or add a member. ";
      default -> "";
    };
  }
}
