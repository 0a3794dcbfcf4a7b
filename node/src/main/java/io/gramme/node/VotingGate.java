package io.gramme.node;

import io.gramme.core.ring.Ring;
import io.gramme.service.NodeView;
import java.util.function.BooleanSupplier;

/**
 * Decides whether the vnodes may vote after a start. Only a peer can show that the data directory
 * is an old copy, so they wait for the first one. A majority needs a peer anyway, unless each key
 * has one replica. Thread-safe.
 */
final class VotingGate implements BooleanSupplier {

  private final NodeView view;
  private volatile boolean isStartChecked;

  VotingGate(NodeView view) {
    this.view = view;
  }

  /** {@link ComparedDisk#checkStart} has run, and has ended the votes of a copy. */
  void onStartChecked() {
    isStartChecked = true;
  }

  @Override
  public boolean getAsBoolean() {
    return view.membershipStatus().mayServe()
        && (isStartChecked || view.ring().filter(VotingGate::needsNoPeer).isPresent());
  }

  private static boolean needsNoPeer(Ring ring) {
    return ring.version().replicas() == 1 || ring.participants().size() == 1;
  }
}
