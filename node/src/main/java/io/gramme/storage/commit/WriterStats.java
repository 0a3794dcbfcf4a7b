package io.gramme.storage.commit;

/**
 * The counters of a storage writer, and its queue.
 *
 * @param queuedObjects the number of writes that have not reached the engine
 * @param queuedBytes their size, keys and values
 * @param longestWaitMicros the waiting time of the oldest write in microseconds, 0 if none waits;
 *     for a buffered write, the time beyond its flush interval
 * @param totals the counters since the writer started
 */
public record WriterStats(
    int queuedObjects, long queuedBytes, long longestWaitMicros, Totals totals) {

  /**
   * The counters since the writer started.
   *
   * @param batches written batches
   * @param syncedBatches written batches that were synced
   * @param writtenObjects writes in written batches
   * @param writtenBytes their size, keys and values
   * @param failedBatches batches that the engine failed to write
   * @param lostBuffered writes in failed batches that were acknowledged from memory
   * @param refusedObjects rejected writes
   */
  public record Totals(
      long batches,
      long syncedBatches,
      long writtenObjects,
      long writtenBytes,
      long failedBatches,
      long lostBuffered,
      long refusedObjects) {

    static final Totals NOTHING = new Totals(0, 0, 0, 0, 0, 0, 0);

    Totals withBatch(boolean synced, int objects, long bytes) {
      return new Totals(
          batches + 1,
          syncedBatches + (synced ? 1 : 0),
          writtenObjects + objects,
          writtenBytes + bytes,
          failedBatches,
          lostBuffered,
          refusedObjects);
    }

    Totals withFailedBatch(long lost) {
      return new Totals(
          batches,
          syncedBatches,
          writtenObjects,
          writtenBytes,
          failedBatches + 1,
          lostBuffered + lost,
          refusedObjects);
    }

    Totals withRefusal() {
      return new Totals(
          batches,
          syncedBatches,
          writtenObjects,
          writtenBytes,
          failedBatches,
          lostBuffered,
          refusedObjects + 1);
    }
  }
}
