package io.gramme.replica.vnode;

import io.gramme.core.merkle.LeafEntry;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The writes of one command. They share a batch, and the group reports which of them succeeded.
 * Thread-safe, because the store responds on its own thread.
 */
final class WriteGroup {

  private final Consumer<List<LeafEntry>> done;
  private final List<LeafEntry> stored = new ArrayList<>();
  private int pending = 1;

  /** The commits that the store has postponed. Only the thread of {@link #write} uses them. */
  private final List<Runnable> commits = new ArrayList<>();

  /**
   * Submits writes, and commits them together. Other writes can join their batch, so it is also
   * committed after an exception.
   *
   * @param done receives the stored entries after the end of every write, unless {@code writes}
   *     throws
   */
  static void write(Consumer<WriteGroup> writes, Consumer<List<LeafEntry>> done) {
    var group = new WriteGroup(done);
    try {
      writes.accept(group);
    } finally {
      group.commits.forEach(Runnable::run);
    }
    group.end(List.of());
  }

  private WriteGroup(Consumer<List<LeafEntry>> done) {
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

      @Override
      public Optional<Executor> afterQueuedWork() {
        return Optional.of(commits::add);
      }
    };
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
