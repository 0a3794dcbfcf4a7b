package io.gramme.node;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.LevelFile;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.service.NodeView;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies users and levels to this node, and stores the levels in their file. A damaged journal
 * does not lower the levels: those of the file apply until the ring has later ones.
 */
final class AccessPublisher implements AccessKeeper.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(AccessPublisher.class);

  private static final AccessCatalog STRICTEST =
      new AccessCatalog(new SecurityLevels(ClientLevel.REQUIRE, AccessLevel.ENFORCE), Map.of());

  private final NodeView view;
  private final LevelFile file;
  private final Runnable whenPublished;
  private final Executor blocking;
  private AccessCatalog last;

  /** Applies the levels of the file. Create it before the journal is read. */
  AccessPublisher(NodeView view, LevelFile file, Runnable whenPublished, Executor blocking) {
    this.view = view;
    this.file = file;
    this.whenPublished = whenPublished;
    this.blocking = blocking;
    last = read();
    view.publishLastLevels(last);
  }

  private AccessCatalog read() {
    try {
      return file.read();
    } catch (IOException e) {
      LOG.error(
          "Cannot read the security levels. The node rejects requests until it has read its"
              + " journal: {}",
          e.toString());
      return STRICTEST;
    }
  }

  @Override
  public void behindChanged(boolean isBehind) {
    view.publishBehind(AccessKeeper.PATH, isBehind);
  }

  @Override
  public void published(AccessCatalog catalog) {
    boolean isOutdated = catalog.levelsVersion() < last.levelsVersion();
    AccessCatalog now =
        isOutdated
            ? new AccessCatalog(last.levels(), last.levelsVersion(), catalog.users())
            : catalog;
    boolean isChanged = now.levelsVersion() != last.levelsVersion();
    last = now;
    view.publishAccess(now);
    if (isChanged) blocking.execute(this::store);
    whenPublished.run();
  }

  /** Stores the current levels, so that two changes in a row cannot overtake each other. */
  private synchronized void store() {
    try {
      file.write(view.access());
    } catch (IOException e) {
      LOG.error("Cannot store the security levels for the next start: {}", e.toString());
    }
  }
}
