package io.gramme.multijvm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The results and response times of all requests of a test. Thread-safe. */
final class RequestLog {

  /** The result of a request. */
  enum Outcome {
    SERVED,
    REFUSED,
    /** The connection failed, or the request timed out. */
    UNANSWERED
  }

  /**
   * One request.
   *
   * @param group the name of its client group
   * @param startNanos the start of the request
   * @param durationNanos the time until the response or failure
   * @param outcome the result
   * @param what the error, if there is one
   */
  record Entry(String group, long startNanos, long durationNanos, Outcome outcome, String what) {

    boolean isServed() {
      return outcome == Outcome.SERVED;
    }

    long durationMillis() {
      return TimeUnit.NANOSECONDS.toMillis(durationNanos);
    }
  }

  /** A part of the test. It ends when the next one begins. */
  record Phase(String name, long startNanos) {}

  private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();
  private final List<Phase> phases = new CopyOnWriteArrayList<>();

  RequestLog() {
    begin("whole");
  }

  /** Starts a phase of the test. */
  void begin(String phase) {
    phases.add(new Phase(phase, System.nanoTime()));
  }

  void add(Entry entry) {
    entries.add(entry);
  }

  /** All requests. */
  List<Entry> all() {
    return List.copyOf(entries);
  }

  /** The requests of a group that started at least {@code seconds} after the current phase. */
  List<Entry> recent(String group, int seconds) {
    long since = phases.get(phases.size() - 1).startNanos() + TimeUnit.SECONDS.toNanos(seconds);
    return select(entry -> entry.group().equals(group) && entry.startNanos() - since >= 0);
  }

  /** The duration of the current phase. */
  Duration age() {
    return Duration.ofNanos(System.nanoTime() - phases.get(phases.size() - 1).startNanos());
  }

  private List<Entry> select(Predicate<Entry> wanted) {
    return entries.stream().filter(wanted).toList();
  }

  /**
   * One line per phase and group: the number of requests, the failures per second, and the maximum
   * response time.
   */
  List<String> report() {
    List<String> lines = new ArrayList<>();
    List<String> groups = entries.stream().map(Entry::group).distinct().sorted().toList();
    for (int i = 0; i < phases.size(); i++) {
      Phase phase = phases.get(i);
      long end = i + 1 < phases.size() ? phases.get(i + 1).startNanos() : System.nanoTime();
      for (String group : groups) {
        List<Entry> asked =
            select(entry ->
                entry.group().equals(group)
                    && entry.startNanos() - phase.startNanos() >= 0
                    && entry.startNanos() - end < 0);
        if (!asked.isEmpty()) lines.add(line(phase, group, asked));
      }
    }
    return lines;
  }

  private static String line(Phase phase, String group, List<Entry> asked) {
    StringBuilder seconds = new StringBuilder();
    for (int second = 0; second <= second(phase, asked.get(asked.size() - 1)); second++) {
      int now = second;
      List<Entry> then = asked.stream().filter(entry -> second(phase, entry) == now).toList();
      long failed = then.stream().filter(entry -> !entry.isServed()).count();
      if (failed > 0)
        seconds.append(
            " %d%% of %d in second %d;".formatted(100 * failed / then.size(), then.size(), now));
    }
    long longest = asked.stream().mapToLong(Entry::durationMillis).max().orElse(0);
    return "%s, %s: %d requests; failures:%s maximum time %d ms"
        .formatted(
            phase.name(), group, asked.size(), seconds.isEmpty() ? " none;" : seconds, longest);
  }

  private static int second(Phase phase, Entry entry) {
    return (int) TimeUnit.NANOSECONDS.toSeconds(entry.startNanos() - phase.startNanos());
  }
}
