package io.gramme.node;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.AccessKeeper;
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
 * does not lower the levels: those of the file apply until the ring has later ones. A closed node
 * applies the strict levels, whatever its ring has.
 */
final class AccessPublisher implements AccessKeeper.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(AccessPublisher.class);

  private final NodeView view;
  private final LevelFile file;
  private final Runnable whenPublished;
  private final Executor blocking;
  private volatile AccessCatalog last;

  /** Applies the levels of the file. Create it before the journal is read. */
  AccessPublisher(NodeView view, LevelFile file, Runnable whenPublished, Executor blocking) {
    this.view = view;
    this.file = file;
    this.whenPublished = whenPublished;
    this.blocking = blocking;
    last = read();
    // The next start must know that the ring of this node, if it has one by then, is closed.
    if (view.exposure().isClosed() && last.levelsVersion() == 0) {
      last = AccessCatalog.INITIAL;
      store();
    }
    view.publishLastLevels(applied(last));
  }

  private AccessCatalog applied(AccessCatalog stored) {
    return view.exposure().isClosed()
        ? new AccessCatalog(SecurityLevels.STRICT, stored.levelsVersion(), stored.users())
        : stored;
  }

  private AccessCatalog read() {
    try {
      return file.read();
    } catch (IOException e) {
      LOG.error(
          "Cannot read the security levels. The node rejects requests until it has read its"
              + " journal: {}",
          e.toString());
      return new AccessCatalog(SecurityLevels.STRICT, Map.of());
    }
  }

  @Override
  public void behindChanged(boolean isBehind) {
    view.publishBehind(AccessKeeper.PATH, isBehind);
  }

  @Override
  public boolean writesFormat6() {
    return view.writesFormat6();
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
    view.publishRingLevels(catalog.levels());
    view.publishAccess(applied(now));
    if (isChanged) blocking.execute(this::store);
    whenPublished.run();
  }

  /** Stores the current levels, so that two changes in a row cannot overtake each other. */
  private synchronized void store() {
    try {
      file.write(last);
    } catch (IOException e) {
      LOG.error("Cannot store the security levels for the next start: {}", e.toString());
    }
  }
}
