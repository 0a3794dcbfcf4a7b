package io.gramme.storage.records;

import io.gramme.core.model.Durability;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.EntryChange;
import java.util.List;

/** A write to the change logs without a record. It is buffered, so its caller can hold a lock. */
final class LogWrite implements WriteListener {

  /** The writer has rejected the write. Nothing has changed. */
  static final class Rejected extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final WriteFailure reason;

    private Rejected(WriteFailure reason) {
      super("the writer rejects writes: " + reason, null, false, false);
      this.reason = reason;
    }

    WriteFailure reason() {
      return reason;
    }
  }

  private volatile WriteFailure failure = WriteFailure.FAILED;

  private LogWrite() {}

  /**
   * Submits changes that take effect together. They pass on a low disk, because a delete needs its
   * log.
   *
   * @param freedBytes the size of the values that they delete
   * @throws Rejected if the writer rejects them
   */
  static void submit(GroupCommit writer, List<EntryChange> changes, long freedBytes) {
    LogWrite write = new LogWrite();
    if (!writer.submitShrinking(changes, freedBytes, Durability.BUFFERED, write))
      throw new Rejected(write.failure);
  }

  /** Like {@link #submit}, but the changes leave the rest of a low disk to deletes. */
  static void submitGrowing(GroupCommit writer, List<EntryChange> changes) {
    LogWrite write = new LogWrite();
    if (!writer.submit(changes, Durability.BUFFERED, write)) throw new Rejected(write.failure);
  }

  @Override
  public void stored() {}

  @Override
  public void failed(WriteFailure reason) {
    failure = reason;
  }
}
