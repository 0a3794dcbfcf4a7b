package io.gramme.node;

import io.gramme.cluster.liveness.OwnDisk;
import io.gramme.core.model.ReapMark;
import io.gramme.repair.reaping.ReapMarks;
import io.gramme.service.NodeView;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.files.StorageFailedException;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory, with the effects of {@link io.gramme.cluster.liveness.DiskCheck}. Before the
 * comparison ends, the node rejects requests of clients and takes no part in reaping. Thread-safe.
 */
final class ComparedDisk implements OwnDisk, ReapMarks.Disk {

  private static final Logger LOG = LoggerFactory.getLogger(ComparedDisk.class);

  private final DataDirectory directory;
  private final DataDirectory hints;
  private final NodeView view;
  private final Executor blocking;
  private final Runnable restart;
  private volatile boolean mayServe;
  private volatile boolean isCopied;
  private volatile boolean hasEarlierWrites;
  private volatile boolean isUnjudgedBackup;

  /**
   * @param blocking runs disk writes
   * @param restart restarts the node
   */
  ComparedDisk(
      DataDirectory directory,
      DataDirectory hints,
      NodeView view,
      Executor blocking,
      Runnable restart) {
    this.directory = directory;
    this.hints = hints;
    this.view = view;
    this.blocking = blocking;
    this.restart = restart;
    this.hasEarlierWrites = directory.keptData().hasWrites();
    this.isUnjudgedBackup = directory.keptData().isUnjudgedBackup();
    // A new directory has no data that could be outdated.
    view.publishComparingDisk(mark().stored() > 0);
  }

  @Override
  public ReapMark mark() {
    return directory.reaping().mark();
  }

  @Override
  public boolean isEmptied() {
    return directory.repairs().isEmptied();
  }

  @Override
  public boolean hasUnrepairedOutdatedData() {
    return directory.keptData().isUnrepaired();
  }

  @Override
  public boolean isUnjudgedBackup() {
    return isUnjudgedBackup;
  }

  @Override
  public void onBackupJudged() {
    isUnjudgedBackup = false;
    blocking.execute(directory.keptData()::clearUnjudgedBackup);
  }

  @Override
  public boolean isCurrentByTime() {
    return directory.reaping().isCurrentAt(view.nowMillis());
  }

  @Override
  public int replicas() {
    return view.ring().map(it -> it.version().replicas()).orElse(1);
  }

  @Override
  public boolean isParticipant() {
    return view.ring().filter(it -> it.participants().contains(directory.nodeId())).isPresent();
  }

  @Override
  public boolean hasAcknowledgedWrites() {
    return view.hasAcknowledgedWrites() || hasEarlierWrites && isRestored();
  }

  private boolean isRestored() {
    return directory.repairs().isRestored() || view.state().identity().isOpen();
  }

  @Override
  public boolean hasEarlierWrites() {
    return hasEarlierWrites;
  }

  @Override
  public void rememberWrites() {
    if (hasEarlierWrites || !view.hasAcknowledgedWrites()) return;
    hasEarlierWrites = true;
    blocking.execute(this::storeWrites);
  }

  @Override
  public void forgetWrites() {
    if (!hasEarlierWrites) return;
    hasEarlierWrites = false;
    blocking.execute(this::storeWrites);
  }

  /** Two of these tasks can run in any order. */
  private synchronized void storeWrites() {
    if (hasEarlierWrites) directory.keptData().recordWrites();
    else directory.keptData().clearWrites();
  }

  @Override
  public void hold() {
    mayServe = false;
    view.publishComparingDisk(true);
  }

  @Override
  public void reportOutdated() {
    directory.keptData().recordOutdated();
  }

  @Override
  public void serve() {
    if (mayServe) return;
    mayServe = true;
    view.publishComparingDisk(false);
  }

  @Override
  public void follow(ReapMark higher) {
    blocking.execute(() -> store(higher));
  }

  @Override
  public boolean isCompared() {
    return mayServe;
  }

  @Override
  public long ringEpoch() {
    return view.state().ring().map(it -> it.version().epoch()).orElse(0L);
  }

  @Override
  public Optional<ReapMark> store(ReapMark higher) {
    try {
      return Optional.of(directory.reaping().store(higher));
    } catch (StorageFailedException e) {
      LOG.warn("Cannot store the reap mark: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Receives the latest start and sync mark of this node that a member knows. If one came from the
   * directory that this one is a copy of, the node restarts. It keeps its data, and its peers
   * repair it. May block briefly, which is safe because the node does not serve clients yet.
   */
  void checkStart(long knownStart, long knownMark) {
    try {
      if (isCopied || !directory.copies().repairIfCopied(knownStart, knownMark)) return;
      isCopied = true;
      hints.onHintsCopied();
      restart.run();
    } catch (StorageFailedException e) {
      LOG.error(
          "Cannot mark the data as a copy; the node continues without repair: {}", e.getMessage());
    }
  }

  /**
   * Restarts the node with a start count above one that its ring knows. It does nothing while the
   * ports open, which would fail without actors. May block briefly, like {@link #checkStart}.
   */
  void exceedStart(long knownStart) {
    try {
      if (isCopied || !view.arePortsOpen() || !directory.copies().exceedStart(knownStart)) return;
      isCopied = true;
      hints.onHintsCopied();
      restart.run();
    } catch (StorageFailedException e) {
      LOG.error("Cannot raise the start count, so the ring rejects this node: {}", e.getMessage());
    }
  }

  @Override
  public void restartAsOutdated(long agreed) {
    LOG.warn("The data of this node is outdated. It restarts, and waits for further members");
    store(new ReapMark(0, agreed));
    restart.run();
  }

  @Override
  public void setAside(String reason) {
    LOG.error("The data of this node is outdated: {}. The node sets it aside and restarts", reason);
    directory.requestSetAside(reason);
    restart.run();
  }
}
