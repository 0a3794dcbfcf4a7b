package io.gramme.cli.setup;

import io.gramme.cli.session.NodeSession;

/** One step toward a set-up. */
public interface Change {

  /** The step in the imperative, without a full stop and without a secret. */
  String text();

  /**
   * Sends the step to a node.
   *
   * @throws StoppedException if that fails. After a temporary failure, the step may have taken
   *     effect, and a new comparison shows what is left
   */
  void carryOut(NodeSession session);
}
