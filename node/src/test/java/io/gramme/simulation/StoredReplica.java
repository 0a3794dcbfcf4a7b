package io.gramme.simulation;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.util.Optional;

/**
 * A node's stored replica of a key.
 *
 * @param number number of the key
 * @param incarnation current incarnation of the database
 */
record StoredReplica(Disk<Integer, LocalRecord> disk, int number, long incarnation) {

  LocalRecord record() {
    return disk.seen().getOrDefault(number, LocalRecord.NONE);
  }

  Optional<WriteFailure> refusal() {
    return disk.refusal();
  }

  void put(LocalRecord record, Durability durability, WriteListener listener) {
    disk.put(number, record, durability, listener);
  }

  void delete(Durability durability, WriteListener listener) {
    disk.delete(number, durability, listener);
  }
}
