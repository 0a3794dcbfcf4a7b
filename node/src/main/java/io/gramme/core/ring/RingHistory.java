package io.gramme.core.ring;

import java.util.ArrayList;
import java.util.List;

/**
 * The latest {@link #MAX_STORED} ring versions that a node has adopted, oldest first (Dynamo §4.8).
 *
 * <p>Each version wins over the previous one. Nodes that received the same versions, in any order,
 * have the same current version.
 *
 * @param versions at least one
 */
public record RingHistory(List<RingVersion> versions) {

  /** The highest number of versions. A new version removes the oldest. */
  public static final int MAX_STORED = 128;

  /** Rejects an empty history, and a version that does not win over the previous one. */
  public RingHistory {
    versions = List.copyOf(versions);
    if (versions.isEmpty() || versions.size() > MAX_STORED)
      throw new IllegalArgumentException(
          "a ring history has 1 to " + MAX_STORED + " versions, not " + versions.size());
    for (int i = 1; i < versions.size(); i++) {
      if (!versions.get(i).winsOver(versions.get(i - 1)))
        throw new IllegalArgumentException(
            versions.get(i) + " does not win over " + versions.get(i - 1));
    }
  }

  /** A history with one version. */
  public static RingHistory of(RingVersion version) {
    return new RingHistory(List.of(version));
  }

  /** The current version. */
  public RingVersion current() {
    return versions.get(versions.size() - 1);
  }

  /** Adds a version if it wins over the current one. Otherwise returns this history. */
  public RingHistory adopt(RingVersion version) {
    if (!version.winsOver(current())) return this;
    List<RingVersion> all = new ArrayList<>(versions);
    all.add(version);
    return new RingHistory(all.subList(Math.max(0, all.size() - MAX_STORED), all.size()));
  }

  /** Whether the history contains a version. */
  public boolean has(RingId id) {
    return versions.stream().anyMatch(version -> version.id().equals(id));
  }

  /**
   * The adopted versions from which the current one does not descend: each lost against another
   * version of its epoch. The result ends at the first gap in the history, which a node has if it
   * missed a version.
   */
  public List<RingVersion> superseded() {
    List<RingVersion> superseded = new ArrayList<>();
    RingVersion descendant = current();
    for (int i = versions.size() - 2; i >= 0; i--) {
      RingVersion earlier = versions.get(i);
      if (earlier.epoch() < descendant.epoch() - 1) break;
      if (descendant.descendsFrom(earlier)) descendant = earlier;
      else superseded.add(0, earlier);
    }
    return List.copyOf(superseded);
  }
}
