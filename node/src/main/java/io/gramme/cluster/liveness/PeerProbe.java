package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Requests the {@link ProbeAnswer} of a node at its HTTP address. Thread-safe. The stage completes
 * within about two seconds; it is empty if there was no valid answer.
 */
public interface PeerProbe {

  /**
   * Sends one probe.
   *
   * @param hostAndPort the HTTP address of the node
   * @param asker this node, so that the other node can probe it in return
   * @param isPeer whether an answer is from a peer. The clock of any other process must not count
   */
  CompletionStage<Optional<ProbeAnswer>> probe(
      String hostAndPort, NodeId asker, Predicate<ProbeAnswer> isPeer);
}
