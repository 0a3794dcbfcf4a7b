package io.gramme.service.security;

import io.gramme.cluster.access.NodeLevel;
import io.gramme.core.model.NodeId;
import io.gramme.service.AdminResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Changes the level of the connections between nodes, step by step. Thread-safe. Stages never
 * complete exceptionally.
 */
public interface NodeLevels {

  /** The service of a node without a certificate. */
  NodeLevels WITHOUT_CERTIFICATE =
      new NodeLevels() {
        private static final String REASON =
            "this node has no certificate: give all nodes one gramme.tls.ring-key-file";

        @Override
        public NodeLevel level() {
          return NodeLevel.OFF;
        }

        @Override
        public CompletionStage<List<String>> blockers(NodeLevel next) {
          return CompletableFuture.completedStage(
              next == NodeLevel.OFF ? List.of() : List.of(REASON));
        }

        @Override
        public boolean hadCertificate(NodeId member) {
          return false;
        }

        @Override
        public CompletionStage<AdminResult> change(NodeLevel next) {
          return CompletableFuture.completedStage(AdminResult.refused(REASON));
        }

        @Override
        public void raise() {}

        @Override
        public List<String> reasonsAgainstLowering() {
          return List.of();
        }
      };

  /** The level that this node applies now. */
  NodeLevel level();

  /**
   * The reasons why the ring cannot change to a level now, each with the name of the member. Empty
   * if it can.
   */
  CompletionStage<List<String>> blockers(NodeLevel next);

  /**
   * Whether another member had a certificate at its last known start. If it is unreachable, it
   * adopts the levels when it returns.
   */
  boolean hadCertificate(NodeId member);

  /**
   * Checks and performs one step, up or down. The stage completes when all reachable members apply
   * the new level.
   */
  CompletionStage<AdminResult> change(NodeLevel next);

  /** Takes the next step up if the ring is ready for it. Call it at regular intervals. */
  void raise();

  /** The members whose settings forbid a lower level of any kind, each in a sentence. */
  List<String> reasonsAgainstLowering();
}
