package io.gramme.simulation.scale;

import io.gramme.simulation.scale.ScaleSimulation.Result;
import io.gramme.simulation.scale.Traffic.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The command {@code scripts/simulate scale}. It simulates rings of growing size. */
public final class ScaleCommand {

  private static final int SMALLEST = 10;
  private static final int MAX_NODES = 2_000;

  private final int nodes;
  private final long seed;

  /**
   * @param nodes of the largest ring, 10 to 2000. The others have 10 and 100 nodes
   * @throws IllegalArgumentException if the number is invalid
   */
  public ScaleCommand(long nodes, long seed) {
    if (nodes < SMALLEST || nodes > MAX_NODES)
      throw new IllegalArgumentException("--nodes is 10 to " + MAX_NODES);
    this.nodes = (int) nodes;
    this.seed = seed;
  }

  /**
   * Prints a line for each ring, as soon as it has run, and the details of all at the end. Returns
   * 1 if the traffic of a steady ring grows faster than log n, else 0.
   */
  public int run() {
    List<Result> results = new ArrayList<>();
    System.out.println(
        """
        Per node in a steady ring: messages/s and bytes/s. Time until all nodes know a new node,
        have ended its transfers, notice a failed rack, and reach it again. Heap of the ring state.
        """);
    printLine("nodes", "messages", "bytes", "joined", "transferred", "failed", "back", "heap");
    try (MessageSizes sizes = new MessageSizes()) {
      for (int size = SMALLEST; size <= nodes; size = next(size)) {
        Result result = ScaleSimulation.run(size, seed, sizes);
        results.add(result);
        printLine(
            result.nodes() + "",
            number(result.steady().allMessages()),
            number(result.steady().allBytes()),
            seconds(result.joinKnownMillis()),
            seconds(result.joinDoneMillis()),
            seconds(result.rackLostMillis()),
            seconds(result.rackBackMillis()),
            kibibytes(NodeMemory.of(result.ring())));
      }
    }
    printDetails(results);
    boolean isWithin =
        isLogarithmic(results, result -> result.steady().allMessages())
            && isLogarithmic(results, result -> result.steady().allBytes());
    System.out.println(
        isWithin
            ? "messages and bytes of a steady ring grow no faster than log n"
            : "messages or bytes of a steady ring grow faster than log n");
    return isWithin ? 0 : 1;
  }

  private static void printLine(String... cells) {
    StringBuilder line = new StringBuilder();
    for (String cell : cells) line.append(String.format("%12s", cell));
    System.out.println(line);
  }

  private static void printDetails(List<Result> results) {
    System.out.println();
    print("nodes", results, result -> result.nodes() + "");
    System.out.println("messages per node and second:");
    for (Kind kind : Kind.values())
      print("  " + kind.label, results, result -> number(result.steady().messages().get(kind)));
    print("  all of the busiest node", results, result -> number(result.steady().most()));
    print("  while a rack is away", results, result -> number(result.failed().allMessages()));
    System.out.println("bytes per node and second:");
    for (Kind kind : Kind.values())
      print("  " + kind.label, results, result -> number(result.steady().bytes().get(kind)));
    print("  while a rack is away", results, result -> number(result.failed().allBytes()));
    System.out.println("a node joins:");
    print("  plan", results, result -> result.planMillis() + " ms");
    print("  messages per node", results, result -> number(result.joinMessages()));
    print("  bytes per node", results, result -> number(result.joinBytes()));
    print("wrongly unreachable", results, result -> result.steady().unreachable() + "");
  }

  private int next(int size) {
    return size < nodes ? Math.min(size * 10, nodes) : nodes + 1;
  }

  /** Whether a value grows no faster than the logarithm of the number of nodes. */
  static boolean isLogarithmic(List<Result> results, ToDoubleFunction<Result> value) {
    Result first = results.get(0);
    return results.stream()
        .allMatch(result ->
            value.applyAsDouble(result) / value.applyAsDouble(first)
                <= Math.log(result.nodes()) / Math.log(first.nodes()));
  }

  private static void print(String label, List<Result> results, Function<Result, String> value) {
    StringBuilder line = new StringBuilder(String.format("%-30s", label));
    for (Result result : results) line.append(String.format("%14s", value.apply(result)));
    System.out.println(line);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 100 ? "%,.1f" : "%,.0f", value);
  }

  private static String kibibytes(long bytes) {
    return String.format(Locale.ROOT, "%,d KiB", bytes / 1024);
  }

  private static String seconds(long millis) {
    return millis < 0 ? "never" : String.format(Locale.ROOT, "%.1f s", millis / 1_000.0);
  }
}
