package io.gramme.storage;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.DamageReporter;
import io.gramme.storage.records.IndexSeries;
import io.gramme.storage.records.StartValidity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of an open data directory beside its database. It recognizes each {@link Loss}, at the
 * start and later, and applies it to the {@link DirectoryFiles}.
 *
 * <p>A repair is recorded before the identity that would hide its cause. After a crash between the
 * two, the repair is still pending. Likewise, the permit is revoked before a loss takes effect.
 * Thread-safe.
 */
final class DirectoryState implements DamageReporter {

  private static final Logger LOG = LoggerFactory.getLogger(DirectoryState.class);

  /**
   * The properties of one start.
   *
   * @param firstStart the minimum start count, at least 1; it grows with time, so a directory and
   *     its copy get different counts
   * @param isLasting whether the engine stores data beyond a restart
   * @param boot the boot id of the machine
   */
  record Start(Naming naming, int firstStart, boolean isLasting, BootId boot) {}

  private final Path root;
  private final DirectoryFiles files;
  private final OutdatedData outdated;
  private final ReapMarkFile reapMark;
  private final SyncMarks syncMarks;
  private final FullRepairs repairs;
  private final CopyCheck copies;
  private final Database.Past past;
  private final int previousStart;
  private final int portOffset;

  private final IndexSeries indexSeries;
  private final boolean isUnused;
  private volatile boolean hasDamagedFile;

  /**
   * Records that the directory is open and not yet closed.
   *
   * @param database the folder of the database, which must not exist without an identity
   * @param randomness supplies 64 random bits for incarnations
   * @throws DirectoryRefusedException if this process must not use the directory
   */
  DirectoryState(Path root, Path database, Start start, KeptData keptData, LongSupplier randomness)
      throws IOException {
    this.root = root;
    this.outdated = new OutdatedData(root);
    Optional<DirectoryIdentity> recorded =
        recorded(new DurableFile(root.resolve("identity")), database);
    Optional<String> aside = moveOutdatedData(recorded);
    Optional<DirectoryIdentity> before = recorded.filter(identity -> aside.isEmpty());
    this.reapMark =
        before.isEmpty() ? ReapMarkFile.create(root, ReapMark.NEW) : ReapMarkFile.read(root);
    PreviousUse previous = new PreviousUse(before, start);
    this.past = previous.past();
    this.previousStart = before.map(DirectoryIdentity::startCount).orElse(0);
    int exceededStart = new KnownStartFile(root).read();
    LongSupplier newId = () -> DirectoryFiles.newId(randomness);
    this.isUnused = new UnusedFlag(root).isUnused();
    NodeId node = start.naming().name(recorded.map(DirectoryIdentity::node));
    // Copies of one unused directory, as in the image of a machine, must differ under their new
    // ids.
    Optional<DirectoryIdentity> ofNode = before.filter(it -> it.node().equals(node));
    var identity =
        new DirectoryIdentity(
            node,
            ofNode
                .map(DirectoryIdentity::directory)
                .filter(id -> id != 0)
                .orElseGet(newId::getAsLong),
            startCount(recorded, before, Math.max(start.firstStart(), exceededStart + 1)),
            ofNode.map(DirectoryIdentity::incarnation).orElseGet(newId::getAsLong),
            false,
            past == Database.Past.SUSPECT,
            start.boot(),
            before.map(DirectoryIdentity::format).orElse(DiskFormat.SHARED));
    this.files = new DirectoryFiles(root, identity, identity.startCount(), randomness);
    this.syncMarks = new SyncMarks(root, directoryId(), identity.startCount());
    Optional<Loss> loss = previous.loss(database);
    if (loss.isPresent()) files.apply(loss.get(), aside.orElse(previous.repairReason()));
    files.writeIdentity();
    this.portOffset =
        new PortFile(root)
            .advance(recorded.map(DirectoryIdentity::startCount).orElse(identity.startCount() - 1));
    new KnownStartFile(root).delete();
    if (aside.isPresent()) outdated.finish();
    this.repairs = new FullRepairs(root, files, keptData);
    this.copies = new CopyCheck(root, files, repairs, syncMarks, previousStart, exceededStart);
    this.indexSeries = recordIndexSeries(loss);
    // The identity does not hide these two causes, so a start that ends here finds them again.
    if (past == Database.Past.SUSPECT) apply(Loss.EARLIER_DAMAGE);
    if (past == Database.Past.CRASHED && !files.secureVotes()) apply(Loss.CHANGED_LAST_WRITE);
  }

  private IndexSeries recordIndexSeries(Optional<Loss> loss) throws IOException {
    files.deleteFormerIndexSeries();
    DurableFile seriesFile = files.indexSeriesFile();
    int count = files.identity().startCount();
    IndexSeries series;
    if (past == Database.Past.NEW) series = IndexSeries.ofEmpty(count);
    else if (loss.filter(it -> it.voids(Loss.Guarantee.INDEXES)).isPresent())
      series = IndexSeries.beginningAt(count);
    else series = IndexSeries.continuing(seriesFile, previousStart, count);
    series.writeTo(seriesFile);
    return series;
  }

  static Optional<DirectoryIdentity> recorded(DurableFile file, Path database) throws IOException {
    if (file.exists()) return Optional.of(DirectoryIdentity.readFrom(file));
    if (Files.exists(database))
      throw new DirectoryRefusedException(
          database.getParent()
              + " contains a database but no file 'identity'. Restore that file, or move the"
              + " directory away and replace the node in the ring.");
    return Optional.empty();
  }

  /**
   * Performs a pending {@link #requestSetAside}.
   *
   * @return the reason for a full repair, if data was moved
   */
  private Optional<String> moveOutdatedData(Optional<DirectoryIdentity> recorded)
      throws IOException {
    Optional<String> reason = outdated.requested();
    if (reason.isEmpty() || recorded.isEmpty()) return Optional.empty();
    Path aside = outdated.setAside(recorded.get().startCount());
    LOG.error(
        "{} held outdated data: {}. The data is now in {}. The node starts empty, and its peers"
            + " fill it.",
        root,
        reason.get(),
        aside);
    return Optional.of(FullRepairs.OUTDATED + aside);
  }

  /**
   * Peers compare start counts, so the count of an emptied directory exceeds all earlier ones of
   * the node.
   */
  private static int startCount(
      Optional<DirectoryIdentity> recorded, Optional<DirectoryIdentity> before, int minimum) {
    int previous = recorded.map(DirectoryIdentity::startCount).orElse(0);
    return before.isPresent()
        ? FirstStart.countAfter(previous, minimum)
        : Math.max(previous + 1, minimum);
  }

  void markIfUnused() {
    try {
      if (isUnused) new UnusedFlag(root).set(identity());
    } catch (IOException e) {
      LOG.warn("Cannot mark {} as unused, so it keeps its id: {}", root, e.toString());
    }
  }

  Database.Past past() {
    return past;
  }

  /** The number of the previous start; 0 if the directory is new. */
  int previousStart() {
    return previousStart;
  }

  int portOffset() {
    return portOffset;
  }

  DirectoryIdentity identity() {
    synchronized (files) {
      return files.identity();
    }
  }

  String directoryId() {
    return HexFormat.of().toHexDigits(identity().directory());
  }

  FullRepairs repairs() {
    return repairs;
  }

  CopyCheck copies() {
    return copies;
  }

  SyncMarks syncMarks() {
    return syncMarks;
  }

  /** The current incarnation, never 0. */
  long incarnation() {
    return files.incarnation();
  }

  StartValidity validity() {
    return files.validity();
  }

  IndexSeries indexSeries() {
    return indexSeries;
  }

  ContinuityPermit permit() {
    return files.permit();
  }

  ReapMarkFile reapMark() {
    return reapMark;
  }

  /** Requests that the next start sets the data aside and begins empty. */
  void requestSetAside(String reason) {
    apply(Loss.OUTDATED_DATA);
    if (!reason.equals(OutdatedData.AFTER_LEAVE)) repairs.lostData().record();
    try {
      outdated.request(reason);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }

  /** The database is damaged and is about to be set aside. */
  void onSetAside(String what, Loss loss) throws IOException {
    synchronized (files) {
      files.apply(loss, what);
    }
  }

  /** The database has passed its checks and is open. */
  void onOpened() throws IOException {
    synchronized (files) {
      if (identity().suspect()) files.rewrite(it -> it.withoutSuspicion(incarnation()));
    }
  }

  void store(DiskFormat format) throws IOException {
    synchronized (files) {
      files.rewrite(it -> it.withFormat(format));
    }
  }

  /** The database is flushed, synced and closed. */
  void onClosed() throws IOException {
    synchronized (files) {
      files.rewrite(it -> it.closedCleanly(incarnation()));
    }
  }

  /** The engine failed a write. The writer calls this before reads return the previous content. */
  void onWriteFailed(Throwable reason) {
    try {
      apply(Loss.FAILED_WRITE);
      if (reason instanceof StorageFailedException it && !it.isDiskFull()) onIoError(it);
    } catch (StorageFailedException e) {
      // FailureMarkingEngine reports this, and accepts no write until the failure is recorded.
      LOG.debug("Cannot record the failed write in {}", root, e);
    }
    if (reason instanceof StoreDamagedException damage) reportDamage(damage);
  }

  /** A start has one reason for a repair, and that of an empty or restored directory must stay. */
  private void onIoError(StorageFailedException error) {
    synchronized (files) {
      if (!repairs.reasons().containsKey(identity().startCount()))
        apply(Loss.IO_ERROR, "the disk has failed: " + error.getMessage());
    }
  }

  /**
   * Marks the directory as suspect: the next start checks all files, and a full repair is pending.
   */
  @Override
  public void reportDamage(StoreDamagedException damage) {
    synchronized (files) {
      markSuspect(damage);
      if (damage.isInFile()) hasDamagedFile = true;
    }
  }

  boolean hasDamagedFile() {
    return hasDamagedFile;
  }

  private void markSuspect(StoreDamagedException damage) {
    if (identity().suspect()) return;
    LOG.error(
        "Found damage in {}. The next start checks all files, and the peers of the node repair its"
            + " data: {}",
        root,
        damage.getMessage());
    try {
      files.apply(Loss.DAMAGED_ENTRY, damage.getMessage());
    } catch (IOException | StorageFailedException e) {
      LOG.error(
          "Cannot record the damage in {}. Restart the node after the disk accepts writes",
          root,
          e);
    }
  }

  /** Records another full repair, even if one has completed since this start first found damage. */
  @Override
  public void reportRemoval(StoreDamagedException damage) {
    synchronized (files) {
      reportDamage(damage);
      LOG.error(
          "Removing a damaged entry from {}. The peers of the node restore its data: {}",
          root,
          damage.getMessage());
      apply(Loss.REMOVED_ENTRY, damage.getMessage());
    }
  }

  @Override
  public void reportIncompleteLog() {
    apply(Loss.INCOMPLETE_CHANGE_LOG);
  }

  /** Applies a loss that requires no repair. It does not wait for the lock of the files. */
  void apply(Loss loss) {
    apply(loss, loss.name());
  }

  private void apply(Loss loss, String reason) {
    try {
      files.apply(loss, reason);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }
}
