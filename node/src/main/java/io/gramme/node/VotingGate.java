package io.gramme.node;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.service.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides whether the vnodes may vote after a start. Only a peer can show that the data directory
 * is an old copy, and a peer that has missed its last votes cannot. The vnodes therefore wait for
 * one peer, and briefly for the others. A majority needs a peer anyway, unless each key has one
 * replica. Thread-safe.
 */
final class VotingGate implements BooleanSupplier {

  /** The longest wait for further peers after the first. */
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final NodeView view;
  private final LongSupplier nanos;
  private final Set<NodeId> checkedBy = ConcurrentHashMap.newKeySet();
  private volatile long firstCheckNanos;
  private volatile boolean isOpen;

  /**
   * @param nanos a monotonic clock
   */
  VotingGate(NodeView view, LongSupplier nanos) {
    this.view = view;
    this.nanos = nanos;
  }

  /** {@link ComparedDisk#checkStart} has run for a peer, and has ended the votes of a copy. */
  void onStartChecked(NodeId peer) {
    if (checkedBy.isEmpty()) firstCheckNanos = nanos.getAsLong();
    checkedBy.add(peer);
  }

  @Override
  public boolean getAsBoolean() {
    return isChecked()
        || view.membershipStatus().mayServe()
            && view.ring().filter(VotingGate::needsNoPeer).isPresent();
  }

  /** Whether this node may serve, and its peers have checked this start. */
  boolean isChecked() {
    if (!isOpen && view.ring().filter(this::isCheckedIn).isPresent()) isOpen = true;
    return isOpen && view.membershipStatus().mayServe();
  }

  private boolean isCheckedIn(Ring ring) {
    if (checkedBy.isEmpty()) return false;
    // This node is always one of them.
    List<NodeId> missing =
        ring.participants().stream().filter(it -> !checkedBy.contains(it)).toList();
    return missing.size() <= 1
        || view.isSettled() && missing.stream().noneMatch(view.peers()::isReachable)
        || nanos.getAsLong() - firstCheckNanos >= TIMEOUT.toNanos();
  }

  private static boolean needsNoPeer(Ring ring) {
    return ring.version().replicas() == 1 || ring.participants().size() == 1;
  }
}
