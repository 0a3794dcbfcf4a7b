package io.gramme.service.security;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.LevelFile;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.tls.RingKeyFile;
import io.gramme.cluster.tls.RingLevelFile;
import io.gramme.config.Exposure;
import io.gramme.storage.journal.JournalCopy;
import io.gramme.storage.journal.PartialJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What a data directory says about the protection of its ring, without its journal being opened.
 *
 * @param root the data directory
 */
public record StoredProtection(Path root) {

  /** The reason why a node must not start on this directory; empty if it may. */
  public Optional<String> objectionTo(Exposure exposure) {
    AccessCatalog stored = levels();
    boolean isOpenRing = !stored.levels().isEnforced() && (stored.levelsVersion() > 0 || hasRing());
    if (!exposure.isClosed() || !isOpenRing) return Optional.empty();
    return Optional.of(
        "The ring of this node serves clients without a user, and %s. To keep it open, set gramme.open = true, or the variable GRAMME_OPEN=true, at each member. To close it afterwards, see \"Close an open ring\" in docs/operate/secure.md. The data is unchanged"
            .formatted(
                exposure.isExposed() ? "other machines reach this node" : "gramme.open is false"));
  }

  /** Whether the node has last required TLS and a user. */
  public boolean isEnforced() {
    return levels().levels().isEnforced();
  }

  /** Whether the journal has the users and properties of a ring. A damaged one may lack them. */
  private boolean hasRing() {
    return Files.exists(root.resolve(JournalCopy.JOURNAL))
        && !new PartialJournal(root).requiresConfirmation(false);
  }

  /**
   * Deletes what an earlier start as a closed node has left, unless a ring has confirmed it. The
   * node can then join an open ring.
   */
  public void forgetInitialState() throws IOException {
    if (!levels().equals(AccessCatalog.INITIAL) || FounderFlag.in(root).isSet()) return;
    if (!hasRing()) {
      RingKeyFile.in(root).delete();
      RingLevelFile between = new RingLevelFile(root);
      if (between.isStrict()) between.resetToNew();
    }
    LevelFile.in(root).delete();
  }

  /** A node with an unreadable file rejects clients until it has read its journal. */
  private AccessCatalog levels() {
    try {
      return LevelFile.in(root).read();
    } catch (IOException e) {
      return new AccessCatalog(SecurityLevels.STRICT, Map.of());
    }
  }
}
