package io.gramme.repair.enrolment;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import java.time.Duration;

/** An effect of an {@link EnrolmentRound}. */
public sealed interface EnrolmentEffect {
  void performOn(Shell shell);

  /** Asks a replica for its highest promise. {@link EnrolmentRound#onPromise} follows. */
  record AskForPromise(NodeId replica) implements EnrolmentEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askForPromise(replica);
    }
  }

  /** Requests the comparison of this replica with all others. Idempotent for a round. */
  record Compare() implements EnrolmentEffect {
    @Override
    public void performOn(Shell shell) {
      shell.compare();
    }
  }

  /** Writes the voter entry with a sync. The replica then promises only above the floor. */
  record WriteVoterEntry(Floor floor) implements EnrolmentEffect {
    @Override
    public void performOn(Shell shell) {
      shell.writeVoterEntry(floor);
    }
  }

  /** Starts the timer and replaces an earlier one. {@link EnrolmentRound#onTimer} follows. */
  record Await(Duration time) implements EnrolmentEffect {
    @Override
    public void performOn(Shell shell) {
      shell.await(time);
    }
  }

  /** Performs the effects. Each effect has a method, so that no shell can omit one. */
  interface Shell {
    void askForPromise(NodeId replica);

    void compare();

    void writeVoterEntry(Floor floor);

    void await(Duration time);
  }
}
