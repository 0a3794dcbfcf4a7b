package io.gramme.cli.session;

/**
 * A command with many requests cannot continue. The message is for the operator. The exception is
 * unchecked, because it ends the scan of backups, files or keys.
 */
public final class StoppedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final NodeResponse.Exit exit;

  public StoppedException(NodeResponse.Exit exit, String message) {
    super(message);
    this.exit = exit;
  }

  /**
   * The failure of a request.
   *
   * @param what the subject of the sentence, before the reasons of the response
   */
  public static StoppedException of(String what, NodeResponse response) {
    return new StoppedException(
        response.isDone() ? NodeResponse.Exit.REFUSED : response.exit(),
        what + ": " + String.join("; ", response.reasons()));
  }

  public NodeResponse.Exit exit() {
    return exit;
  }
}
