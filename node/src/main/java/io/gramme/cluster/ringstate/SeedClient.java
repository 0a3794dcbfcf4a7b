package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.core.ring.plan.Change;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Sends requests to seeds, to join their ring or to find members of this node's ring. Thread-safe.
 * The stages complete within about two seconds and never exceptionally.
 */
public interface SeedClient extends CertificateProblems {

  /**
   * Requests the description of a seed.
   *
   * @return empty if no node answered
   */
  CompletionStage<Optional<NodeDescriptor>> identify(String hostAndPort);

  /**
   * Requests the ring of a seed.
   *
   * @param hostAndPort the HTTP address of the seed
   * @return the bytes of a {@link RingSnapshot}; empty if the seed has no ring or does not answer
   */
  CompletionStage<Optional<byte[]>> ringSnapshot(String hostAndPort);

  /**
   * Asks a seed to stage a change, usually this node's {@link Change.Join}.
   *
   * @param self this node
   * @return the result
   */
  CompletionStage<Reply> stage(String hostAndPort, Change change, NodeDescriptor self);

  /** The response of a seed. */
  sealed interface Reply {}

  /** The change is staged. An operator has to commit it. */
  record Staged() implements Reply {}

  /** The seed rejects the change, for this reason. */
  record Refused(String message) implements Reply {}

  /** There was no valid answer. */
  record NoAnswer() implements Reply {}
}
