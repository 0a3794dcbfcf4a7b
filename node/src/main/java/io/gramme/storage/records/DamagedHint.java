package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.entries.EntryKind;
import java.util.OptionalInt;

/**
 * The position of an unreadable hint.
 *
 * @param target the node for which the hint was stored
 * @param at the key of the hint in the engine
 */
public record DamagedHint(NodeId target, Blob at) {

  public static DamagedHint of(NodeId target, int partition, Key key) {
    return new DamagedHint(target, Blob.wrap(new HintKey(target, partition, key).toBytes()));
  }

  /**
   * The partition of the hint; empty if the key is unreadable. It may exceed the partitions of the
   * ring.
   */
  public OptionalInt partition() {
    return HintKey.partitionOf(EntryKind.HINT, at.bytes());
  }

  @Override
  public String toString() {
    OptionalInt partition = partition();
    String where = partition.isPresent() ? "partition " + partition.getAsInt() : "some partition";
    return "a hint for " + target + " in " + where + " cannot be read";
  }
}
