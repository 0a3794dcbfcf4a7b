package io.gramme.storage.records;

import io.gramme.core.model.Durability;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.files.StorageFailedException;
import java.util.List;

/**
 * The writes of builds and purges. Each throws {@link StorageFailedException} if the writer rejects
 * it.
 */
record IndexWrites(GroupCommit writer) {

  /** The writer counts its failures, and each restarts the build. */
  private static final WriteListener UNWATCHED =
      new WriteListener() {
        @Override
        public void stored() {}

        @Override
        public void failed(WriteFailure reason) {}
      };

  void submit(List<EntryChange> changes) {
    require(writer.submit(changes, Durability.OS, UNWATCHED));
  }

  /** For deletes and completion notes, which pass on a low disk. */
  void submitShrinking(List<EntryChange> changes) {
    require(writer.submitShrinking(changes, 0, Durability.OS, UNWATCHED));
  }

  private static void require(boolean isAccepted) {
    if (!isAccepted)
      throw new StorageFailedException(
          "the secondary indexes need corrections, but the disk accepts no writes");
  }
}
