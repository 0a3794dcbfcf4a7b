package io.gramme.request.consensus;

import io.gramme.core.causality.Version;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.List;

/** What a {@link ConsensusRound} asks its shell to do. */
public sealed interface ConsensusEffect {

  void performOn(Shell shell);

  /** Performs the effects. */
  interface Shell {

    void prepare(Prepare prepare);

    void accept(Accept accept);

    void startTimer(Duration delay);

    void retry(Retry retry);

    void awaitTurn();

    void awaitConfirmation();

    void reply(Decision decision);
  }

  /**
   * Sends {@code Prepare}.
   *
   * @param phase number that the responses must repeat
   * @param valueBytes size of a large value that each response must contain; 0 if none is known
   */
  record Prepare(int phase, List<NodeId> to, long stamp, long ballot, long valueBytes)
      implements ConsensusEffect {
    @Override
    public void performOn(Shell shell) {
      shell.prepare(this);
    }
  }

  /**
   * Sends {@code Accept}.
   *
   * @param phase number that the responses must repeat
   */
  record Accept(int phase, List<NodeId> to, long stamp, Version proposal)
      implements ConsensusEffect {
    @Override
    public void performOn(Shell shell) {
      shell.accept(this);
    }
  }

  /** Replaces the round's one timer. */
  record StartTimer(Duration delay) implements ConsensusEffect {
    @Override
    public void performOn(Shell shell) {
      shell.startTimer(delay);
    }
  }

  /** Begins the next attempt after a random pause, which separates two rounds in a duel. */
  record Retry(Duration maxPause, boolean hasLostDuel) implements ConsensusEffect {
    static final Retry AT_ONCE = new Retry(Duration.ZERO, false);

    @Override
    public void performOn(Shell shell) {
      shell.retry(this);
    }
  }

  /** A read needs a ballot. Its next attempt begins when no other round has the key. */
  record AwaitTurn() implements ConsensusEffect {
    @Override
    public void performOn(Shell shell) {
      shell.awaitTurn();
    }
  }

  /** Leaves the key to other rounds until the origin has confirmed the forwarded write. */
  record AwaitConfirmation() implements ConsensusEffect {
    @Override
    public void performOn(Shell shell) {
      shell.awaitConfirmation();
    }
  }

  /** Ends the request. */
  record Reply(Decision decision) implements ConsensusEffect {
    @Override
    public void performOn(Shell shell) {
      shell.reply(decision);
    }
  }
}
