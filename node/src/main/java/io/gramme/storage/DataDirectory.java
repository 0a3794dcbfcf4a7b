package io.gramme.storage;

import io.gramme.core.model.LogPosition;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.LogSync;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.commit.SpareRoom;
import io.gramme.storage.commit.WriteWatch;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.ChangeLogs;
import io.gramme.storage.records.Compactions;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.DatabaseSnapshot;
import io.gramme.storage.records.DeclaredIndexes;
import io.gramme.storage.records.FailureMarkingEngine;
import io.gramme.storage.records.HintStore;
import io.gramme.storage.records.IndexState;
import io.gramme.storage.records.NodeTerms;
import io.gramme.storage.records.Store;
import io.gramme.storage.records.Sweep;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory of one node: its identity, the database with its writer, and the incarnation
 * of the content.
 *
 * <p>No dot may be used twice, so a writer id is valid only for the incarnation in which it was
 * created (see {@link io.gramme.core.causality.DotSequence}). The incarnation stays the same only
 * after a clean, synced close. It changes at any other start, when damage is found, and when the
 * engine fails a write.
 *
 * <p>The order of writes ensures this whenever the process or the machine stops. The clean flag is
 * removed and synced before the engine opens. It is set after the engine is flushed, synced and
 * closed. One small file contains both the flag and the incarnation.
 *
 * <p><b>To create a version, read the record first and {@link #incarnation} after it.</b> A failed
 * write changes the incarnation before reads return the older record. In this order, a record that
 * lost a write never meets the incarnation of the lost write.
 *
 * <p>A copy of a directory looks like the original, so a restore must write a new identity.
 * Thread-safe.
 */
public final class DataDirectory implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

  /** The environment of a directory, which tests replace. */
  record Dependencies(
      LongSupplier randomness,
      LongSupplier freeBytes,
      LongSupplier nanos,
      UnaryOperator<Engine> engines,
      BootId boot) {}

  private final Path root;
  private final DirectoryLock lock;
  private final KeptData keptData;
  private final DirectoryState state;
  private final EngineKind kind;
  private final FailureMarkingEngine engine;
  private final SpaceGuard space;
  private final GroupCommit writer;
  private final LogSync logSync;
  private final boolean damageSetAside;
  private final ConcurrentMap<Integer, Store> stores = new ConcurrentHashMap<>();
  private final HintStore hints;
  private final NodeTerms terms;
  private final ChangeLogs changeLogs;
  private final TableWatch tables;
  private final WriteWatch writes;
  private final Compactions compactions;
  private final AtomicBoolean closing = new AtomicBoolean();

  private DataDirectory(
      Path root,
      DirectoryLock lock,
      Naming naming,
      int firstStart,
      StorageSettings settings,
      Dependencies dependencies)
      throws IOException {
    this.root = root;
    this.lock = lock;
    this.keptData = new KeptData(root);
    boolean isLasting = settings.engine() != EngineChoice.MEMORY;
    this.state =
        new DirectoryState(
            root,
            databaseFolder(),
            new DirectoryState.Start(naming, firstStart, isLasting, dependencies.boot()),
            keptData,
            dependencies.randomness());
    // Every counted start must be recorded, also one that fails.
    Sweep sweep = new Sweep(root, previousStart(), startCount());
    Database.Opened opened =
        new Database(databaseFolder(), settings).open(state.past(), startCount(), this::onSetAside);
    this.kind = opened.kind();
    this.damageSetAside = opened.damaged();
    state.onOpened();
    keptData.onRepairs(!repairs().pending().isEmpty());
    this.engine =
        new FailureMarkingEngine(dependencies.engines().apply(opened.engine()), state.validity());
    this.space =
        new SpaceGuard(
            dependencies.freeBytes(),
            settings.safeguards().minFreeBytes(),
            engine::headroom,
            dependencies.nanos());
    this.writer = new GroupCommit(engine, settings, space, this::onWriteFailed);
    this.hints = new HintStore(writer, state);
    this.terms = new NodeTerms(writer, state, state.indexSeries(), this::store);
    var first = new LogPosition(startCount(), dependencies.randomness().getAsLong() >>> 2);
    this.changeLogs =
        new ChangeLogs(
            writer,
            state,
            state.permit(),
            state.validity().firstValidStart(),
            first,
            dependencies.randomness());
    this.tables = new TableWatch(databaseFolder(), kind, state);
    this.writes =
        new WriteWatch(
            writer, space, engine::lastFailure, () -> Files.isWritable(root), WriteWatch.MAX_WAIT);
    this.compactions = new Compactions(engine, writer, space, state, sweep);
    DurableFolder files = new DurableFolder(databaseFolder());
    this.logSync =
        new LogSync(writer, () -> files.syncFiles(FolderInspection.LOGS), engine::onFailedSync);
    if (kind.isLasting()) logSync.start(settings.batching().syncEvery());
  }

  /**
   * The recovery can change what reads return. So it follows the change of the incarnation, and
   * precedes the end of the failed batch, after which the stores rebuild their trees.
   */
  private void onWriteFailed(Throwable cause) {
    state.onWriteFailed(cause);
    try {
      engine.recover();
    } catch (StoreDamagedException e) {
      state.reportDamage(e);
    } catch (RuntimeException e) {
      // The next write fails with the reason, and tries again.
      LOG.debug("Cannot reopen the database in {}", root, e);
    }
  }

  private void onSetAside(String what, Loss loss) throws IOException {
    new OldDatabase(databaseFolder()).setAside(startCount());
    state.onSetAside(what, loss);
  }

  /**
   * Opens the directory, or creates one with a given first start count. Peers remember the start
   * counts of a node, and treat a lower count as an older process. A node that lost its disk must
   * therefore begin with a higher count.
   *
   * @param root the directory, which is created if it is missing
   * @param node the id of the node; empty to keep the recorded id or generate one
   * @param firstStart the start count of a new directory, at least 1; greater than all counts of a
   *     lost directory of the node
   * @param randomness supplies 64 random bits for incarnations and ids
   * @throws DirectoryRefusedException if this process must not use the directory, or another node
   *     owns it
   * @throws StorageFailedException if the directory cannot be read or written
   */
  public static DataDirectory open(
      Path root,
      Optional<NodeId> node,
      int firstStart,
      StorageSettings settings,
      LongSupplier randomness) {
    return open(root, node, firstStart, settings, dependencies(root, randomness));
  }

  static DataDirectory open(
      Path root,
      Optional<NodeId> node,
      int firstStart,
      StorageSettings settings,
      Dependencies dependencies) {
    Naming naming =
        node.map(id -> Naming.only(root, id)).orElse(Naming.any(dependencies.randomness()));
    DirectoryRoot folder = new DirectoryRoot(root);
    DataDirectory directory =
        folder.open(
            lock -> new DataDirectory(root, lock, naming, firstStart, settings, dependencies));
    boolean hasRoom = dependencies.freeBytes().getAsLong() > settings.safeguards().minFreeBytes();
    if (hasRoom && directory.kind.isLasting()) SpareRoom.in(root).reserve();
    return directory;
  }

  static Dependencies dependencies(Path root, LongSupplier randomness) {
    File disk = root.toFile();
    return new Dependencies(
        randomness,
        disk::getUsableSpace,
        System::nanoTime,
        UnaryOperator.identity(),
        BootId.readFrom(BootId.LINUX));
  }

  /**
   * Sets the {@link UnusedFlag} for this start, if the directory is new or had it at the last. The
   * caller must clear it before the directory receives data.
   */
  public void markIfUnused() {
    state.markIfUnused();
  }

  /** The permanent id of the node. */
  public NodeId nodeId() {
    return state.identity().node();
  }

  /**
   * The id of this directory, as 16 hexadecimal digits. A new directory of the same node has
   * another id; a copy has the same.
   */
  public String directoryId() {
    return state.directoryId();
  }

  public DiskFormat format() {
    return state.identity().format();
  }

  /** Stores a later format, synced. After an exception, the directory can have either one. */
  public void store(DiskFormat format) throws IOException {
    state.store(format);
  }

  /** The number of this start, which is higher than all earlier ones. */
  public int startCount() {
    return state.identity().startCount();
  }

  /** The distance of the Artery port of this start from the base port. */
  public int portOffset() {
    return state.portOffset();
  }

  /** The number of the previous start; 0 if the directory is new. */
  public int previousStart() {
    return state.previousStart();
  }

  /** The comparison with what peers store about this node. */
  public CopyCheck copies() {
    return state.copies();
  }

  public SyncMarks syncMarks() {
    return state.syncMarks();
  }

  /** Applies {@link Loss#HINTS_OF_OLDER_COPY}, so that no dot continues from these hints. */
  public void onHintsCopied() {
    state.apply(Loss.HINTS_OF_OLDER_COPY);
  }

  /**
   * Applies {@link Loss#DAMAGED_JOURNAL}. Call it before the journal is replaced.
   *
   * @throws StorageFailedException if the disk fails
   */
  public void onJournalDamaged() {
    state.apply(Loss.DAMAGED_JOURNAL);
  }

  /** The current incarnation, never 0. Read records before it. */
  public long incarnation() {
    return state.incarnation();
  }

  /** The permit of the votes and change logs. {@link Loss} shows what ends it. */
  public ContinuityPermit permit() {
    return state.permit();
  }

  public EngineKind engineKind() {
    return kind;
  }

  /** Whether data was damaged or missing when this process opened the directory. */
  public boolean damageSetAside() {
    return damageSetAside;
  }

  /** The full repairs that this directory needs. */
  public FullRepairs repairs() {
    return state.repairs();
  }

  /** How far this directory has followed the reaping of its ring. */
  public ReapMarkFile reaping() {
    return state.reapMark();
  }

  public KeptData keptData() {
    return keptData;
  }

  /**
   * Requests that the next start sets all records and hints aside, in a folder of the directory,
   * and begins empty. The data is older than a delete that all members have reaped.
   *
   * @param reason the reason for the log
   * @throws StorageFailedException if the request cannot be written
   */
  public void requestSetAside(String reason) {
    state.requestSetAside(reason);
  }

  /**
   * As {@link #requestSetAside}, with the ring, the properties and the users, so that the next
   * start is that of a new node.
   */
  public void requestNewMembership() {
    state.requestSetAside(OutdatedData.AFTER_LEAVE);
  }

  /**
   * The records of a partition. Each call returns the same store.
   *
   * @param partition from 0, below {@link Partitions#MAX_COUNT}
   */
  public Store store(int partition) {
    Objects.checkIndex(partition, Partitions.MAX_COUNT);
    return stores.computeIfAbsent(
        partition, p -> new Store(p, writer, state, state.validity(), terms, changeLogs));
  }

  /** The change logs of all stores in this directory. */
  public ChangeLogs changeLogs() {
    return changeLogs;
  }

  /** The number of partitions whose secondary indexes are known to need a build. It never waits. */
  public int partitionsWithIncompleteIndexes() {
    return (int)
        stores.entrySet().stream()
            .filter(each ->
                each.getValue().indexState() == IndexState.INCOMPLETE
                    || terms.declared().isBuilding(each.getKey()))
            .count();
  }

  /** The indexes on fields of all stores in this directory. */
  public DeclaredIndexes declaredIndexes() {
    return terms.declared();
  }

  /** The hints. A directory contains either hints or partitions. */
  public HintStore hints() {
    return hints;
  }

  /**
   * Copies the database at one moment, during reads and writes; see {@link DatabaseSnapshot}.
   *
   * @param target a folder on the same file system, which is created
   */
  public DatabaseSnapshot.PauseTimes copyDatabase(Path target) throws IOException {
    return new DatabaseSnapshot(engine, writer, databaseFolder()).copyTo(target);
  }

  /** How the last use of the directory ended. */
  public Database.Past past() {
    return state.past();
  }

  /**
   * Whether damage was found since the directory was opened. The next start then checks all files.
   */
  public boolean isSuspect() {
    return state.identity().suspect();
  }

  /**
   * The free disk space below which writes that add data are rejected: the setting, or more if the
   * engine needs it. The call can wait for the disk.
   */
  public long minFreeBytes() {
    return space.limitBytes();
  }

  /** The compactions that return the space of deleted entries. */
  public Compactions compactions() {
    return compactions;
  }

  public TableWatch tables() {
    return tables;
  }

  public WriteWatch writes() {
    return writes;
  }

  Path root() {
    return root;
  }

  LogSync logSync() {
    return logSync;
  }

  /** The writer of all stores in this directory. */
  public GroupCommit writer() {
    return writer;
  }

  /**
   * Completes all writes, flushes, syncs and closes the database, and then marks the directory as
   * clean. Failures are logged, and the next start has another incarnation.
   */
  @Override
  public void close() {
    if (!closing.compareAndSet(false, true)) return;
    logSync.close();
    writer.close();
    if (!writer.hasEnded()) return;
    try {
      engine.close();
      if (writer.hasStoredEverything() && !logSync.hasFailed()) markClean();
    } catch (StoreDamagedException e) {
      state.reportDamage(e);
    } catch (IOException | StorageFailedException e) {
      LOG.error("Cannot close {} cleanly. The next start changes the incarnation", root, e);
    } finally {
      release();
    }
  }

  private void markClean() throws IOException {
    if (kind.isLasting()) new DurableFolder(databaseFolder()).syncAll();
    state.onClosed();
  }

  private void release() {
    try {
      lock.close();
    } catch (IOException e) {
      LOG.warn("Cannot release the lock of {}. It stays locked until the process ends", root, e);
    }
  }

  private Path databaseFolder() {
    return root.resolve("db");
  }
}
