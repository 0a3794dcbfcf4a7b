package io.gramme.storage.convert;

import io.gramme.storage.DirectoryFiles;
import io.gramme.storage.DirectoryIdentity;
import io.gramme.storage.Loss;
import io.gramme.storage.engine.CrashedLogs;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.records.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A locked data directory before its conversion: which databases need a copy, and what prevents it.
 * Only a start sets damaged files aside, so a conversion leaves damage to a start.
 *
 * @param root the data directory
 */
record SourceDirectory(Path root) {

  /**
   * The necessary copies, in the order of {@link Part}.
   *
   * @param configured the engine in the settings of the node
   * @throws DirectoryRefusedException if the directory cannot be converted now
   */
  List<DatabaseCopy> copies(EngineChoice configured) throws IOException {
    requireOpenChoice(configured);
    List<DatabaseCopy> copies = new ArrayList<>();
    // The first start creates the hints after the records.
    if (identityFile(Part.HINTS).exists()) rocksCopy(Part.HINTS).ifPresent(copies::add);
    rocksCopy(Part.RECORDS).ifPresent(copies::add);
    for (DatabaseCopy copy : copies) {
      requireLibrary(copy.from());
      requireLibrary(EngineKind.ROCKSDB);
      requireMovable(copy.folders().folder());
    }
    return copies;
  }

  private static void requireOpenChoice(EngineChoice configured) {
    if (configured == EngineChoice.AUTO || configured == EngineChoice.ROCKSDB) return;
    throw new DirectoryRefusedException(
        "gramme.storage.engine is "
            + configured.name().toLowerCase(Locale.ROOT).replace('_', '-')
            + ", so the node would not start with RocksDB. Set it to auto, and repeat the command.");
  }

  private EngineKind kindOf(Part part) throws IOException {
    Path folder = part.folderIn(root);
    EngineKind kind =
        new EngineMarker(folder)
            .read()
            .orElseThrow(() -> needsStart(folder + " or its file 'engine' is missing"));
    if (kind.isLasting()) return kind;
    throw new DirectoryRefusedException(
        root + " was created by the engine MEMORY, which stores nothing to convert.");
  }

  private Optional<DatabaseCopy> rocksCopy(Part part) throws IOException {
    EngineKind kind = kindOf(part);
    if (kind == EngineKind.ROCKSDB) return Optional.empty();
    DirectoryIdentity identity = DirectoryIdentity.readFrom(identityFile(part));
    if (identity.suspect()) throw needsStart(part.folderIn(root) + " has damage");
    if (Files.exists(root.resolve("outdated"))) throw needsStart(root + " has outdated data");
    if (part == Part.RECORDS && !identity.clean()) requireWholeLogs(part.folderIn(root));
    return Optional.of(new DatabaseCopy(part, folders(part), kind, identity.clean()));
  }

  /** A copy would hide these losses from the start, which ends votes and rebuilds hash trees. */
  private static void requireWholeLogs(Path database) throws IOException {
    var logs = new CrashedLogs(database);
    if (logs.mayHaveGap() || logs.mayLackSyncedWrite())
      throw needsStart(database + " was not closed, and its logs may lack writes");
  }

  private void requireLibrary(EngineKind kind) {
    if (kind.runsHere(root)) return;
    throw new DirectoryRefusedException(
        "The conversion needs the engine "
            + kind
            + ", but its library does not load on this machine. Check that lib/ has its jar.");
  }

  private void requireMovable(Path folder) throws IOException {
    boolean isOnSameDisk = Files.getFileStore(folder).equals(Files.getFileStore(root));
    if (isOnSameDisk && !Files.isSymbolicLink(folder)) return;
    throw new DirectoryRefusedException(
        folder
            + " is a link or on another disk than "
            + root
            + ". Move it into the data directory, and repeat the command.");
  }

  /** A copy contains no deleted entries, so the next start need not compact it. */
  void skipSweep(Part part) throws IOException {
    Sweep.skip(
        part.folderIn(root).getParent(),
        DirectoryIdentity.readFrom(identityFile(part)).startCount());
  }

  /**
   * Makes the next start check all files of a database and repair it, as after a read that found
   * damage.
   *
   * @return the refusal for the operator
   */
  DirectoryRefusedException onDamage(Part part, StoreDamagedException damage) throws IOException {
    DirectoryIdentity identity = DirectoryIdentity.readFrom(identityFile(part));
    DirectoryFiles.ofStopped(
            part.folderIn(root).getParent(), identity, new SecureRandom()::nextLong)
        .apply(Loss.DAMAGE_IN_CONVERSION, damage.getMessage());
    return needsStart(part.folderIn(root) + " is damaged: " + damage.getMessage());
  }

  private static DirectoryRefusedException needsStart(String problem) {
    return new DirectoryRefusedException(
        problem
            + ". Nothing is converted. Start the node and let its peers repair it. Then stop it,"
            + " and repeat the command.");
  }

  private ReplacedFolder folders(Part part) {
    return new ReplacedFolder(part.folderIn(root));
  }

  private DurableFile identityFile(Part part) {
    return new DurableFile(part.folderIn(root).resolveSibling("identity"));
  }
}
