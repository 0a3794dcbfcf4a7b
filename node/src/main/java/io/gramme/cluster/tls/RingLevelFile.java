package io.gramme.cluster.tls;

import io.gramme.cluster.access.NodeLevel;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The level in the data directory. A node needs it before it can read its journal.
 *
 * @param root the data directory
 */
public record RingLevelFile(Path root) {

  private static final Logger LOG = LoggerFactory.getLogger(RingLevelFile.class);
  private static final RingLevel NEW = new RingLevel(NodeLevel.SPEAK, 0);

  /**
   * Reads the level. Without a file, a node that has run before is a member that has received its
   * certificate, and its peers may have none yet. A new node encrypts, because each ring with
   * certificates accepts that.
   */
  RingLevel read() {
    if (file().exists()) {
      try {
        String text = file().text();
        return RingLevel.parse(text)
            .orElseThrow(() -> new IOException("\"" + text.trim() + "\" is not a level"));
      } catch (IOException e) {
        LOG.error("{} is unreadable; the node encrypts and asks its peers for the level", this, e);
        return NEW;
      }
    }
    boolean hasRun = Files.exists(root.resolve("journal"));
    // Members do not adopt the level of a node that joins.
    return hasRun ? new RingLevel(NodeLevel.ACCEPT, 1) : NEW;
  }

  /** Whether the file has {@link RingLevel#STRICT}. */
  public boolean isStrict() {
    return file().exists() && read().equals(RingLevel.STRICT);
  }

  /** Stores {@link RingLevel#STRICT}. */
  public void writeStrict() throws IOException {
    file().replace(RingLevel.STRICT + "\n");
  }

  public boolean exists() {
    return file().exists();
  }

  /** Stores the level of a new node that may be open. */
  public void resetToNew() throws IOException {
    file().replace(NEW + "\n");
  }

  /** Stores the level. If that fails, the node still applies it until it stops. */
  void write(RingLevel level) {
    try {
      file().replace(level + "\n");
    } catch (IOException e) {
      LOG.error("The level {} is not stored in {}", level, this, e);
    }
  }

  private DurableFile file() {
    return new DurableFile(root.resolve("tls-level"));
  }

  @Override
  public String toString() {
    return file().path().toString();
  }
}
