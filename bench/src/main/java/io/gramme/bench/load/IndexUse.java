package io.gramme.bench.load;

import java.util.random.RandomGenerator;

/**
 * The index entries and queries of a scenario.
 *
 * @param entries the number of entries of each write, each in an index of its own; 0 to 10
 * @param results the number of keys that share a term of the first index, and so the number of
 *     results of a query; 0 if that index has random terms like the others
 * @param queries the share of queries among the reads, 0 to 1
 */
record IndexUse(int entries, int results, double queries) {

  private static final int MAX_ENTRIES = 10;
  private static final int MAX_RESULTS = 10_000;

  /** Rejects values out of range. */
  IndexUse {
    Scenario.require(entries >= 0 && entries <= MAX_ENTRIES, "entries", entries);
    Scenario.require(results >= 0 && results <= MAX_RESULTS, "results", results);
    Scenario.require(queries >= 0 && queries <= 1, "queries", queries);
    if (results > 0 && entries == 0) throw new IllegalArgumentException("results needs entries");
    if (queries > 0 && results == 0) throw new IllegalArgumentException("queries needs results");
  }

  /** The name of an index, by its number from 0. Integers and bytes alternate. */
  static String name(int index) {
    return "i" + index + (index % 2 == 0 ? "_int" : "_bin");
  }

  /** The term that a key shares with its neighbors in the first index. */
  int sharedTerm(int key) {
    return key / results;
  }

  /** The term of a write. A random one makes the node delete an entry and add another. */
  int term(int index, int key, RandomGenerator random) {
    return index == 0 && results > 0 ? sharedTerm(key) : random.nextInt(Integer.MAX_VALUE);
  }
}
