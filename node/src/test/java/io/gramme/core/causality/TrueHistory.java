package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.fail;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The oracle: each write to one key, with the exact set of writes that its client had read. It
 * determines siblings without vectors, dots or clocks.
 */
public final class TrueHistory {

  private final List<Version> versions = new ArrayList<>();
  private final List<Events> seenByWriter = new ArrayList<>();
  private final List<Events> readByWriter = new ArrayList<>();
  private final Map<Dot, Integer> numbers = new HashMap<>();

  /** Records a new write and returns its number. It fails if the dot was used before. */
  public int add(Version version, Events seen) {
    return add(version, seen, seen);
  }

  /**
   * The same for a write that also supersedes versions over which it wins by last-write-wins. One
   * of those can have an equal time, and a lower dot.
   *
   * @param read the part of {@code seen} that its client had read
   */
  public int add(Version version, Events seen, Events read) {
    int number = versions.size();
    Integer earlier = numbers.putIfAbsent(version.dot(), number);
    if (earlier != null) fail("write %d has the dot %s too", earlier, version.dot());
    versions.add(version);
    seenByWriter.add(seen);
    readByWriter.add(read);
    return number;
  }

  /** All writes, by their numbers. */
  public List<Version> versions() {
    return versions;
  }

  /** The writes of a set that no other write of the set supersedes. A read must return them. */
  public Events maximal(Events known) {
    return known.without(seenBy(known));
  }

  /** These writes and all writes that their clients had read. */
  public Events knownThrough(Events shown) {
    return shown.and(seenBy(shown));
  }

  private Events seenBy(Events writes) {
    BitSet seen = new BitSet();
    for (int number : writes.toArray()) seen.or(seenByWriter.get(number).numbers());
    return new Events(seen);
  }

  /** The write with the latest time, for last-write-wins. Equal times are ordered by dot. */
  public Events newest(Events known) {
    return Arrays.stream(known.toArray())
        .boxed()
        .max(
            Comparator.comparing((Integer number) -> versions.get(number).time())
                .thenComparing(number -> versions.get(number).dot()))
        .map(Events.NONE::and)
        .orElse(Events.NONE);
  }

  /** The numbers of these versions. */
  public Events numbersOf(Siblings siblings) {
    BitSet held = new BitSet();
    for (Version version : siblings.versions()) held.set(numbers.get(version.dot()));
    return new Events(held);
  }

  /** The numbers of the writes with these dots. */
  public Events numbersOf(Set<Dot> dots) {
    BitSet held = new BitSet();
    for (Dot dot : dots) held.set(numbers.get(dot));
    return new Events(held);
  }

  /** All writes that a vector covers. */
  public Events claimedBy(VersionVector vector) {
    BitSet claimed = new BitSet();
    for (int number = 0; number < versions.size(); number++) {
      if (vector.covers(versions.get(number).dot())) claimed.set(number);
    }
    return new Events(claimed);
  }

  /**
   * Checks that a version supersedes only what its client had read, and has a later time.
   *
   * @param exact whether it must also supersede all of that
   * @param gone versions that no node stores any more, which it need not supersede
   */
  public void checkEveryPair(boolean exact, VersionVector gone, List<String> story) {
    for (int a = 0; a < versions.size(); a++) {
      for (int b = 0; b < versions.size(); b++) {
        boolean hadSeen = seenByWriter.get(a).contains(b);
        boolean supersedes = versions.get(a).supersedes(versions.get(b));
        if (exact && !gone.covers(versions.get(b).dot())
            ? supersedes != hadSeen
            : supersedes && !hadSeen)
          fail("%d had seen %d: %s, supersedes it: %s; %s", a, b, hadSeen, supersedes, story);
        int order = versions.get(a).time().compareTo(versions.get(b).time());
        if (order == 0 && !readByWriter.get(a).contains(b))
          order = versions.get(a).dot().compareTo(versions.get(b).dot());
        if (hadSeen && order <= 0) fail("%d had seen %d and is not later; %s", a, b, story);
      }
    }
  }
}
