package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import java.util.Comparator;

/**
 * The key of a stored hint: its target and its key.
 *
 * @param item number of the key
 */
record HintKey(NodeId target, int item) implements Comparable<HintKey> {

  private static final Comparator<HintKey> BY_TARGET =
      Comparator.comparing(HintKey::target).thenComparingInt(HintKey::item);

  @Override
  public int compareTo(HintKey other) {
    return BY_TARGET.compare(this, other);
  }
}
