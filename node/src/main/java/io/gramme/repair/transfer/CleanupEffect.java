package io.gramme.repair.transfer;

import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import java.util.List;

/** An effect of a {@link CleanupRound} that the {@link CleanupRunner} performs. */
sealed interface CleanupEffect {
  void performOn(Shell shell);

  /** Requests a slice. {@link CleanupRound#onSlice} follows. */
  record AskSlice() implements CleanupEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askSlice();
    }
  }

  /** Reads the next records with at most this replica count from this node's replica. */
  record Read(Blob after, int maxReplicas) implements CleanupEffect {
    @Override
    public void performOn(Shell shell) {
      shell.read(after, maxReplicas);
    }
  }

  /** Asks a replica which of these entries it stores unchanged. */
  record FindMatching(long call, NodeId replica, List<LeafEntry> entries) implements CleanupEffect {
    @Override
    public void performOn(Shell shell) {
      shell.findMatching(call, replica, entries);
    }
  }

  /** Sends a missing record to a replica. */
  record Push(long call, NodeId replica, LeafEntry entry, RecordCopy copy)
      implements CleanupEffect {
    @Override
    public void performOn(Shell shell) {
      shell.push(call, replica, copy);
    }
  }

  /** Deletes these entries from this node's replica, unless they have changed. */
  record CleanUp(List<LeafEntry> entries) implements CleanupEffect {
    @Override
    public void performOn(Shell shell) {
      shell.cleanUp(entries);
    }
  }

  /** Starts the timeout for replies. {@link CleanupRound#onDeadline} follows. */
  record AwaitAnswers() implements CleanupEffect {
    @Override
    public void performOn(Shell shell) {
      shell.awaitAnswers();
    }
  }

  /** Reports the end of the round. */
  record Report(long cleanedUp, long remaining) implements CleanupEffect {
    @Override
    public void performOn(Shell shell) {
      shell.report(cleanedUp, remaining);
    }
  }

  /** Performs the effects. Each effect has a method, so that no shell can omit one. */
  interface Shell {
    void askSlice();

    void read(Blob after, int maxReplicas);

    void findMatching(long call, NodeId replica, List<LeafEntry> entries);

    void push(long call, NodeId replica, RecordCopy copy);

    void cleanUp(List<LeafEntry> entries);

    void awaitAnswers();

    void report(long cleanedUp, long remaining);
  }
}
