package io.gramme.storage.journal;

import io.gramme.storage.ClosedFiles;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Database;
import io.gramme.storage.OldDatabase;
import io.gramme.storage.engine.DamagedFolder;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.LevelSalvage;
import io.gramme.storage.engine.LevelTables;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.DatabaseSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal of the ring and of bucket properties, with its snapshots. Pekko Persistence reads and
 * writes the files. It can return damaged events unchanged, or skip them silently, so this class
 * checks the files first.
 *
 * <p>A damaged journal is set aside. A new one receives every undamaged entry of the old journal
 * and of its last copy. Events can be merged in any order, so a gap costs only the events in it.
 *
 * <p>The native LevelDB opens the journal on every machine and beside every engine. Releases up to
 * 0.6.0 can have written it with the Java port. Such a journal is rewritten once.
 *
 * @param root the path of the data directory
 * @param directory the open data directory
 */
public record ControlJournal(Path root, DataDirectory directory) {

  private static final Logger LOG = LoggerFactory.getLogger(ControlJournal.class);
  static final StorageSettings SETTINGS =
      StorageSettings.DEFAULTS.with(new StorageSettings.Memory(1 << 20, 4 << 20));
  private static final EngineKind LIBRARY = EngineKind.LEVELDB_JNI;
  private static final String COPY = "journal-copy";
  static final String FILES = "CURRENT|" + FolderInspection.MANIFESTS + "|\\d+\\.(?:log|sst|ldb)";

  /**
   * Checks the files, and replaces a damaged journal. Call it before the journal is opened.
   *
   * @return whether the journal has every event that this node received from the ring; false for a
   *     new directory. Then the {@link PartialJournal} is set
   * @throws StorageFailedException if the files cannot be read or replaced, or the disk has no room
   *     to open them
   * @throws DirectoryRefusedException if the native LevelDB does not load on this machine
   */
  public boolean isWhole() {
    requireLibrary();
    try {
      Path snapshots = root.resolve(JournalCopy.SNAPSHOTS);
      List<String> damages = new ArrayList<>();
      if (isNew()) partial().set();
      journalDamage().ifPresent(damages::add);
      damages.addAll(
          new SnapshotFolder(snapshots)
              .check(new DamagedFolder(snapshots).asideName(directory.startCount())));
      if (!damages.isEmpty()) onDamage();
      for (String damage : damages) LOG.error("The journal is damaged: {}", damage);
      if (!damages.isEmpty())
        LOG.error(
            "Created a new journal from the undamaged entries and the copy of the last stop. Later"
                + " changes of the ring and of bucket properties may be missing. Other nodes send"
                + " them again; a single node has lost them");
      rewriteIfOfJavaPort();
      JournalRoom.of(journal()).requireOpening();
      return damages.isEmpty() && !isNew();
    } catch (IOException e) {
      throw new StorageFailedException("checking the journal in " + root + ": " + e, e);
    }
  }

  private void requireLibrary() {
    if (LIBRARY.runsHere(root)) return;
    throw new DirectoryRefusedException(
        "The journal in "
            + root
            + " needs the native library of LevelDB, which does not load on this machine; the log"
            + " has the reason. The data is intact. Restore the jar leveldbjni-all in lib/ if it has"
            + " changed, or use Linux with glibc and libstdc++ on x86-64 or arm64.");
  }

  /** The journal is checked, so its copy is complete. A crash leaves the old one or the new one. */
  private void rewriteIfOfJavaPort() throws IOException {
    DurableFolder old = new DurableFolder(new OldDatabase(journal()).path());
    old.delete();
    if (!new LevelTables(journal()).hasCompactionOfJava()) return;
    DamagedFolder journal = new DamagedFolder(journal());
    JournalRoom.of(journal()).prepareOpening();
    fill(journal.successor(), List.of(journal()));
    Files.deleteIfExists(closedFiles().path());
    journal.setAside(old.path());
    old.delete();
    LOG.info("Rewrote {}, which the Java port of LevelDB had written", journal());
  }

  /** Whether no start has created the journal. A refused or killed first start ends before that. */
  private boolean isNew() throws IOException {
    return directory.past() == Database.Past.NEW
        || directory.repairs().isEmptied()
            && isMissing()
            && !Files.exists(copy())
            && !closedFiles().exists();
  }

  private boolean isMissing() throws IOException {
    DurableFolder folder = new DurableFolder(journal());
    return !folder.exists() || folder.files(FILES).isEmpty();
  }

  private Optional<String> journalDamage() throws IOException {
    DamagedFolder journal = new DamagedFolder(journal());
    journal.finish();
    if (isMissing()) {
      if (isNew()) return Optional.empty();
      new DurableFolder(journal()).delete();
      makeSuccessor(journal);
      journal.finish();
      return Optional.of(journal() + " is missing or empty");
    }
    Optional<String> damage = damageIn(journal());
    if (damage.isEmpty()) return damage;
    Path aside = journal.asideName(directory.startCount());
    makeSuccessor(journal);
    journal.setAside(aside);
    return Optional.of(journal() + ": " + damage.get() + ". It is now " + aside);
  }

  /** Combines the undamaged entries of the copy and of the journal. The journal is newer. */
  private void makeSuccessor(DamagedFolder journal) throws IOException {
    JournalRoom.of(journal()).prepareOpening();
    onDamage();
    fill(journal.successor(), List.of(copy(), journal.folder()));
  }

  private static void fill(Path successor, List<Path> sources) throws IOException {
    new DurableFolder(successor).delete();
    OwnerOnly.createDirectory(successor);
    try (Engine engine = LIBRARY.open(successor, SETTINGS)) {
      for (Path source : sources) if (Files.isDirectory(source)) LevelSalvage.copy(source, engine);
      JournalIndex.repair(engine);
    }
    new DurableFolder(successor).syncAll();
  }

  private Optional<String> damageIn(Path journal) throws IOException {
    Optional<ClosedFiles> closed = ClosedFiles.readFrom(closedFiles(), directory.previousStart());
    if (closed.isPresent()) {
      Optional<String> difference = closed.get().difference(root);
      if (difference.isPresent()) return difference;
    }
    boolean wasClosed = closed.isPresent() || directory.past() == Database.Past.CLEAN;
    Optional<String> damage =
        new FolderInspection(journal, LIBRARY, true, wasClosed)
            .damage()
            .map(FolderInspection.Damage::what);
    if (damage.isEmpty() && closed.isEmpty()) replaceCopy();
    return damage;
  }

  /**
   * Syncs the journal, records the lengths of its files and replaces the copy. Call it after the
   * journal is closed.
   */
  public void onClosed() {
    DurableFolder journal = new DurableFolder(journal());
    if (!journal.exists()) return;
    try {
      journal.syncAll();
      replaceCopy();
      ClosedFiles.of(directory.startCount(), root, journal.files(FILES)).writeTo(closedFiles());
    } catch (IOException e) {
      LOG.warn(
          "Cannot record the lengths of the journal's files in {}. The next start cannot detect a"
              + " truncated log: {}",
          root,
          e.toString());
    }
  }

  /**
   * A small journal is one block, and one changed bit makes the whole block unreadable. Without a
   * copy the node continues, for example on a full disk.
   */
  private void replaceCopy() throws IOException {
    DurableFolder next = new DurableFolder(copy().resolveSibling(COPY + ".new"));
    next.delete();
    // A copy that fills the disk would end the process if LevelDB compacts the records meanwhile.
    if (!JournalRoom.of(journal()).allowsWrite()) {
      LOG.warn("Cannot copy the journal to {}: the disk is nearly full", copy());
      return;
    }
    try {
      OwnerOnly.createDirectory(next.path());
      DatabaseSnapshot.copyAll(journal(), FILES, next.path());
      next.syncAll();
      new DurableFolder(copy()).delete();
      Files.move(next.path(), copy(), StandardCopyOption.ATOMIC_MOVE);
      new DurableFolder(root).sync();
    } catch (IOException e) {
      LOG.warn("Cannot copy the journal to {}: {}", copy(), e.toString());
      next.delete();
    }
  }

  private void onDamage() throws IOException {
    directory.onJournalDamaged();
    partial().set();
  }

  private PartialJournal partial() {
    return new PartialJournal(root);
  }

  private Path journal() {
    return root.resolve(JournalCopy.JOURNAL);
  }

  private Path copy() {
    return root.resolve(COPY);
  }

  private DurableFile closedFiles() {
    return new DurableFile(root.resolve("journal-files"));
  }
}
