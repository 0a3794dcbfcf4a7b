package io.gramme.replica.vnode;

import io.gramme.core.model.Key;

/** Observes the records that vnodes store. The thread that writes calls it, so it must not wait. */
@FunctionalInterface
public interface RecordListener {

  /**
   * A record is stored, and its sender has no acknowledgement yet.
   *
   * @param replicas the replica count in the record
   */
  void stored(int partition, Key key, int replicas);
}
