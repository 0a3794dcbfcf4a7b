package io.gramme.simulation;

import io.gramme.simulation.conditions.ConditionHistories;
import io.gramme.simulation.consensus.ConsensusHistories;
import io.gramme.simulation.expiry.ExpiryHistories;
import io.gramme.simulation.feed.FeedHistories;
import io.gramme.simulation.latency.LatencyHistories;
import io.gramme.simulation.scale.ScaleCommand;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * The command behind {@code scripts/simulate}. It runs histories and prints the events of those
 * that fail.
 */
final class Simulate {

  private static final String USAGE =
      """
      Usage: scripts/simulate [--seed S] [--ops K] [--nodes n] [--seeds count] [--fault NAME]
                              [--stop] [--trace]
             scripts/simulate scale [--nodes n] [--seed S]
             scripts/simulate consensus [--from S] [--seeds count] [--fault NAME] [--stop] [--trace]
             scripts/simulate conditions [--from S] [--seeds count] [--fault NAME] [--stop] [--trace]
             scripts/simulate feed [--from S] [--seeds count] [--fault NAME] [--stop] [--trace]

             scripts/simulate expiry [--from S] [--seeds count] [--fault NAME] [--stop] [--trace]
             scripts/simulate latency [--from S] [--seeds count] [--fault NAME] [--stop] [--trace]
        --seed S       the history, or the first of several; default 1
        --ops K        how many requests the clients of values make; default 200
        --nodes n      3 to 9 nodes; by default the seed selects them
        --seeds count  how many histories, one seed after another; default 1
        --fault NAME   plants a fault, which must be detected
        --stop         stops after the first history that fails
        --trace        prints all events even of a successful history

      Each history has values, data types, queries, tokens, consistent keys and a change feed.
      The same seed, ops and nodes always produce the same history.
      Exits with 1 if an invariant was violated.

      "scale" simulates rings of 10, 100 and n nodes (default 100) without client requests. It
      prints their messages and bytes, and how long they need to notice changes. 1,000 nodes
      take about two minutes.
      Exits with 1 if the traffic of a steady ring grows faster than the logarithm of n.

      "consensus" simulates only the keys of a consistent type, from seed S on (default 1), and counts
      the events of all histories. Exits with 1 if one is not linearizable, or does not recover.

      "conditions" simulates only conditional writes in ordinary buckets, with the same options. Exits
      with 1 if two rivals succeed, or if a write replaces a version that it has not checked.
      "feed" simulates only a change feed and a consumer that keeps a mirror, with the same options.
      Exits with 1 if the mirror differs from the bucket in the end, or after a needless 410.

      "expiry" simulates only maps that expire, with the same options. Exits with 1 if a map loses a
      field too early, or shows one too long.

      "latency" simulates five members, of which none, one, two or all are slow, with the same options.
      Exits with 1 if a request fails or is too slow, or after a storm of copies or hints.
      """;

  private final List<String> arguments;

  private Simulate(List<String> arguments) {
    this.arguments = arguments;
  }

  /** Exits with 0 on success, 1 after a violated invariant, and 2 for invalid arguments. */
  public static void main(String[] arguments) {
    // Thousands of histories would fill the log with the faults that they inject.
    ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME))
        .setLevel(ch.qos.logback.classic.Level.OFF);
    int end;
    try {
      end = new Simulate(List.of(arguments)).run();
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "\n\n" + USAGE);
      end = 2;
    }
    System.exit(end);
  }

  private int run() {
    if (arguments.contains("--help")) {
      System.out.print(USAGE);
      return 0;
    }
    if (arguments.contains("scale"))
      return new ScaleCommand(number("--nodes", 100), number("--seed", 1)).run();
    if (arguments.contains("consensus")) return histories().runQuietly(new ConsensusHistories());
    if (arguments.contains("conditions")) return histories().runQuietly(new ConditionHistories());
    if (arguments.contains("expiry")) return histories().runQuietly(new ExpiryHistories());
    if (arguments.contains("latency")) return histories().runQuietly(new LatencyHistories());
    if (arguments.contains("feed")) return histories().runQuietly(new FeedHistories());
    return histories()
        .runInDetail(
            new MixedHistories(
                (int) number("--ops", MixedHistories.DEFAULT.operations()), nodes()));
  }

  private HistoriesCommand histories() {
    int fault = arguments.indexOf("--fault");
    return new HistoriesCommand(
        number("--from", number("--seed", 1)),
        number("--seeds", 1),
        fault < 0 ? "none" : after(fault),
        arguments.contains("--stop"),
        arguments.contains("--trace"));
  }

  private int nodes() {
    int nodes = (int) number("--nodes", MixedHistories.ANY_NODES);
    if (nodes != MixedHistories.ANY_NODES
        && (nodes < Scenario.MIN_NODES || nodes > Scenario.MAX_NODES))
      throw new IllegalArgumentException("--nodes is 3 to 9");
    return nodes;
  }

  private long number(String option, long otherwise) {
    int at = arguments.indexOf(option);
    if (at < 0) return otherwise;
    try {
      return Long.parseLong(after(at));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(option + " takes a number, not " + after(at));
    }
  }

  private String after(int at) {
    if (at + 1 >= arguments.size())
      throw new IllegalArgumentException(arguments.get(at) + " needs a value");
    return arguments.get(at + 1);
  }
}
