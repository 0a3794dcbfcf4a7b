package io.gramme.replica.vnode;

import io.gramme.core.merkle.LeafEntry;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Waits for all writes of one command and reports which of them succeeded. Thread-safe, because the
 * store responds on its own thread.
 */
final class WriteGroup {

  private final Consumer<List<LeafEntry>> done;
  private final List<LeafEntry> stored = new ArrayList<>();
  private int pending = 1;

  /**
   * @param done receives the stored entries after {@link #close} and the end of every write
   */
  WriteGroup(Consumer<List<LeafEntry>> done) {
    this.done = done;
  }

  /** Adds a write and returns its listener. */
  synchronized WriteListener addWrite(LeafEntry entry) {
    pending++;
    return new WriteListener() {
      @Override
      public void stored() {
        end(List.of(entry));
      }

      @Override
      public void failed(WriteFailure why) {
        end(List.of());
      }
    };
  }

  /** Ends the group: no more writes follow. */
  void close() {
    end(List.of());
  }

  private void end(List<LeafEntry> written) {
    List<LeafEntry> all;
    synchronized (this) {
      stored.addAll(written);
      pending--;
      if (pending > 0) return;
      all = List.copyOf(stored);
    }
    done.accept(all);
  }
}
