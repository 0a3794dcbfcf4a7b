package io.gramme.service.backup;

import io.gramme.buckets.BucketCatalog;
import io.gramme.documents.overview.CurrentImport;
import io.gramme.model.NodeId;
import io.gramme.ring.Ring;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.backup.BackupAge;
import io.gramme.storage.backup.BackupCoverage;
import io.gramme.storage.backup.BackupManifest.RingInfo;
import io.gramme.storage.backup.BackupRepository;
import io.gramme.storage.backup.NodeBackup;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates backups of this node, one at a time, in a separate thread. */
public final class BackupService implements Backups {

  private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);

  /**
   * The settings of backups.
   *
   * @param backup the directories and the repository; empty if no backup directory is configured
   * @param bytesPerSecond maximum rate
   * @param grace minimum age of reaped tombstones, which the manifest records
   * @param checkEvery the time between two searches for the newest backup, which other programs can
   *     delete
   */
  public record Settings(
      List<NodeBackup> backup, long bytesPerSecond, Duration grace, Duration checkEvery) {

    private static final Duration CHECK_EVERY = Duration.ofSeconds(30);

    public Settings {
      backup = List.copyOf(backup);
    }

    public Settings(List<NodeBackup> backup, long bytesPerSecond, Duration grace) {
      this(backup, bytesPerSecond, grace, CHECK_EVERY);
    }
  }

  private static final String STATE = "state";

  private final Settings settings;
  private final NodeView view;
  private final Function<RecordBatch, CompletionStage<AdminResult>> recordImport;
  private final ImportProgress imports;
  private final AtomicReference<Optional<Thread>> running = new AtomicReference<>(Optional.empty());
  private final ScheduledExecutorService watcher =
      Executors.newSingleThreadScheduledExecutor(BackupService::thread);
  private boolean isUnreadable;
  private volatile SortedMap<String, Object> last = stateOf("none");
  private volatile boolean stopped;
  private volatile long bytesPerSecond;

  /**
   * @param view holds the current ring
   * @param recordImport implements {@link Backups#take}
   */
  public BackupService(
      Settings settings,
      NodeView view,
      Function<RecordBatch, CompletionStage<AdminResult>> recordImport) {
    this.settings = settings;
    this.bytesPerSecond = settings.bytesPerSecond();
    this.view = view;
    this.recordImport = recordImport;
    this.imports = new ImportProgress(view::nowMillis);
    for (NodeBackup backup : settings.backup()) watch(backup.repository());
  }

  /** The disk of the backups can be slow or hang, and the node must start without it. */
  private void watch(BackupRepository repository) {
    view.publishNewestBackup(Instant.MIN);
    watcher.scheduleWithFixedDelay(
        () -> publishNewest(repository),
        0,
        settings.checkEvery().toMillis(),
        TimeUnit.MILLISECONDS);
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(task, "backup");
    thread.setDaemon(true);
    return thread;
  }

  /** A folder that cannot be read has no backup that an operator could restore. */
  private synchronized void publishNewest(BackupRepository repository) {
    try {
      Instant now = Instant.ofEpochMilli(view.nowMillis());
      view.publishNewestBackup(repository.newestComplete(now).orElse(Instant.MIN));
      isUnreadable = false;
    } catch (StorageFailedException | UncheckedIOException e) {
      view.publishNewestBackup(Instant.MIN);
      if (!isUnreadable) LOG.warn("The backups cannot be read: {}", e.getMessage());
      isUnreadable = true;
    }
  }

  @Override
  public SortedMap<String, Object> current() {
    return Collections.unmodifiableSortedMap(last);
  }

  @Override
  public SortedMap<String, Object> tree() {
    SortedMap<String, Object> tree = new TreeMap<>(last);
    tree.put("folder", "");
    tree.put("backups", List.of());
    for (NodeBackup backup : settings.backup()) {
      tree.put("folder", backup.repository().folder().toString());
      tree.put(
          "backups",
          backup.repository().manifests().stream()
              .map(each -> each.getFileName().toString())
              .toList());
    }
    return tree;
  }

  @Override
  public Optional<SortedMap<String, Object>> coverage(Set<NodeId> members, Set<NodeId> unrepaired) {
    Optional<Ring> ring = view.ring();
    Optional<BucketCatalog> catalog = view.catalog();
    if (ring.isEmpty() || catalog.isEmpty()) return Optional.empty();
    List<BackupCoverage.Source> sources =
        members.stream()
            .map(
                member ->
                    new BackupCoverage.Source(
                        member, ring.get(), unrepaired.contains(member), BackupAge.NEW))
            .toList();
    return Optional.of(BackupCoverage.ofUnread(ring.get(), catalog.get(), sources).tree());
  }

  @Override
  public AdminResult begin(int keep) {
    if (settings.backup().isEmpty())
      return AdminResult.refused(
          "no backup directory is configured: set gramme.backup.dir and restart the node");
    Thread thread = thread(() -> run(settings.backup().get(0), keep));
    Optional<Thread> before = running.get();
    boolean isFree = before.isEmpty() || !before.get().isAlive();
    if (!isFree || !running.compareAndSet(before, Optional.of(thread)))
      return AdminResult.refused("another backup of this node is in progress");
    last = running(view.nowMillis());
    thread.start();
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("done", "The backup has begun.");
    return new AdminResult.Done(tree);
  }

  @Override
  public CompletionStage<AdminResult> take(RecordBatch batch) {
    return recordImport.apply(batch);
  }

  @Override
  public void reportImport(int done, int total) {
    imports.add(done, total);
  }

  @Override
  public CurrentImport currentImport() {
    return imports.current();
  }

  /** Changes the maximum rate of the current and the next backups. */
  public void changeRate(long newBytesPerSecond) {
    bytesPerSecond = newBytesPerSecond;
  }

  /** Cancels the current backup when the node stops. */
  public void stop() {
    stopped = true;
    watcher.shutdown();
  }

  private void run(NodeBackup backup, int keep) {
    long beginMillis = view.nowMillis();
    try {
      NodeBackup.Result result =
          backup.run(
              new NodeBackup.Options(ringInfo(), keep, () -> bytesPerSecond, view.isNewRing()),
              beginMillis,
              progress -> last = inFlight(progress, beginMillis),
              () -> stopped);
      publishNewest(backup.repository());
      last = done(result, last);
      LOG.info(
          "Backup {} completed: {} files, {} bytes, {} bytes new; writes were paused for {} µs",
          result.manifest().name(),
          result.manifest().files().size(),
          result.manifest().bytes(),
          result.written(),
          result.writesPausedMicros());
    } catch (DirectoryRefusedException | StorageFailedException | StoreDamagedException e) {
      failed(e);
    } catch (RuntimeException bug) {
      LOG.error("Backup failed unexpectedly", bug);
      failed(bug);
    }
  }

  private RingInfo ringInfo() {
    Optional<Ring> ring = view.ring();
    return new RingInfo(
        ring.map(known -> known.version().epoch()).orElse(0L),
        ring.map(Ring::partitions).orElse(0),
        settings.grace().toMillis());
  }

  private void failed(RuntimeException why) {
    LOG.warn("Backup failed and was deleted: {}", why.getMessage());
    SortedMap<String, Object> tree = new TreeMap<>(last);
    tree.put(STATE, "failed");
    tree.put("error", String.valueOf(why.getMessage()));
    last = tree;
  }

  private static SortedMap<String, Object> stateOf(String state) {
    return new TreeMap<>(Map.of(STATE, state));
  }

  private static SortedMap<String, Object> running(long beginMillis) {
    SortedMap<String, Object> tree = stateOf("running");
    tree.put("begin_millis", beginMillis);
    return tree;
  }

  private static SortedMap<String, Object> inFlight(
      NodeBackup.Progress progress, long beginMillis) {
    SortedMap<String, Object> tree = running(beginMillis);
    tree.put("files", progress.files());
    tree.put("files_total", progress.totalFiles());
    tree.put("bytes", progress.bytes());
    tree.put("bytes_total", progress.totalBytes());
    tree.put("bytes_written", progress.written());
    return tree;
  }

  private static SortedMap<String, Object> done(
      NodeBackup.Result result, SortedMap<String, Object> before) {
    SortedMap<String, Object> tree = new TreeMap<>(before);
    tree.put(STATE, "done");
    tree.put("backup", result.manifest().name());
    tree.put("epoch", result.manifest().ringInfo().epoch());
    tree.put("bytes_kept", result.manifest().bytes());
    tree.put("writes_paused_micros", result.writesPausedMicros());
    tree.put("compactions_paused_micros", result.compactionsPausedMicros());
    tree.put("pruned", result.pruned());
    tree.put("repair_pending", result.manifest().origin().needsRepair());
    return tree;
  }

  /** The backup of this node below a directory for all nodes; empty without a directory. */
  public static List<NodeBackup> under(
      String folder, Path root, DataDirectory directory, DataDirectory hints) {
    if (folder.isEmpty()) return List.of();
    Path own = Path.of(folder).toAbsolutePath().resolve(directory.nodeId().value());
    return List.of(new NodeBackup(root, directory, hints, new BackupRepository(own)));
  }
}
