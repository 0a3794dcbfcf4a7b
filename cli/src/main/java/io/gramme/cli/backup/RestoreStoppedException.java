package io.gramme.cli.backup;

import io.gramme.cli.session.NodeResponse;

/**
 * A restore into a ring cannot continue. The message is for the operator. The exception is
 * unchecked, because it ends the scan of the backups.
 */
final class RestoreStoppedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final NodeResponse.Exit exit;

  RestoreStoppedException(NodeResponse.Exit exit, String message) {
    super(message);
    this.exit = exit;
  }

  /**
   * The failure of a request.
   *
   * @param what the subject of the sentence, before the reasons of the response
   */
  static RestoreStoppedException of(String what, NodeResponse response) {
    boolean isUnreachable = response.exit() == NodeResponse.Exit.UNREACHABLE;
    return new RestoreStoppedException(
        isUnreachable ? NodeResponse.Exit.UNREACHABLE : NodeResponse.Exit.REFUSED,
        what + ": " + String.join("; ", response.reasons()));
  }

  NodeResponse.Exit exit() {
    return exit;
  }
}
