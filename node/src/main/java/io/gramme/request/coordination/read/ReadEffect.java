package io.gramme.request.coordination.read;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.ExplanationText;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Trace;

/**
 * The actions that a {@link ReadRound} requests. They are values, so that tests can compare them.
 */
public sealed interface ReadEffect {

  /** Calls the shell's method for this effect. */
  void performOn(Shell shell);

  /**
   * Records the effect for a client that requests an explanation. The texts are public.
   *
   * @param self this node
   */
  void explain(Trace trace, NodeId self);

  /** Read the key from a primary. */
  record Ask(NodeId primary) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.ask(primary);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("asked", primary, "a primary");
    }
  }

  /** Read the key from a primary, which may return a digest of a large value. */
  record AskForDigest(NodeId primary) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askForDigest(primary);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("asked", primary, "a primary");
    }
  }

  /** Read the key from a primary that may be down, because the read would otherwise fail. */
  record AskSuspected(NodeId primary) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askSuspected(primary);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("asked", primary, "a suspected primary, because no other node is left");
    }
  }

  /** Read the value behind a primary's digest. */
  record AskAgain(NodeId primary) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askAgain(primary);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note(
          "asked",
          primary,
          "for the value of its digest, because no other replica has returned it");
    }
  }

  /** Read the hints for the key from a fallback. */
  record AskFallback(NodeId fallback) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askFallback(fallback);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note(
          "asked", fallback, "a fallback, for its hints, because a primary is unreachable or slow");
    }
  }

  /** Read the hints for the key from a fallback, which may have the versions of a token. */
  record AskForToken(NodeId fallback) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askFallback(fallback);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("asked", fallback, "a fallback, for its hints, which may satisfy the token");
    }
  }

  /** Count a "not found" that does not count toward R, because the replica is unverified. */
  record IgnoreNotFound(NodeId primary) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.ignoreNotFound(primary);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("not_counted", primary, "the replica is unverified");
    }
  }

  record Reply(ReadOutcome outcome) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.reply(outcome);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("responded", self, ExplanationText.outcome(outcome));
    }
  }

  /**
   * Send the merged versions to a stale primary.
   *
   * @param isLate whether the replica was found to be stale only after the reply
   */
  record Repair(NodeId primary, Siblings siblings, boolean isLate) implements ReadEffect {
    @Override
    public void performOn(Shell shell) {
      shell.repair(primary, siblings, isLate);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      String late = isLate ? "; the replica responded after the client had its response" : "";
      trace.note("repaired", primary, "sent " + ExplanationText.versions(siblings) + late);
    }
  }

  /**
   * Performs the effects. It has one method per effect, so that a new effect does not compile until
   * every shell performs it.
   */
  interface Shell {
    void ask(NodeId primary);

    void askForDigest(NodeId primary);

    /**
     * Asks for the value or a digest of it. A node that does not respond for a while has failed.
     */
    void askSuspected(NodeId primary);

    void askAgain(NodeId primary);

    void askFallback(NodeId fallback);

    void ignoreNotFound(NodeId primary);

    void reply(ReadOutcome outcome);

    void repair(NodeId primary, Siblings siblings, boolean isLate);
  }
}
