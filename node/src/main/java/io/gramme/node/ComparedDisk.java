package io.gramme.node;

import io.gramme.cluster.liveness.OwnDisk;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.repair.reaping.ReapMarks;
import io.gramme.replica.vnode.Fences;
import io.gramme.service.NodeView;
import io.gramme.storage.CarryOver;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.DiskFormat;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.CarriedVersions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
  private final Fences fences;
  private final Executor blocking;
  private final Runnable restart;
  private final Duration grace;
  private final long startMillis;
  private volatile boolean mayServe;
  private volatile boolean isCopied;

  /**
   * @param grace the minimum age of reaped tombstones
   * @param blocking runs disk writes
   * @param restart restarts the node
   */
  ComparedDisk(
      DataDirectory directory,
      DataDirectory hints,
      NodeView view,
      Fences fences,
      Duration grace,
      Executor blocking,
      Runnable restart) {
    this.directory = directory;
    this.hints = hints;
    this.view = view;
    this.fences = fences;
    this.blocking = blocking;
    this.restart = restart;
    this.grace = grace;
    this.startMillis = view.nowMillis();
    fences.setUnjudgedBackup(directory.keptData().isUnjudgedBackup());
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
  public boolean isIncompleteBackup() {
    return directory.repairs().isIncompleteBackup();
  }

  @Override
  public boolean isUnjudgedBackup() {
    return fences.isUnjudgedBackup();
  }

  @Override
  public void onBackupJudged() {
    fences.setUnjudgedBackup(false);
    blocking.execute(directory.keptData()::clearUnjudgedBackup);
  }

  @Override
  public boolean isCurrentByTime() {
    return directory.reaping().isCurrentAt(view.nowMillis());
  }

  @Override
  public List<List<NodeId>> primaries() {
    return view.ring().map(Ring::primaries).orElse(List.of());
  }

  @Override
  public boolean isParticipant() {
    return view.ring().filter(it -> it.participants().contains(directory.nodeId())).isPresent();
  }

  @Override
  public void rememberUse() {
    directory.keptData().recordUse(view.nowMillis());
  }

  @Override
  public void forgetUse() {
    directory.keptData().clearUse();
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
  public void setAside(String reason, long agreed, Set<Integer> needed) {
    LOG.error("The data of this node is outdated: {}. The node sets it aside and restarts", reason);
    new CarryOver(directory).request(new CarriedVersions(carriedSinceMillis(agreed), needed));
    directory.requestSetAside(reason);
    restart.run();
  }

  private long carriedSinceMillis(long agreed) {
    long beforeUse =
        CarriedVersions.beforeUseMillis(
            directory.keptData().usedSinceMillis(), agreed, startMillis, grace);
    DiskFormat format = directory.format();
    // Beside members of 0.6.0, no time bounds the reapings. A waiting backup has taken no writes.
    if (!format.isLatest() || isUnjudgedBackup()) return beforeUse;
    return CarriedVersions.notAfterReaping(beforeUse, agreed, format.firstHorizon());
  }
}
