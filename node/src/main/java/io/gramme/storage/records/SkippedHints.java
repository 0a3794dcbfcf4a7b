package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.storage.records.HintStore.Skipped;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Counts the unreadable hints that one scan skips. */
final class SkippedHints {

  private final NodeId target;
  private final List<DamagedHint> first = new ArrayList<>();
  private long count;

  SkippedHints(NodeId target) {
    this.target = target;
  }

  void add(byte[] key) {
    count++;
    if (first.size() < HintStore.MAX_NAMED) first.add(new DamagedHint(target, Blob.wrap(key)));
  }

  boolean isEmpty() {
    return count == 0;
  }

  Skipped result() {
    return isEmpty() ? Skipped.NOTHING : new Skipped(count, first);
  }

  /** One line for the log. */
  @Override
  public String toString() {
    TreeSet<Integer> partitions = new TreeSet<>();
    first.forEach(each -> each.partition().ifPresent(partitions::add));
    return count + " hints for " + target + " cannot be read, in the partitions " + partitions;
  }
}
