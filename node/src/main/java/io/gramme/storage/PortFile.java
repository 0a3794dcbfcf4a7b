package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Records which Artery port the last start has used. The starts of a node use the ports in turn, so
 * that each is a new member of the Pekko cluster.
 *
 * @param root the data directory
 */
public record PortFile(Path root) {

  /** The number of Artery ports of a node. */
  public static final int PORTS = 16;

  /**
   * Takes the next port, synced.
   *
   * @param lastStart the count of the last start. It names the last port if the file is missing or
   *     malformed, because versions without the file use the count modulo {@link #PORTS}
   * @return the distance of the port from the base port
   */
  int advance(int lastStart) throws IOException {
    DurableFile file = new DurableFile(root.resolve("port"));
    int next = Math.floorMod(file.number().orElse(lastStart) + 1, PORTS);
    file.replace(next + "\n");
    return next;
  }
}
