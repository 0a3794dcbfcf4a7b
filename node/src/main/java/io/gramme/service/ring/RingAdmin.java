package io.gramme.service.ring;

import io.gramme.core.model.Endpoint;
import io.gramme.documents.RingExchange;
import io.gramme.documents.TransferStatus;
import io.gramme.service.AdminResult;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The commands with which an operator changes the ring. Thread-safe. Stages complete within
 * seconds, never exceptionally.
 */
public interface RingAdmin {

  /**
   * Creates the first ring from running nodes without a ring, including this one.
   *
   * @param members HTTP addresses of the nodes, each once
   */
  CompletionStage<AdminResult> createRing(List<Endpoint> members);

  /** Stages the join of this node, which has no ring yet, at a member of a ring. */
  CompletionStage<AdminResult> join(Endpoint seed);

  /** Stages a change. It takes effect with {@link #commit}. */
  CompletionStage<AdminResult> stage(MembershipRequest request);

  /** Returns the staged changes. */
  CompletionStage<AdminResult> staged();

  /** Deletes all staged changes. */
  CompletionStage<AdminResult> clear();

  /** Returns the plan for the staged changes: moves, bytes, balance and problems. */
  CompletionStage<AdminResult> plan();

  /**
   * Applies the staged changes to the ring.
   *
   * @param plan the id from {@link #plan}, so that the operator commits the plan that was shown
   * @param force whether to commit despite the problems and risks that the plan lists
   */
  CompletionStage<AdminResult> commit(String plan, boolean force);

  /** The transfers to this node. */
  TransferStatus transfers();

  /** Pauses the transfers to this node, also across restarts, until {@link #resume}. */
  CompletionStage<AdminResult> pause();

  /** Resumes the transfers to this node. */
  CompletionStage<AdminResult> resume();

  /** Returns the ring for a node without one. */
  CompletionStage<AdminResult> ringSnapshot();

  /**
   * Processes a request of another node: a ring with this node as a member, or a node that joins.
   *
   * @throws IllegalArgumentException if the request is invalid, with a message for the sender
   */
  CompletionStage<AdminResult> accept(RingExchange request);
}
