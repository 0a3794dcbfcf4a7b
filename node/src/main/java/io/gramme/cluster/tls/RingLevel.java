package io.gramme.cluster.tls;

import io.gramme.cluster.access.Level;
import io.gramme.cluster.access.NodeLevel;
import java.util.Comparator;
import java.util.Optional;

/**
 * The level of the connections in a ring, as one node applies it. Nodes exchange it when they probe
 * each other, and adopt the greatest one. Of two concurrent changes, the stricter level applies.
 *
 * @param level the level
 * @param version a number that grows with each change; 0 for a new node
 */
public record RingLevel(NodeLevel level, long version) implements Comparable<RingLevel> {

  private static final Comparator<RingLevel> ORDER =
      Comparator.comparingLong(RingLevel::version).thenComparing(RingLevel::level);

  /** The level of a closed node before it has that of its ring, and of a restored one. */
  public static final RingLevel STRICT = new RingLevel(NodeLevel.REQUIRE, 0);

  /** The ring's own two steps never reach this version, and those of an operator begin here. */
  private static final long FIRST_CHOSEN = 1_000;

  /** The next version, with the level that an operator has chosen. */
  public RingLevel chosen(NodeLevel next) {
    return new RingLevel(next, Math.max(version + 1, FIRST_CHOSEN));
  }

  public boolean isChosen() {
    return version >= FIRST_CHOSEN;
  }

  /** The next version, with another level. */
  public RingLevel changed(NodeLevel next) {
    return new RingLevel(next, version + 1);
  }

  /** Parses the result of {@link #toString}; empty for any other text. */
  public static Optional<RingLevel> parse(String text) {
    String[] parts = text.trim().split(" ", -1);
    try {
      return parts.length == 2
          ? Level.parse(NodeLevel.class, parts[0])
              .map(level -> new RingLevel(level, Long.parseLong(parts[1])))
          : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  @Override
  public int compareTo(RingLevel other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return level.text() + " " + version;
  }
}
