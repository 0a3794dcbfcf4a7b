package io.gramme.storage;

import io.gramme.storage.Loss.Guarantee;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.PendingRepairs;
import io.gramme.storage.records.StartValidity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The small files that state the guarantees of a data directory. {@link #apply} voids them.
 *
 * <p>The caller orders all calls that write the identity or a repair, by the lock of this object.
 * The others can come from any thread, so the writer of the database never waits for those.
 */
public final class DirectoryFiles {

  /** The start of the reason for the repair after a restore. Data directories contain it. */
  public static final String RESTORED = "the store was restored from the backup ";

  /** The end of that reason if the backup can lack records. Data directories contain it. */
  public static final String INCOMPLETE = ", whose node was not repaired yet";

  private static final Logger LOG = LoggerFactory.getLogger(DirectoryFiles.class);

  private final Path root;
  private final int start;
  private final LongSupplier randomness;
  private final PendingRepairs repairs;
  private final StartValidity validity;
  private final ContinuityPermitFile permitFile;
  private final ContinuityPermit permit;
  private volatile DirectoryIdentity identity;
  private volatile long incarnation;

  /**
   * Reads the files, and writes nothing.
   *
   * @param start the count of the start that acts on a loss
   * @param randomness supplies 64 random bits for incarnations and permits
   */
  DirectoryFiles(Path root, DirectoryIdentity identity, int start, LongSupplier randomness)
      throws IOException {
    this.root = root;
    this.start = start;
    this.randomness = randomness;
    this.identity = identity;
    this.incarnation = identity.incarnation();
    this.repairs = new PendingRepairs(root.resolve("owed-repairs"));
    this.validity = StartValidity.read(new DurableFile(root.resolve("failed-writes")), start);
    this.permitFile = new ContinuityPermitFile(root, root.resolve("db"), start);
    this.permit =
        new ContinuityPermit(permitFile.read(validity.firstValidStart()), permitFile, randomness);
  }

  /**
   * The files of a directory that no node uses. Its next start acts on them.
   *
   * @param identity the identity that the directory has, or gets with {@link #writeIdentity}
   * @param randomness supplies 64 random bits
   */
  public static DirectoryFiles ofStopped(
      Path root, DirectoryIdentity identity, LongSupplier randomness) throws IOException {
    return new DirectoryFiles(root, identity, identity.startCount() + 1, randomness);
  }

  /**
   * Voids the guarantees of a loss. Call it before the loss takes effect, and before a write of the
   * identity hides its cause.
   *
   * <p>The order is part of the rule. The incarnation changes in memory, and the end of the permit
   * needs no free space, so both precede the writes that a full disk can fail.
   *
   * @param reason the text of a pending repair, for operators
   * @throws IOException or {@link StorageFailedException} if the disk fails; the later guarantees
   *     remain then
   */
  public void apply(Loss loss, String reason) throws IOException {
    if (loss.voids(Guarantee.INCARNATION)) incarnation = newId(randomness);
    if (loss.voids(Guarantee.PERMIT)) revokePermit(loss);
    if (loss.voids(Guarantee.FILES)) rewrite(it -> it.foundSuspect(incarnation));
    if (loss.voids(Guarantee.VERIFICATION)) repairs.add(start, reason);
    if (loss.voids(Guarantee.TREES)) invalidateStarts(loss);
    else if (loss.voids(Guarantee.INDEXES)) deleteIndexSeries();
  }

  private void revokePermit(Loss loss) {
    try {
      permit.revoke();
    } catch (StorageFailedException e) {
      // If the file stays, it names a start that this loss is about to invalidate.
      if (!invalidatesThisStart(loss)) throw e;
      LOG.debug("The voter permit of {} is void, but its file may remain", root, e);
    }
  }

  /** Voids the indexes too, and any permit that is not stored again under a valid start. */
  private void invalidateStarts(Loss loss) throws IOException {
    if (invalidatesThisStart(loss)) {
      validity.record();
      return;
    }
    validity.discardEarlier();
    if (permit.id() != ContinuityPermit.NONE) permitFile.store(permit.id());
  }

  private static boolean invalidatesThisStart(Loss loss) {
    return loss.voids(Guarantee.TREES) && loss.found() == Loss.Found.WHILE_RUNNING;
  }

  private void deleteIndexSeries() throws IOException {
    deleteFormerIndexSeries();
    if (Files.deleteIfExists(indexSeriesFile().path())) new DurableFolder(root).sync();
  }

  /** With its series, version 0.2 would answer queries from entries that no write has changed. */
  void deleteFormerIndexSeries() throws IOException {
    if (Files.deleteIfExists(root.resolve("index-series"))) new DurableFolder(root).sync();
  }

  /** Stores the identity with the current incarnation. */
  public void writeIdentity() throws IOException {
    rewrite(it -> it.withIncarnation(incarnation));
  }

  void rewrite(UnaryOperator<DirectoryIdentity> change) throws IOException {
    DirectoryIdentity changed = change.apply(identity);
    changed.writeTo(new DurableFile(root.resolve("identity")));
    identity = changed;
  }

  /** Whether the logs that a crash has left have every vote. It syncs them for further votes. */
  boolean secureVotes() throws IOException {
    return permit.id() == ContinuityPermit.NONE || permitFile.secureLogs();
  }

  DirectoryIdentity identity() {
    return identity;
  }

  /** The current incarnation, never 0. The identity has it from its next write on. */
  long incarnation() {
    return incarnation;
  }

  PendingRepairs repairs() {
    return repairs;
  }

  StartValidity validity() {
    return validity;
  }

  ContinuityPermit permit() {
    return permit;
  }

  DurableFile indexSeriesFile() {
    return new DurableFile(root.resolve("term-series"));
  }

  /** A random id of a directory or of an incarnation, never 0. */
  public static long newId(LongSupplier randomness) {
    long fresh = randomness.getAsLong();
    while (fresh == 0) fresh = randomness.getAsLong();
    return fresh;
  }
}
