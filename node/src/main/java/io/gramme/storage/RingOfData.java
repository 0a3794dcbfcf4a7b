package io.gramme.storage;

import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that names the ring to which the records of a data directory belong. Without it, a node
 * that has lost its journal would bring them into any ring. Earlier versions ignore it. Not
 * thread-safe.
 */
public final class RingOfData {

  static final String FILE = "ring-identity";

  private static final Logger LOG = LoggerFactory.getLogger(RingOfData.class);

  private final DurableFile file;
  private RingIdentity stored = RingIdentity.NONE;

  /**
   * @param root the data directory
   */
  public RingOfData(Path root) {
    this.file = new DurableFile(root.resolve(FILE));
  }

  /** Follows the identity in the journal. After a failure, the next call tries again. */
  public void follow(RingIdentity identity) {
    if (identity.isNone() || identity.equals(stored)) return;
    try {
      if (!file.exists() || read().filter(identity::equals).isEmpty())
        file.replace(identity.root().hex() + " " + identity.founders() + "\n");
      stored = identity;
    } catch (IOException e) {
      LOG.warn("Cannot write {}: {}", file.path(), e.toString());
    }
  }

  /** The reason why a node whose journal has no ring must not take this one; empty if it may. */
  public Optional<String> objectionTo(RingIdentity offered) {
    if (!file.exists()) return Optional.empty();
    Optional<RingIdentity> own = read();
    if (own.filter(it -> !it.excludes(offered)).isPresent()) return Optional.empty();
    return Optional.of(
        ("this node has lost its journal, and its data belongs to %s. Start it with a seed of that"
                + " ring, or with an empty data directory. If you delete its file %s, its keys mix"
                + " with those of any ring")
            .formatted(own.map(it -> "another ring, " + it).orElse("an unknown ring"), FILE));
  }

  /** Empty if the file is damaged. */
  private Optional<RingIdentity> read() {
    try {
      String[] parts = file.text().replace("\n", "").split(" ", -1);
      if (parts.length != 2) return Optional.empty();
      return Optional.of(new RingIdentity(new RingId(parts[0]), parts[1]));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
