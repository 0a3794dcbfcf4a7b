package io.gramme.cluster.ringstate;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored bytes and the free space of a node, for plans.
 *
 * @param partitionBytes the approximate bytes of each stored partition
 * @param freeBytes the free space above the limit at which the node rejects writes; {@link
 *     Long#MAX_VALUE} if unknown
 * @param bytesPerSecond the recent transfer rate of this node; 0 if it has gained no partition
 */
public record StorageReport(
    SortedMap<Integer, Long> partitionBytes, long freeBytes, long bytesPerSecond) {

  /** The report of a node without data. */
  public static final StorageReport NONE = new StorageReport(new TreeMap<>(), Long.MAX_VALUE, 0);

  public StorageReport {
    partitionBytes = Collections.unmodifiableSortedMap(new TreeMap<>(partitionBytes));
  }
}
