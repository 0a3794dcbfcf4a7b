package io.gramme.replica.vnode;

import io.gramme.core.model.Key;

/**
 * Observes the records that vnodes store or clean up. The thread that writes calls it, so it must
 * not wait.
 */
@FunctionalInterface
public interface RecordListener {

  /**
   * A record is stored or cleaned up, and the sender of the command has no acknowledgement yet.
   *
   * @param replicas the replica count in the record
   */
  void changed(int partition, Key key, int replicas);
}
