package io.gramme.service.backup.files;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.storage.records.RecordCursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * One pass over sorted cursors, which merges the records of each key as replicas merge them. It
 * holds one record of each cursor.
 */
public final class MergedKeys {

  /** Receives the keys of a partition. */
  @FunctionalInterface
  public interface Visitor {

    /**
     * Receives the next key.
     *
     * @return whether to continue
     */
    boolean visit(Key key, Siblings siblings);
  }

  /** A cursor with its next item. */
  private record Head(RecordCursor.Item item, RecordCursor cursor) {}

  private final Queue<Head> heads =
      new PriorityQueue<>(Comparator.comparing(head -> head.item().key(), RecordCursor.ORDER));

  /** Reads the next record of a cursor, which takes part until it ends. */
  void add(RecordCursor cursor) {
    cursor.next().ifPresent(item -> heads.add(new Head(item, cursor)));
  }

  /** Visits each key once, in the order of type, bucket and key. */
  void forEach(Visitor visitor) {
    while (!heads.isEmpty()) {
      Key key = heads.element().item().key();
      List<Head> replicas = new ArrayList<>();
      while (!heads.isEmpty() && heads.element().item().key().equals(key))
        replicas.add(heads.remove());
      if (!visitor.visit(key, merged(replicas))) return;
      for (Head each : replicas) add(each.cursor());
    }
  }

  private static Siblings merged(List<Head> replicas) {
    Siblings siblings = Siblings.NONE;
    ReplicationPolicy policy = ReplicationPolicy.NONE;
    for (Head each : replicas) {
      LocalRecord record = each.item().record();
      siblings = siblings.merge(record.siblings());
      policy = policy.merge(record.policy());
    }
    return policy.reconciliation().resolve(siblings);
  }
}
