package io.gramme.service.backup;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.documents.BackupState;
import io.gramme.documents.CoverageReport;
import io.gramme.documents.PrunedBackups;
import io.gramme.documents.overview.CurrentImport;
import io.gramme.repair.antientropy.AntiEntropyView;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.backup.files.BackupAge;
import io.gramme.service.backup.files.BackupCoverage;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupManifest.RingInfo;
import io.gramme.service.backup.files.BackupRepository;
import io.gramme.service.backup.files.NodeBackup;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates backups of this node, one at a time, in a separate thread. */
public final class BackupService implements Backups {

  private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);
  private static final AdminResult NO_DIRECTORY =
      AdminResult.refused(
          "no backup directory is configured: set gramme.backup.dir and restart the node");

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

  /** The result of a search for {@link #lastCompleteRun} among the backups of a ring. */
  private record LastRun(RingIdentity ring, Instant time) {}

  private final Settings settings;
  private final NodeView view;
  private final BiFunction<RecordBatch, BatchTerms, CompletionStage<AdminResult>> recordImport;
  private final ImportProgress imports;
  private final AtomicReference<Optional<Thread>> running = new AtomicReference<>(Optional.empty());
  private final ScheduledExecutorService watcher =
      Executors.newSingleThreadScheduledExecutor(BackupService::thread);
  private final Semaphore pruning = new Semaphore(1);
  private boolean isUnreadable;
  private volatile BackupState last = BackupState.NONE;
  private volatile FilledReplicas lastFilled = FilledReplicas.UNKNOWN;
  private volatile RingIdentity searched = RingIdentity.NONE;
  private volatile Optional<LastRun> lastRun = Optional.empty();
  private volatile boolean stopped;
  private volatile long bytesPerSecond;

  /**
   * @param view holds the current ring
   * @param recordImport implements {@link Backups#take}
   */
  public BackupService(
      Settings settings,
      NodeView view,
      BiFunction<RecordBatch, BatchTerms, CompletionStage<AdminResult>> recordImport) {
    this.settings = settings;
    this.bytesPerSecond = settings.bytesPerSecond();
    this.view = view;
    this.recordImport = recordImport;
    this.imports = new ImportProgress(view::nowMillis);
    for (NodeBackup backup : settings.backup()) watch(backup.repository());
  }

  /** The disk of the backups can be slow or hang, and the node must start without it. */
  private void watch(BackupRepository repository) {
    view.reports().publishNewestBackup(Instant.MIN);
    watcher.scheduleWithFixedDelay(
        () -> publishNewest(repository),
        0,
        settings.checkEvery().toMillis(),
        TimeUnit.MILLISECONDS);
    // The node reads or receives its ring after its start.
    watcher.scheduleWithFixedDelay(
        () -> {
          if (!searched.equals(view.state().identity())) publishNewest(repository);
        },
        1,
        1,
        TimeUnit.SECONDS);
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
      searched = view.state().identity();
      view.reports()
          .publishNewestBackup(repository.newestComplete(searched, now).orElse(Instant.MIN));
      Instant run = repository.newestOfCompleteRun(searched, now).orElse(Instant.MIN);
      lastRun = Optional.of(new LastRun(searched, run));
      isUnreadable = false;
    } catch (StorageFailedException | UncheckedIOException e) {
      view.reports().publishNewestBackup(Instant.MIN);
      lastRun = Optional.of(new LastRun(searched, Instant.MIN));
      if (!isUnreadable) LOG.warn("The backups cannot be read: {}", e.getMessage());
      isUnreadable = true;
    }
  }

  /**
   * The time of this node's backup in the last run that has backed up all members; {@link
   * Instant#MIN} without one. Empty until the folder was searched for the current ring.
   */
  public Optional<Instant> lastCompleteRun() {
    return lastRun.filter(it -> it.ring().equals(view.state().identity())).map(LastRun::time);
  }

  @Override
  public BackupState current() {
    return last;
  }

  @Override
  public BackupState withFolder() {
    BackupState state = last;
    if (settings.backup().isEmpty()) return state;
    BackupRepository repository = settings.backup().get(0).repository();
    return state.withFolder(
        repository.folder().toString(),
        repository.manifests().stream().map(each -> each.getFileName().toString()).toList());
  }

  @Override
  public Optional<CoverageReport> coverage(Members members) {
    Optional<Ring> ring = view.ring();
    Optional<BucketCatalog> catalog = view.catalog();
    if (ring.isEmpty() || catalog.isEmpty()) return Optional.empty();
    List<BackupCoverage.Source> sources =
        members.all().stream().map(member -> source(member, members, ring.get())).toList();
    return Optional.of(BackupCoverage.of(ring.get(), catalog.get(), sources).report());
  }

  /** The last backup of this node shows an {@code n_val} that has risen since. */
  private BackupCoverage.Source source(NodeId member, Members members, Ring ring) {
    boolean isSelf = view.self().filter(self -> self.id().equals(member)).isPresent();
    boolean isKnown = isSelf || !members.unfilled().contains(member);
    return new BackupCoverage.Source(
        member,
        ring,
        members.unrepaired().contains(member),
        isKnown ? lastFilled : FilledReplicas.UNKNOWN,
        BackupAge.NEW);
  }

  @Override
  public AdminResult begin(int keep, Optional<Instant> run) {
    if (settings.backup().isEmpty()) return NO_DIRECTORY;
    // Its data can be outdated, and would become the newest backup of the member.
    if (view.membershipStatus().kind() == MembershipStatus.Kind.REFUSED)
      return AdminResult.refused(
          "the ring has not accepted the data of this node: " + view.membershipStatus().message());
    Thread thread = thread(() -> run(settings.backup().get(0), keep, run));
    Optional<Thread> before = running.get();
    boolean isFree = before.isEmpty() || !before.get().isAlive();
    if (!isFree || !running.compareAndSet(before, Optional.of(thread)))
      return AdminResult.refused(
          "another backup of this node is in progress, such as the nightly one: repeat this one afterwards");
    last = BackupState.running(view.nowMillis(), BackupState.Progress.NONE);
    thread.start();
    return AdminResult.done("The backup has begun.");
  }

  @Override
  public CompletionStage<AdminResult> prune(String latest, int keep) {
    if (settings.backup().isEmpty()) return CompletableFuture.completedStage(NO_DIRECTORY);
    if (!pruning.tryAcquire())
      return CompletableFuture.completedStage(AdminResult.refused("this node is deleting backups"));
    return CompletableFuture.supplyAsync(
        () -> pruneNow(latest, keep), task -> thread(task).start());
  }

  private AdminResult pruneNow(String latest, int keep) {
    try {
      BackupRepository repository = settings.backup().get(0).repository();
      int pruned = repository.pruneBeside(latest, keep == MAX_KEPT ? KEEP_ALL : keep);
      publishNewest(repository);
      return new AdminResult.Done(new PrunedBackups(pruned));
    } catch (DirectoryRefusedException | StorageFailedException e) {
      return AdminResult.refused(e.getMessage());
    } finally {
      pruning.release();
    }
  }

  @Override
  public CompletionStage<AdminResult> take(RecordBatch batch, BatchTerms terms) {
    return recordImport.apply(batch, terms);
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

  private void run(NodeBackup backup, int keep, Optional<Instant> run) {
    long beginMillis = view.nowMillis();
    // Read before the records, so that the backup claims no keys that arrive after its copy.
    AntiEntropyView repairs = view.antiEntropy();
    DataDirectory directory = backup.directory();
    boolean isNew = directory.repairs().isEmptied() && directory.repairs().lostData().millis() == 0;
    try {
      NodeBackup.Result result =
          backup.run(
              new NodeBackup.Options(
                  ringInfo(repairs.filled()), keep, () -> bytesPerSecond, view.isNewRing(), run),
              beginMillis,
              progress -> last = BackupState.running(beginMillis, document(progress)),
              () -> stopped);
      publishNewest(backup.repository());
      lastFilled = repairs.filled();
      last = last.done(document(result, repairs, isNew));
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

  private RingInfo ringInfo(FilledReplicas filled) {
    Optional<Ring> ring = view.ring();
    return new RingInfo(
        ring.map(known -> known.version().epoch()).orElse(0L),
        ring.map(Ring::partitions).orElse(0),
        settings.grace().toMillis(),
        filled,
        // A needless warning of the restore is better than a missing one.
        view.catalog().map(BucketCatalog::hasConsistentTypes).orElse(true));
  }

  private void failed(RuntimeException why) {
    LOG.warn("Backup failed and was deleted: {}", why.getMessage());
    last = last.failed(String.valueOf(why.getMessage()));
  }

  private static BackupState.Progress document(NodeBackup.Progress progress) {
    return new BackupState.Progress(
        Optional.of((long) progress.files()),
        Optional.of((long) progress.totalFiles()),
        Optional.of(progress.bytes()),
        Optional.of(progress.totalBytes()),
        Optional.of(progress.written()));
  }

  private static BackupState.Result document(
      NodeBackup.Result result, AntiEntropyView repairs, boolean isNew) {
    BackupManifest manifest = result.manifest();
    return new BackupState.Result(
        Optional.of(manifest.name()),
        Optional.of(manifest.ringInfo().epoch()),
        manifest.history().flatMap(it -> it.ring().id()).map(RingId::hex),
        Optional.of(manifest.bytes()),
        Optional.of(result.writesPausedMicros()),
        Optional.of(result.compactionsPausedMicros()),
        Optional.of((long) result.pruned()),
        Optional.of(manifest.origin().needsRepair()),
        Optional.of(true).filter(any -> isNew && manifest.origin().needsRepair()),
        Optional.of(repairs.filled().isKnown() && repairs.raised().isEmpty()),
        Optional.of(repairs.filled()).filter(FilledReplicas::isKnown).map(FilledReplicas::digest),
        Optional.of((long) result.ofOtherHistories()).filter(count -> count > 0));
  }

  /** The backup of this node below a directory for all nodes; empty without a directory. */
  public static List<NodeBackup> under(
      String folder, Path root, DataDirectory directory, DataDirectory hints) {
    if (folder.isEmpty()) return List.of();
    Path own = Path.of(folder).toAbsolutePath().resolve(directory.nodeId().value());
    return List.of(new NodeBackup(root, directory, hints, new BackupRepository(own)));
  }
}
