package io.gramme.storage;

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
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The small files of a data directory beside its database: identity, start count, clean mark,
 * pending repairs, reap mark and voter permit. The incarnation follows from them.
 *
 * <p>A repair is recorded before the identity that would hide its cause. After a crash between the
 * two, the repair is still pending. Likewise, the voter permit is revoked before a loss takes
 * effect. Thread-safe.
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
  private final LongSupplier randomness;
  private final DurableFile file;
  private final PendingRepairs repairs;
  private final OutdatedData outdated;
  private final ReapMarkFile reapMark;
  private final Database.Past past;
  private final int previousStart;
  private final StartValidity validity;
  private final IndexSeries indexSeries;
  private final ContinuityPermit permit;
  private Identity identity;
  private volatile long incarnation;
  private volatile boolean isEmptied;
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
    this.randomness = randomness;
    this.file = new DurableFile(root.resolve("identity"));
    this.repairs = new PendingRepairs(root.resolve("owed-repairs"));
    this.outdated = new OutdatedData(root);
    Optional<Identity> recorded = recorded(file, database);
    Optional<String> aside = moveOutdatedData(recorded);
    Optional<Identity> before = recorded.filter(identity -> aside.isEmpty());
    this.reapMark = before.isEmpty() ? ReapMarkFile.create(root) : ReapMarkFile.read(root);
    this.past = before.map(DirectoryState::past).orElse(Database.Past.NEW);
    this.previousStart = before.map(Identity::startCount).orElse(0);
    this.incarnation =
        past == Database.Past.CLEAN && start.isLasting()
            ? before.get().incarnation()
            : freshIncarnation();
    this.identity =
        new Identity(
            before.map(Identity::format).orElse(Identity.FIRST_FORMAT),
            start.naming().name(recorded.map(Identity::node)),
            before.map(Identity::directory).filter(id -> id != 0).orElseGet(this::freshIncarnation),
            startCount(recorded, before, start),
            incarnation,
            false,
            past == Database.Past.SUSPECT,
            start.boot());
    Optional<String> repairReason = aside.or(() -> repairReason(before, start));
    if (repairReason.isPresent()) repairs.add(identity.startCount(), repairReason.get());
    this.validity =
        StartValidity.read(new DurableFile(root.resolve("failed-writes")), identity.startCount());
    var permitFile = new ContinuityPermitFile(root, database, identity.startCount());
    this.permit =
        new ContinuityPermit(permitFile.read(validity.firstValidStart()), permitFile, randomness);
    boolean mayHaveGap =
        before.isPresent()
            && mayBeRestarted(before.get(), start)
            && new CrashedLogs(database).mayHaveGap();
    if (mayHaveGap) discardTrees(permitFile);
    identity.writeTo(file);
    if (aside.isPresent()) outdated.finish();
    this.isEmptied = areEmptied(repairs);
    this.indexSeries = recordIndexSeries(before, mayHaveGap);
    // A conversion marks damage that the checks of this start may take for the end of a crash.
    if (past == Database.Past.SUSPECT) permit.revoke();
    boolean hasVotes = permit.id() != ContinuityPermit.NONE;
    if (past == Database.Past.CRASHED && hasVotes && !permitFile.secureLogs()) permit.revoke();
  }

  /**
   * A machine that stops can lose the end of one log and keep the next log. A leaf of a hash tree
   * then covers a lost record, and no comparison would fetch that. No synced write is lost, so the
   * votes remain valid.
   */
  private void discardTrees(ContinuityPermitFile permitFile) throws IOException {
    validity.discardEarlier();
    if (permit.id() != ContinuityPermit.NONE) permitFile.store(permit.id());
  }

  /**
   * A machine that stops can lose the end of one log and keep the next log. The terms of the later
   * writes then lack those of the earlier ones.
   */
  private IndexSeries recordIndexSeries(Optional<Identity> before, boolean mayHaveGap) {
    DurableFile seriesFile = new DurableFile(root.resolve("index-series"));
    int count = identity.startCount();
    IndexSeries series;
    if (before.isEmpty()) series = IndexSeries.ofEmpty(count);
    else if (mayHaveGap) series = IndexSeries.beginningAt(count);
    else series = IndexSeries.continuing(seriesFile, previousStart, count);
    series.writeTo(seriesFile);
    return series;
  }

  private static Optional<Identity> recorded(DurableFile file, Path database) throws IOException {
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
  private static int startCount(
      Optional<Identity> recorded, Optional<Identity> before, Start start) {
    int next = recorded.map(Identity::startCount).map(count -> count + 1).orElse(1);
    int behind = Math.max(0, start.firstStart() - next);
    return next + (before.isPresent() ? behind / FirstStart.PORTS * FirstStart.PORTS : behind);
  }

  private static boolean areEmptied(PendingRepairs repairs) throws IOException {
    return repairs.reasons().values().stream()
        .anyMatch(reason -> reason.equals(NEW) || reason.startsWith(OUTDATED));
  }

  private static Database.Past past(Identity before) {
    if (before.suspect()) return Database.Past.SUSPECT;
    return before.clean() ? Database.Past.CLEAN : Database.Past.CRASHED;
  }

  /**
   * The reason why replicas may lack records from this start on. Writes without a sync survive the
   * end of the process, but not of the machine. Nothing on disk shows their loss.
   */
  private static Optional<String> repairReason(Optional<Identity> before, Start start) {
    if (before.isEmpty()) return Optional.of(NEW);
    if (!start.isLasting()) return Optional.of(FORGETFUL);
    if (!mayBeRestarted(before.get(), start)) return Optional.empty();
    return Optional.of(before.get().boot().equals(start.boot()) ? WITHOUT_BOOT_ID : RESTARTED);
  }

  /** Without a boot id, nothing distinguishes a loss of power from the end of the process. */
  private static boolean mayBeRestarted(Identity before, Start start) {
    return !before.clean()
        && (start.boot().equals(BootId.UNKNOWN) || !before.boot().equals(start.boot()));
  }

  Database.Past past() {
    return past;
  }

  /** The number of the previous start; 0 if the directory is new. */
  int previousStart() {
    return previousStart;
  }

  synchronized Identity identity() {
    return identity;
  }

  /** The current incarnation, never 0. */
  long incarnation() {
    return incarnation;
  }

  StartValidity validity() {
    return validity;
  }

  IndexSeries indexSeries() {
    return indexSeries;
  }

  ContinuityPermit permit() {
    return permit;
  }

  /** The pending repairs by start count, with their reasons. */
  synchronized SortedMap<Integer, String> repairReasons() {
    try {
      return repairs.reasons();
    } catch (IOException e) {
      throw new StorageFailedException("reading " + root + ": " + e.getMessage(), e);
    }
  }

  synchronized void completeRepair(int startCount) {
    try {
      repairs.remove(startCount);
      isEmptied = areEmptied(repairs);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }

  /** Whether the directory started empty, and no full repair has completed since. */
  boolean isEmptied() {
    return isEmptied;
  }

  ReapMark reapMark() {
    return reapMark.mark();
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
    permit.revoke();
    try {
      outdated.request(reason);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }

  /** The database is damaged and is about to be set aside. */
  synchronized void onSetAside(String what, Database.Loss loss) throws IOException {
    permit.revoke();
    repairs.add(identity.startCount(), what);
    if (loss == Database.Loss.TABLES) validity.discardEarlier();
    renewIncarnation();
  }

  /**
   * Compares a start count that a peer remembers with the starts of this directory. If it is later
   * than the previous start, another process has used the original of this directory since. Then no
   * dot may continue from this data, and a full repair is pending.
   *
   * @return whether the directory is such a copy; then the node restarts
   */
  synchronized boolean repairIfCopied(long knownStart) {
    boolean isOurs = knownStart <= previousStart || knownStart >= identity.startCount();
    if (previousStart == 0 || isOurs) return false;
    String reason = String.format(COPIED, knownStart);
    LOG.error("{}: {}", root, reason);
    renewIncarnation();
    permit.revoke();
    try {
      repairs.add(identity.startCount(), reason);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
    return true;
  }

  /** The database has passed its checks and is open. */
  synchronized void onOpened() throws IOException {
    if (identity.suspect()) rewrite(identity.withoutSuspicion(incarnation));
  }

  /** The database is flushed, synced and closed. */
  synchronized void onClosed() throws IOException {
    rewrite(identity.closedCleanly(incarnation));
  }

  /** The engine failed a write. The writer calls this before reads return the previous content. */
  void onWriteFailed(Throwable reason) {
    renewIncarnation();
    revokeAfterFailure();
    if (reason instanceof StoreDamagedException damage) reportDamage(damage);
  }

  /** If the file stays, the record of the failure in {@link StartValidity} voids it. */
  private void revokeAfterFailure() {
    try {
      permit.revoke();
    } catch (StorageFailedException e) {
      LOG.debug("The voter permit of {} is void, but its file may remain", root, e);
    }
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
    if (identity.suspect()) return;
    LOG.error(
        "Found damage in {}. The next start checks all files, and the peers of the node repair its"
            + " data: {}",
        root,
        damage.getMessage());
    renewIncarnation();
    revokeAfterFailure();
    try {
      rewrite(identity.foundSuspect(incarnation));
      repairs.add(identity.startCount(), damage.getMessage());
      validity.record();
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
    renewIncarnation();
    permit.revoke();
    try {
      repairs.add(identity.startCount(), damage.getMessage());
    } catch (IOException e) {
      throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
    }
  }

  /** Records that the database may contain data of a format, unless it has a higher one. */
  synchronized void raiseFormat(int format) {
    if (identity.format() >= format) return;
    try {
      rewrite(identity.withFormat(format, incarnation));
    } catch (IOException e) {
      LOG.error(
          "Cannot record the disk format of {}. Do not start an earlier version on it", root, e);
    }
  }

  private void rewrite(Identity changed) throws IOException {
    changed.writeTo(file);
    identity = changed;
  }

  /** Changes the incarnation, so that no dot continues from the content of the database. */
  void renewIncarnation() {
    incarnation = freshIncarnation();
  }

  private long freshIncarnation() {
    long fresh = randomness.getAsLong();
    while (fresh == 0) fresh = randomness.getAsLong();
    return fresh;
  }
}
