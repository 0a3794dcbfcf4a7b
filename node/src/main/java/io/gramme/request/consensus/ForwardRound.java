package io.gramme.request.consensus;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import java.util.List;

/**
 * Finds the one coordinator that runs a request for a contended key: the first prompt primary that
 * responds, or else the origin itself. All nodes ask in the same order, so the requests for a key
 * meet in one queue.
 *
 * <pre>
 *   Asking ──a primary asks for confirmation──► Awaiting ──outcome, or timeout──► Finished
 *     └──no primary before this node responds: the request runs here────────────────▲
 * </pre>
 *
 * <p>No primary can write before its confirmation, so the origin may pass over a silent one. After
 * the confirmation, a write runs again only if its coordinator returns it without an effect.
 */
sealed interface ForwardRound {

  /** What a request does, which decides how long it waits for a silent coordinator. */
  enum Kind {
    READ,
    WRITE,
    /** A write behind which later requests for its key wait at the origin. */
    BLOCKING_WRITE
  }

  /**
   * @param primaries the primaries of the key, in the order of the preference list
   */
  static Step<ForwardRound, Effect> begin(
      List<NodeId> primaries, NodeId self, Reach reach, Kind kind) {
    List<NodeId> candidates =
        primaries.stream()
            .filter(reach::isPrompt)
            .takeWhile(primary -> !primary.equals(self))
            .toList();
    return Asking.first(candidates, kind);
  }

  /** Whether a primary cannot run the request, which has had no effect there and never will. */
  private static boolean isReturned(Decision decision) {
    return decision instanceof Decision.Refused it && it.why() instanceof Refusal.NotReady;
  }

  /** A primary has received the request. */
  Step<ForwardRound, Effect> onConfirm(Address from);

  default Step<ForwardRound, Effect> onDecided(Address from, Decision decision) {
    return Step.to(this);
  }

  /** A node has become unreachable, perhaps for a moment. */
  default Step<ForwardRound, Effect> onSuspected(NodeId node) {
    return onUnreachable(node);
  }

  /** A node is down, or cannot take the request. */
  default Step<ForwardRound, Effect> onUnreachable(NodeId node) {
    return Step.to(this);
  }

  default Step<ForwardRound, Effect> onTimeout() {
    return Step.to(this);
  }

  /**
   * No coordinator is confirmed, so the request has changed nothing.
   *
   * @param candidates the primary that was asked last, then those that follow it
   */
  record Asking(List<NodeId> candidates, Kind kind) implements ForwardRound {

    private static Step<ForwardRound, Effect> first(List<NodeId> candidates, Kind kind) {
      return candidates.isEmpty()
          ? Step.to(new Finished(), new RunHere())
          : Step.to(new Asking(candidates, kind), new Forward(candidates.get(0)));
    }

    @Override
    public Step<ForwardRound, Effect> onConfirm(Address from) {
      return Step.to(new Awaiting(from, kind), new Confirm(from));
    }

    /** A full queue is an outcome: another node would only duel with it. */
    @Override
    public Step<ForwardRound, Effect> onDecided(Address from, Decision decision) {
      return isReturned(decision)
          ? onUnreachable(from.node())
          : Step.to(new Finished(), new Reply(decision));
    }

    @Override
    public Step<ForwardRound, Effect> onUnreachable(NodeId node) {
      return node.equals(candidates.get(0)) ? onTimeout() : Step.to(this);
    }

    @Override
    public Step<ForwardRound, Effect> onTimeout() {
      return first(candidates.subList(1, candidates.size()), kind);
    }
  }

  /** Only the confirmed coordinator can tell the outcome. */
  record Awaiting(Address coordinator, Kind kind) implements ForwardRound {

    /** A coordinator that has only paused still returns the outcome, so a write waits for it. */
    @Override
    public Step<ForwardRound, Effect> onSuspected(NodeId node) {
      return kind == Kind.WRITE ? Step.to(this) : onUnreachable(node);
    }

    @Override
    public Step<ForwardRound, Effect> onConfirm(Address from) {
      return from.equals(coordinator) ? Step.to(this) : Step.to(this, new Withdraw(from));
    }

    @Override
    public Step<ForwardRound, Effect> onDecided(Address from, Decision decision) {
      if (!from.equals(coordinator)) return Step.to(this);
      return Step.to(new Finished(), isReturned(decision) ? new RunHere() : new Reply(decision));
    }

    @Override
    public Step<ForwardRound, Effect> onUnreachable(NodeId node) {
      return node.equals(coordinator.node()) ? Step.to(this, new ShortenWait()) : Step.to(this);
    }

    @Override
    public Step<ForwardRound, Effect> onTimeout() {
      return Step.to(
          new Finished(), kind == Kind.READ ? new RunHere() : new Reply(Decision.Refused.UNKNOWN));
    }
  }

  /** The request is not forwarded, or not any more. */
  record Finished() implements ForwardRound {

    @Override
    public Step<ForwardRound, Effect> onConfirm(Address from) {
      return Step.to(this, new Withdraw(from));
    }
  }

  /** What the round asks its shell to do. */
  sealed interface Effect {
    void performOn(Shell shell);
  }

  /** Sends the request, and starts the replica timeout. */
  record Forward(NodeId to) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.forward(to);
    }
  }

  /** Confirms a coordinator, and waits for it until the request ends. */
  record Confirm(Address to) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.confirm(to);
    }
  }

  record Withdraw(Address to) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.withdraw(to);
    }
  }

  /** Waits only for the replica timeout, in which an outcome may still arrive. */
  record ShortenWait() implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.shortenWait();
    }
  }

  record RunHere() implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.runHere();
    }
  }

  record Reply(Decision decision) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.reply(decision);
    }
  }

  /** Performs the effects. */
  interface Shell {

    void forward(NodeId to);

    void confirm(Address to);

    void withdraw(Address to);

    void shortenWait();

    void runHere();

    void reply(Decision decision);
  }
}
