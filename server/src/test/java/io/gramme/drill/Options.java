package io.gramme.drill;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of {@code scripts/drill}.
 *
 * @param limit the time after which no further step begins
 * @param replays each a seed and its steps, separated by spaces
 */
record Options(
    List<Long> firstSeeds,
    int seeds,
    int steps,
    int worlds,
    Duration limit,
    boolean covers,
    boolean traces,
    Optional<Path> coverageFile,
    Path work,
    List<Kind> omitted,
    List<String> replays) {

  static final String USAGE =
      """
      Usage: scripts/drill [--seed S] [--seeds count] [--steps K] [--cover] [--coverage FILE]
                           [--without KINDS] [--worlds n] [--seconds T] [--work DIR] [--trace]
             scripts/drill --replay 'S STEP...' [--replay ...]
        --seed S         the run, or the first of several; default 1. A list has commas
        --seeds count    how many runs, one seed after another; default 1
        --steps K        the steps of each run; default 25
        --cover          takes further seeds until all possible pairs of steps have passed
        --coverage FILE  keeps the pairs that have passed, and begins with those of the file
        --without KINDS  omits kinds of steps, to search past a known fault; with commas
        --replay TEXT    repeats the steps that a failure has printed, in the world of its seed
        --worlds n       how many runs proceed at once; default 1
        --seconds T      begins no step after this time
        --work DIR       the folder for the worlds; default: the temporary one
        --trace          prints the commands even of a successful run

      Each run has a new world, and performs steps of the manual with the real commands. A failed run
      prints its commands and keeps its folder, and the next seed continues the search.
      The nodes log to target/drill.log.
      Exits with 1 after a fault, or if --cover has not ended.
      """;

  private static final Set<String> FLAGS = Set.of("--cover", "--trace");
  private static final Set<String> WITH_VALUE =
      Set.of(
          "--seed",
          "--seeds",
          "--steps",
          "--coverage",
          "--replay",
          "--worlds",
          "--seconds",
          "--work",
          "--without");

  /**
   * @throws IllegalArgumentException if an argument is invalid
   */
  static Options parse(String... arguments) {
    Map<String, String> given = new HashMap<>();
    List<String> replays = new ArrayList<>();
    for (Iterator<String> words = List.of(arguments).iterator(); words.hasNext(); ) {
      String name = words.next();
      if (FLAGS.contains(name)) given.put(name, "");
      else if (!WITH_VALUE.contains(name))
        throw new IllegalArgumentException("unknown option " + name);
      else if (!words.hasNext()) throw new IllegalArgumentException(name + " needs a value");
      else if (name.equals("--replay")) replays.add(words.next());
      else given.put(name, words.next());
    }
    boolean covers = given.containsKey("--cover");
    List<Long> firstSeeds =
        Stream.of(given.getOrDefault("--seed", "1").split(",")).map(Long::valueOf).toList();
    return new Options(
        firstSeeds,
        positive(given, "--seeds", covers ? Integer.MAX_VALUE : firstSeeds.size()),
        positive(given, "--steps", 25),
        positive(given, "--worlds", 1),
        Duration.ofSeconds(positive(given, "--seconds", Integer.MAX_VALUE)),
        covers,
        given.containsKey("--trace"),
        Optional.ofNullable(given.get("--coverage")).map(Path::of),
        Path.of(given.getOrDefault("--work", System.getProperty("java.io.tmpdir")))
            .toAbsolutePath(),
        Stream.of(given.getOrDefault("--without", "").split(","))
            .filter(it -> !it.isEmpty())
            .map(Kind::parse)
            .toList(),
        replays);
  }

  /** The seed of a run. After the named ones, the seeds count on. */
  long seed(int run) {
    int named = Math.min(run, firstSeeds.size() - 1);
    return firstSeeds.get(named) + run - named;
  }

  private static int positive(Map<String, String> given, String name, int standard) {
    String text = given.getOrDefault(name, String.valueOf(standard));
    if (!text.matches("[1-9][0-9]*"))
      throw new IllegalArgumentException(name + " needs a positive number");
    return Integer.parseInt(text);
  }
}
