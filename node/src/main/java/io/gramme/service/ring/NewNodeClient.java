package io.gramme.service.ring;

import io.gramme.cluster.ringstate.CertificateProblems;
import io.gramme.core.model.Endpoint;
import io.gramme.service.Introduction;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The client for nodes that have no ring. The front end implements it. Thread-safe. The stages
 * complete within 30 s, never exceptionally.
 */
public interface NewNodeClient extends CertificateProblems {

  /** Reads the introduction of a node; empty if no node of this kind answers. */
  CompletionStage<Optional<Introduction>> meet(Endpoint node);

  /**
   * Sends a ring of which the node is a member.
   *
   * @param snapshot the bytes of a {@link io.gramme.cluster.ringstate.RingSnapshot}
   * @return whether the node has accepted it
   */
  CompletionStage<Boolean> deliver(Endpoint node, byte[] snapshot);
}
