package io.gramme.core.model;

import java.util.regex.Pattern;

/**
 * A node that stores partitions of the ring.
 *
 * @param id the node
 * @param capacity percent of a standard machine, 1 to {@link #MAX_CAPACITY}: a member of 200 gets
 *     twice as many partitions as a member of 100
 * @param zone machines that fail together (a rack, a room, a data centre): up to 64 letters,
 *     digits, {@code - _ .}. All members with an empty zone share one zone
 */
public record Member(NodeId id, int capacity, String zone) {

  /** A standard machine. */
  public static final int ORDINARY_CAPACITY = 100;

  /** Ten standard machines. */
  public static final int MAX_CAPACITY = 1000;

  private static final Pattern ZONE = Pattern.compile("[A-Za-z0-9._-]{0,64}");

  /** Rejects an invalid capacity or zone. */
  public Member {
    if (capacity < 1 || capacity > MAX_CAPACITY)
      throw new IllegalArgumentException(
          "the capacity of " + id + " is 1 to " + MAX_CAPACITY + " percent, not " + capacity);
    if (!ZONE.matcher(zone).matches())
      throw new IllegalArgumentException(
          "'" + new Excerpt(zone) + "' is not a zone: up to 64 letters, digits, '-', '_' and '.'");
  }

  /** A standard machine without a zone. */
  public static Member of(NodeId id) {
    return new Member(id, ORDINARY_CAPACITY, "");
  }

  /**
   * The member with another capacity.
   *
   * @param percent of a standard machine
   */
  public Member withCapacity(int percent) {
    return new Member(id, percent, zone);
  }

  /** The member in another zone. */
  public Member inZone(String name) {
    return new Member(id, capacity, name);
  }
}
