package io.gramme.storage;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.storage.engine.CrashedLogs;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.DamageReporter;
import io.gramme.storage.records.IndexSeries;
import io.gramme.storage.records.PendingRepairs;
import io.gramme.storage.records.StartValidity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of an open data directory beside its database. It recognizes each {@link Loss}, at the
 * start and later, and applies it to the {@link DirectoryMarks}.
 *
 * <p>A repair is recorded before the identity that would hide its cause. After a crash between the
 * two, the repair is still pending. Likewise, the permit is revoked before a loss takes effect.
 * Thread-safe.
 */
final class DirectoryState implements DamageReporter {

  private static final Logger LOG = LoggerFactory.getLogger(DirectoryState.class);

  /**
   * Data directories contain this text, and {@link #areEmptied} compares it, so it does not change.
   */
  private static final String NEW = "the directory is new, and its replicas know nothing yet";

  private static final String FORGETFUL = "the memory engine begins empty at every start";
  private static final String RESTARTED = "the machine restarted without a clean stop";
  private static final String WITHOUT_BOOT_ID =
      "there was no clean stop, and no boot id shows whether the machine restarted";
  private static final String COPIED =
      "the disk is a copy from before start %d, and may lack what was written then";
  private static final String SNAPSHOT =
      "the disk is a snapshot, and lacks writes that this node has stored since";

  /**
   * Data directories contain this text, and {@link #areEmptied} compares it, so it does not change.
   */
  private static final String OUTDATED = "the data was outdated and is set aside in ";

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
  private final DirectoryMarks marks;
  private final OutdatedData outdated;
  private final ReapMarkFile reapMark;
  private final SyncMarks syncMarks;
  private final LostDataFile lostData;
  private final Database.Past past;
  private final int previousStart;
  private final int portOffset;

  /** The count of the {@link KnownStartFile} at this start; 0 without one. */
  private final int exceededStart;

  private final IndexSeries indexSeries;
  private final boolean isRestoredAtStart;
  private final boolean isUnused;
  private volatile boolean isEmptied;
  private volatile boolean isRestored;
  private volatile boolean hasDamagedFile;

  /**
   * Records that the directory is open and not yet closed.
   *
   * @param database the folder of the database, which must not exist without an identity
   * @param randomness supplies 64 random bits for incarnations
   * @throws DirectoryRefusedException if this process must not use the directory
   */
  DirectoryState(Path root, Path database, Start start, LongSupplier randomness)
      throws IOException {
    this.root = root;
    this.outdated = new OutdatedData(root);
    Optional<Identity> recorded = recorded(new DurableFile(root.resolve("identity")), database);
    Optional<String> aside = moveOutdatedData(recorded);
    Optional<Identity> before = recorded.filter(identity -> aside.isEmpty());
    this.reapMark =
        before.isEmpty() ? ReapMarkFile.create(root, ReapMark.NEW) : ReapMarkFile.read(root);
    this.past = before.map(DirectoryState::past).orElse(Database.Past.NEW);
    this.previousStart = before.map(Identity::startCount).orElse(0);
    this.exceededStart = new KnownStartFile(root).read();
    LongSupplier newId = () -> DirectoryMarks.newId(randomness);
    this.isUnused = new UnusedMark(root).isUnused();
    NodeId node = start.naming().name(recorded.map(Identity::node));
    // Copies of one unused directory, as in the image of a machine, must differ under their new
    // ids.
    Optional<Identity> ofNode = before.filter(it -> it.node().equals(node));
    var identity =
        new Identity(
            node,
            ofNode.map(Identity::directory).filter(id -> id != 0).orElseGet(newId::getAsLong),
            startCount(recorded, before, start),
            ofNode.map(Identity::incarnation).orElseGet(newId::getAsLong),
            false,
            past == Database.Past.SUSPECT,
            start.boot());
    this.marks = new DirectoryMarks(root, identity, identity.startCount(), randomness);
    this.syncMarks = new SyncMarks(root, directoryId(), identity.startCount());
    Optional<Loss> loss = lossSince(before, start, database);
    if (loss.isPresent()) marks.apply(loss.get(), aside.orElse(repairReason(before, start)));
    marks.writeIdentity();
    this.portOffset =
        new PortFile(root)
            .advance(recorded.map(Identity::startCount).orElse(identity.startCount() - 1));
    new KnownStartFile(root).delete();
    if (aside.isPresent()) outdated.finish();
    this.isEmptied = areEmptied(marks.repairs());
    this.isRestored = areRestored(marks.repairs());
    this.isRestoredAtStart = isRestored;
    this.lostData =
        new LostDataFile(root, isEmptied || isRestored ? marks.repairs().reasons().firstKey() : 0);
    this.indexSeries = recordIndexSeries(loss);
    // The identity does not hide these two causes, so a start that ends here finds them again.
    if (past == Database.Past.SUSPECT) apply(Loss.EARLIER_DAMAGE);
    if (past == Database.Past.CRASHED && !marks.secureVotes()) apply(Loss.CHANGED_LAST_WRITE);
  }

  /** What the end of the previous start can have lost. The new identity hides it. */
  private static Optional<Loss> lossSince(Optional<Identity> before, Start start, Path database)
      throws IOException {
    if (before.isEmpty()) return Optional.of(Loss.EMPTY_DIRECTORY);
    boolean mayBeRestarted = mayBeRestarted(before.get(), start);
    if (mayBeRestarted && new CrashedLogs(database).mayHaveGap())
      return Optional.of(Loss.POWER_LOSS_WITH_GAP);
    if (!start.isLasting()) return Optional.of(Loss.MEMORY_ENGINE);
    if (mayBeRestarted) return Optional.of(Loss.POWER_LOSS);
    return before.get().clean() ? Optional.empty() : Optional.of(Loss.KILL);
  }

  private IndexSeries recordIndexSeries(Optional<Loss> loss) throws IOException {
    marks.deleteFormerIndexSeries();
    DurableFile seriesFile = marks.indexSeriesFile();
    int count = marks.identity().startCount();
    IndexSeries series;
    if (past == Database.Past.NEW) series = IndexSeries.ofEmpty(count);
    else if (loss.filter(it -> it.voids(Loss.Guarantee.INDEXES)).isPresent())
      series = IndexSeries.beginningAt(count);
    else series = IndexSeries.continuing(seriesFile, previousStart, count);
    series.writeTo(seriesFile);
    return series;
  }

  static Optional<Identity> recorded(DurableFile file, Path database) throws IOException {
    if (file.exists()) return Optional.of(Identity.readFrom(file));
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
  private Optional<String> moveOutdatedData(Optional<Identity> recorded) throws IOException {
    Optional<String> reason = outdated.requested();
    if (reason.isEmpty() || recorded.isEmpty()) return Optional.empty();
    Path aside = outdated.setAside(recorded.get().startCount());
    LOG.error(
        "{} held outdated data: {}. The data is now in {}. The node starts empty, and its peers"
            + " fill it.",
        root,
        reason.get(),
        aside);
    return Optional.of(OUTDATED + aside);
  }

  /**
   * Peers compare start counts, so the count of an emptied directory exceeds all earlier ones of
   * the node.
   */
  private int startCount(Optional<Identity> recorded, Optional<Identity> before, Start start) {
    int previous = recorded.map(Identity::startCount).orElse(0);
    int minimum = Math.max(start.firstStart(), exceededStart + 1);
    return before.isPresent()
        ? FirstStart.countAfter(previous, minimum)
        : Math.max(previous + 1, minimum);
  }

  private static boolean areEmptied(PendingRepairs repairs) throws IOException {
    return repairs.reasons().values().stream()
        .anyMatch(reason -> reason.equals(NEW) || reason.startsWith(OUTDATED));
  }

  private static boolean areRestored(PendingRepairs repairs) throws IOException {
    return repairs.reasons().values().stream()
        .anyMatch(it -> it.startsWith(DirectoryMarks.RESTORED));
  }

  private static Database.Past past(Identity before) {
    if (before.suspect()) return Database.Past.SUSPECT;
    return before.clean() ? Database.Past.CLEAN : Database.Past.CRASHED;
  }

  /** The text of the repair, if the result of {@link #lossSince} requires one. */
  private static String repairReason(Optional<Identity> before, Start start) {
    if (before.isEmpty()) return NEW;
    if (!start.isLasting()) return FORGETFUL;
    return before.get().boot().equals(start.boot()) ? WITHOUT_BOOT_ID : RESTARTED;
  }

  /** Without a boot id, nothing distinguishes a loss of power from the end of the process. */
  private static boolean mayBeRestarted(Identity before, Start start) {
    return !before.clean()
        && (start.boot().equals(BootId.UNKNOWN) || !before.boot().equals(start.boot()));
  }

  void markIfUnused() {
    try {
      if (isUnused) new UnusedMark(root).set(identity());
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

  synchronized Identity identity() {
    return marks.identity();
  }

  String directoryId() {
    return HexFormat.of().toHexDigits(identity().directory());
  }

  long refilledMillis() {
    return lostData.refilledMillis();
  }

  long lostDataMillis() {
    return lostData.millis();
  }

  SyncMarks syncMarks() {
    return syncMarks;
  }

  /** The current incarnation, never 0. */
  long incarnation() {
    return marks.incarnation();
  }

  StartValidity validity() {
    return marks.validity();
  }

  IndexSeries indexSeries() {
    return indexSeries;
  }

  ContinuityPermit permit() {
    return marks.permit();
  }

  /** The pending repairs by start count, with their reasons. */
  synchronized SortedMap<Integer, String> repairReasons() {
    try {
      return marks.repairs().reasons();
    } catch (IOException e) {
      throw new StorageFailedException("reading " + root + ": " + e.getMessage(), e);
    }
  }

  synchronized void completeRepair(int startCount) {
    try {
      // Before the removal, so that no report shows an ended repair without its time.
      if (marks.repairs().reasons().keySet().equals(Set.of(startCount))) lostData.onRepaired();
      marks.repairs().remove(startCount);
      isEmptied = areEmptied(marks.repairs());
      isRestored = areRestored(marks.repairs());
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }

  /** Whether the directory started empty, and no full repair has completed since. */
  boolean isEmptied() {
    return isEmptied;
  }

  boolean isRestored() {
    return isRestored;
  }

  ReapMarkFile reapMark() {
    return reapMark;
  }

  /** Stores the higher numbers of both marks, synced. */
  ReapMark storeReapMark(ReapMark higher) {
    try {
      return reapMark.store(higher);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }

  /** Requests that the next start sets the data aside and begins empty. */
  void requestSetAside(String reason) {
    apply(Loss.OUTDATED_DATA);
    if (!reason.equals(OutdatedData.AFTER_LEAVE)) lostData.record();
    try {
      outdated.request(reason);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }

  /** The database is damaged and is about to be set aside. */
  synchronized void onSetAside(String what, Loss loss) throws IOException {
    marks.apply(loss, what);
  }

  /**
   * Compares the start count and the sync mark that a peer stores with those of this directory. If
   * one is later, another process has used the original of this directory since. Then no dot may
   * continue from this data, and a full repair is pending.
   *
   * @return whether the directory is such a copy; then the node restarts
   */
  synchronized boolean repairIfCopied(long knownStart, long knownMark) {
    // A ring that is restored as a whole knows the start 1 of each member.
    if (!isRestoredAtStart || knownStart > 1) lostData.onKnownStart(knownStart);
    // The previous start has already requested the repair for the start that this one exceeds. Its
    // own count can equal that of the other start.
    if (exceededStart > 0 && knownStart >= previousStart && knownStart <= exceededStart)
      lostData.record();
    boolean isOurs =
        knownStart <= Math.max(previousStart, exceededStart)
            || knownStart >= identity().startCount();
    if (previousStart == 0 || isOurs && !syncMarks.lacks(knownMark)) return false;
    String reason = isOurs ? SNAPSHOT : String.format(COPIED, knownStart);
    LOG.error("{}: {}", root, reason);
    apply(Loss.OLDER_COPY, reason);
    lostData.record();
    try {
      // Otherwise the next start would count as a snapshot again.
      syncMarks.raise();
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
    return true;
  }

  /**
   * Makes the count of the next start exceed one that the ring knows. That start did not use this
   * data, so no dot may continue from it, and a full repair is pending.
   *
   * @return false if no count can exceed it
   */
  synchronized boolean exceedStart(long knownStart) {
    if (knownStart > KnownStartFile.MAX_COUNT) return false;
    int count = identity().startCount();
    LOG.warn(
        "The ring knows start {} of this node, and this is start {}. A clock is or was wrong, or"
            + " another process has started with this id. Restarting with a higher count",
        knownStart,
        count);
    // A start has one reason, and that of an empty or restored directory must stay.
    apply(Loss.OLDER_COPY, repairReasons().getOrDefault(count, String.format(COPIED, knownStart)));
    try {
      new KnownStartFile(root).write((int) knownStart);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
    return true;
  }

  /** The database has passed its checks and is open. */
  synchronized void onOpened() throws IOException {
    if (identity().suspect()) marks.rewrite(it -> it.withoutSuspicion(incarnation()));
  }

  /** The database is flushed, synced and closed. */
  synchronized void onClosed() throws IOException {
    marks.rewrite(it -> it.closedCleanly(incarnation()));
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
  private synchronized void onIoError(StorageFailedException error) {
    if (!repairReasons().containsKey(identity().startCount()))
      apply(Loss.IO_ERROR, "the disk has failed: " + error.getMessage());
  }

  /**
   * Marks the directory as suspect: the next start checks all files, and a full repair is pending.
   */
  @Override
  public synchronized void reportDamage(StoreDamagedException damage) {
    markSuspect(damage);
    if (damage.isInFile()) hasDamagedFile = true;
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
      marks.apply(Loss.DAMAGED_ENTRY, damage.getMessage());
    } catch (IOException | StorageFailedException e) {
      LOG.error(
          "Cannot record the damage in {}. Restart the node after the disk accepts writes",
          root,
          e);
    }
  }

  /** Records another full repair, even if one has completed since this start first found damage. */
  @Override
  public synchronized void reportRemoval(StoreDamagedException damage) {
    reportDamage(damage);
    LOG.error(
        "Removing a damaged entry from {}. The peers of the node restore its data: {}",
        root,
        damage.getMessage());
    apply(Loss.REMOVED_ENTRY, damage.getMessage());
  }

  @Override
  public void reportIncompleteLog() {
    apply(Loss.INCOMPLETE_CHANGE_LOG);
  }

  /** Applies a loss that requires no repair. It does not wait for the lock of this state. */
  void apply(Loss loss) {
    apply(loss, loss.name());
  }

  private void apply(Loss loss, String reason) {
    try {
      marks.apply(loss, reason);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }
}
