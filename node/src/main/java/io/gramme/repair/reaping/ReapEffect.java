package io.gramme.repair.reaping;

import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.NodeId;
import java.util.List;

/** An effect of a {@link ReapRound} that its {@link ReapRunner} performs. */
public sealed interface ReapEffect {
  void performOn(Shell shell);

  record CountHints(NodeId member) implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.countHints(member);
    }
  }

  record ReadRoots(NodeId member) implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.readRoots(member);
    }
  }

  /** Compares this node's replica with all others. {@link ReapRound#onCompared} follows. */
  record Compare() implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.compare();
    }
  }

  record Confirm(NodeId member, List<LeafEntry> entries) implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.confirm(member, entries);
    }
  }

  /**
   * Waits for a reap mark that begins from now on. {@link ReapRound#onMarked} follows, or {@link
   * ReapRound#onDeadline} if the mark fails.
   */
  record AwaitMark() implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.awaitMark();
    }
  }

  record Reap(NodeId primary, List<LeafEntry> entries) implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.reap(primary, entries);
    }
  }

  /** Starts the timeout for replies. {@link ReapRound#onDeadline} follows. */
  record AwaitAnswers() implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.awaitAnswers();
    }
  }

  /**
   * Starts the delay after which earlier messages have expired. {@link ReapRound#onDeadline}
   * follows.
   */
  record AwaitDrained() implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.awaitDrained();
    }
  }

  /**
   * Reports the end of the round.
   *
   * @param reapedCount number of reaped tombstones
   */
  record Report(ReapEnding ending, int reapedCount) implements ReapEffect {
    @Override
    public void performOn(Shell shell) {
      shell.report(ending, reapedCount);
    }
  }

  /** Performs the effects. Each effect has a method, so that no shell can omit one. */
  interface Shell {
    void countHints(NodeId member);

    void readRoots(NodeId member);

    void compare();

    void confirm(NodeId member, List<LeafEntry> entries);

    void awaitMark();

    void reap(NodeId primary, List<LeafEntry> entries);

    void awaitAnswers();

    void awaitDrained();

    void report(ReapEnding ending, int reapedCount);
  }
}
