package io.gramme.repair.transfer;

import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.TransferProgress;
import java.time.Duration;

/** An effect of a {@link TransferRound} that the {@link TransferRunner} performs. */
sealed interface TransferEffect {
  void performOn(Shell shell);

  /** Requests a place in the {@link FetchQueue}. {@link TransferRound#onFetchGranted} follows. */
  record RequestFetch() implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.requestFetch();
    }
  }

  /** Releases the place in the {@link FetchQueue}, if this round has one. */
  record ReleaseFetch() implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.releaseFetch();
    }
  }

  /** Fetches and stores all pages from a node. */
  record Fetch(long number, NodeId source, Blob after) implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.fetch(number, source, after);
    }
  }

  /** Stops the current fetch. */
  record StopFetching() implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.stopFetching();
    }
  }

  /** Saves the checkpoint to disk. */
  record Save(Checkpoint checkpoint) implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.save(checkpoint);
    }
  }

  /** Deletes the checkpoint from disk. */
  record DeleteCheckpoint() implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.deleteCheckpoint();
    }
  }

  /** Requests the comparison of this replica with all others. Idempotent for a number. */
  record Compare(long number) implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.compare(number);
    }
  }

  /**
   * Requests the enrolment of this replica. Idempotent. {@link TransferRound#onEnrolled} follows.
   */
  record Enrol() implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.enrol();
    }
  }

  /** Publishes the transfer progress of this node to all members. */
  record Publish(TransferProgress reached) implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.publish(reached);
    }
  }

  /** Sets the fence of a replica, so that it rejects requests for the pending stage. */
  record Fence(NodeId holder) implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.fence(holder);
    }
  }

  /** Starts the timer and replaces an earlier one. {@link TransferRound#onTimer} follows. */
  record Await(Duration time) implements TransferEffect {
    @Override
    public void performOn(Shell shell) {
      shell.await(time);
    }
  }

  /** Performs the effects. Each effect has a method, so that no shell can omit one. */
  interface Shell {
    void requestFetch();

    void releaseFetch();

    void fetch(long number, NodeId source, Blob after);

    void stopFetching();

    void save(Checkpoint checkpoint);

    void deleteCheckpoint();

    void compare(long number);

    void enrol();

    void publish(TransferProgress reached);

    void fence(NodeId holder);

    void await(Duration time);
  }
}
