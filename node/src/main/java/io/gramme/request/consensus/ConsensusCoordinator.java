package io.gramme.request.consensus;

import io.gramme.request.coordination.running.CoordinationProtocol;
import io.gramme.request.coordination.running.Coordinator;
import io.gramme.request.coordination.running.RequestEvent;

/**
 * The coordinator of a consensus round, at its origin or at a primary. Its actor runs one request
 * after the other, so an event may be meant for an earlier one.
 */
sealed interface ConsensusCoordinator extends Coordinator
    permits OriginCoordinator, ForwardedCoordinator {

  /** The request before this one has left the key. */
  void onTurn();

  void onMessage(ConsensusProtocol.Addressed message);

  /** Only ordinary writes have this response. */
  @Override
  default void onForwardAnswered(CoordinationProtocol.WriteAnswered answer) {}

  /** The event of {@link #onTurn}. */
  record TurnCame() implements RequestEvent.Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      if (coordinator instanceof ConsensusCoordinator it) it.onTurn();
    }
  }

  /** The event of {@link #onMessage}. */
  record MessageReceived(ConsensusProtocol.Addressed message) implements RequestEvent.Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      if (coordinator instanceof ConsensusCoordinator it) it.onMessage(message);
    }
  }
}
