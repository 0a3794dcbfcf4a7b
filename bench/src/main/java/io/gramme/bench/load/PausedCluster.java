package io.gramme.bench.load;

import io.gramme.bench.process.ProcessFigures;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The nodes of one tree. They are paused while the other tree is measured, so that they use no CPU
 * time.
 *
 * @param targets all nodes, with their process ids
 */
record PausedCluster(List<LoadedNode> targets) {

  private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
  private static final int POLL_MILLIS = 100;

  PausedCluster {
    targets = List.copyOf(targets);
    if (targets.isEmpty() || targets.stream().anyMatch(target -> target.pid() == 0))
      throw new IllegalArgumentException("the pid of a node is missing; use host:port@pid");
  }

  void pause() throws IOException, InterruptedException {
    signal("-STOP");
  }

  /** Continues the nodes, and waits until all are ready. */
  void resume() throws IOException, InterruptedException {
    signal("-CONT");
    long deadline = System.nanoTime() + READY_TIMEOUT.toNanos();
    for (LoadedNode target : targets)
      while (!isReady(target)) {
        if (System.nanoTime() - deadline > 0)
          throw new IOException(target.node() + " is not ready after " + READY_TIMEOUT);
        Thread.sleep(POLL_MILLIS);
      }
  }

  /** The anonymous memory of all nodes together. */
  long anonymousBytes() {
    return targets.stream().mapToLong(each -> ProcessFigures.of(each.pid()).anonymousBytes()).sum();
  }

  private static boolean isReady(LoadedNode target) {
    try {
      return target.open("/health/ready").getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false;
    }
  }

  private void signal(String signal) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("kill", signal));
    targets.forEach(target -> command.add(Long.toString(target.pid())));
    if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0)
      throw new IOException("a node is not running: " + String.join(" ", command) + " failed");
  }
}
