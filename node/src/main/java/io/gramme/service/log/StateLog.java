package io.gramme.service.log;

import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.service.NodeView;
import io.gramme.service.status.Admin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one sentence for each change in the state of the ring, the peers, the hints and this node. A
 * state that ends between two samples has no line. Thread-safe.
 */
public final class StateLog {

  private static final Logger LOG = LoggerFactory.getLogger(StateLog.class);

  private final NodeId self;
  private final NodeView view;
  private final Supplier<Admin.Readiness> readiness;
  private final RingLines ringLines;
  private final Map<NodeId, PeerLines> peerLines = new HashMap<>();
  private final Map<NodeId, HintLines> hintLines = new HashMap<>();
  private boolean isReady;
  private boolean isStopping;

  public StateLog(NodeId self, NodeView view, Supplier<Admin.Readiness> readiness) {
    this.self = self;
    this.view = view;
    this.readiness = readiness;
    this.ringLines = new RingLines(self, view.nowMillis());
  }

  /** Logs what has changed since the last call. Call it about once a second. */
  public synchronized void sample() {
    if (isStopping) return;
    long now = view.nowMillis();
    RingState state = view.state();
    if (state.ring().isPresent()) {
      Ring ring = state.ring().get();
      write(ringLines.next(ring, state.staged().inOrder(), view.isNewRing(), now));
      samplePeers(ring.participants().contains(self) ? ring.participants() : Set.of(), now);
      sampleHints(now);
    }
    if (!view.isRestarting()) sampleReadiness();
  }

  /**
   * Logs the last changes and the stop. The loss of the peers that follows is no news.
   *
   * @param isRemoved whether the Pekko cluster has removed this start of the node
   */
  public synchronized void onStopping(boolean isRemoved) {
    sample();
    isStopping = true;
    if (isRemoved) LOG.warn("This node stops, because the Pekko cluster has removed it.");
    else LOG.info(view.isRestarting() ? "This node restarts its actors." : "This node stops.");
  }

  private void samplePeers(Set<NodeId> participants, long now) {
    // An answer is published before the peers that follow from it, so it is read after them.
    Peers peers = view.peers();
    Map<NodeId, ProbeAnswer> answers = view.probeAnswers();
    peerLines.keySet().retainAll(participants);
    for (NodeId peer : participants.stream().filter(it -> !it.equals(self)).sorted().toList()) {
      OptionalLong start =
          answers.containsKey(peer)
              ? OptionalLong.of(answers.get(peer).startCount())
              : OptionalLong.empty();
      PeerLines lines = peerLines.computeIfAbsent(peer, it -> new PeerLines(it, now));
      write(lines.next(peers.isReachable(peer), start, now));
    }
  }

  private void sampleHints(long now) {
    for (var entry : view.hints().targets().entrySet()) {
      NodeId target = entry.getKey();
      boolean isReachable = target.equals(self) || view.peers().isReachable(target);
      HintLines lines = hintLines.computeIfAbsent(target, HintLines::new);
      write(lines.next(entry.getValue().hints(), entry.getValue().delivered(), isReachable, now));
    }
  }

  private void sampleReadiness() {
    Admin.Readiness now = readiness.get();
    if (now.isReady() == isReady) return;
    isReady = now.isReady();
    if (isReady) LOG.info("This node is ready as {}.", self);
    // A node that is no member has logged its reason with its membership status.
    else if (view.membershipStatus().mayServe())
      LOG.warn("This node is not ready: {}.", String.join("; ", now.reasons()));
  }

  private static void write(List<Line> lines) {
    for (Line line : lines)
      if (line.isWarning()) LOG.warn("{}", line.text());
      else LOG.info("{}", line.text());
  }
}
