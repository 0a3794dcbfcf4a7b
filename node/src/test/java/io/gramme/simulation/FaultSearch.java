package io.gramme.simulation;

import java.util.stream.LongStream;

/** Searches for a history that reveals a planted fault. */
public final class FaultSearch {

  private static final int MAX_HISTORIES = 1_000;
  private static final int MANY_HISTORIES = 10;

  private FaultSearch() {}

  /** A change of the product changes the histories, so a long search prints a better first seed. */
  public static void assertDetected(
      Histories histories, PlantedFault fault, long firstSeed, String violation) {
    long seed =
        LongStream.range(firstSeed, firstSeed + MAX_HISTORIES)
            .filter(each -> histories.run(each, fault).violation().orElse("").matches(violation))
            .findFirst()
            .orElseThrow(
                () -> new AssertionError("no history reveals " + fault + " as " + violation));
    if (seed - firstSeed > MANY_HISTORIES)
      System.out.println(
          "To save time, search for " + fault + " from seed " + seed + ", not " + firstSeed + ".");
  }
}
