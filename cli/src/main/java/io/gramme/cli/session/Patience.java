package io.gramme.cli.session;

import java.time.Duration;

/** Repeats a request that has no further effect, while nodes are still starting or busy. */
public final class Patience {

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private Patience() {}

  /** Returns the first response that is not a 503, or the last one after a minute. */
  public static NodeResponse untilAnswered(NodeSession session, WatchLoop.Query request)
      throws NodeUnreachableException {
    long end = System.nanoTime() + LIMIT.toNanos();
    NodeResponse response = request.send();
    for (long left = LIMIT.dividedBy(PAUSE);
        left > 0 && response.exit() == NodeResponse.Exit.UNREACHABLE && System.nanoTime() < end;
        left--) {
      session.console().progress(String.join("; ", response.reasons()));
      session.console().pause(PAUSE);
      response = request.send();
    }
    return response;
  }
}
