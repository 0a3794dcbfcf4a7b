package io.gramme.storage.engine;

import io.gramme.core.codec.MalformedBytesException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files of a database for damage before its engine opens them.
 *
 * @param folder the folder of the database
 * @param kind its engine, LevelDB or RocksDB
 * @param readsTables whether to read LevelDB's tables completely; RocksDB checks its own
 * @param wasClosed whether the database was closed and synced; then no write can be incomplete
 */
public record FolderInspection(
    Path folder, EngineKind kind, boolean readsTables, boolean wasClosed) {

  public static final String LOGS = "\\d+\\.log";
  public static final String TABLES = "\\d+\\.(sst|ldb)";
  public static final String MANIFESTS = "MANIFEST-\\d+";

  private static final Logger LOG = LoggerFactory.getLogger(FolderInspection.class);

  /**
   * Damage in a folder.
   *
   * @param log the damaged write-ahead log, or the folder if the damage is elsewhere
   * @param wholeBytes the length of the undamaged start of that log
   */
  public record Damage(String what, Path log, long wholeBytes) {}

  /** The first damage in the folder. It also cuts off a write that a crash left incomplete. */
  public Optional<Damage> damage() throws IOException {
    Optional<Damage> damage = damageBesideTables();
    boolean isInManifest = damage.filter(found -> found.log().equals(folder)).isPresent();
    if (isInManifest || kind == EngineKind.ROCKSDB) return damage;
    LevelTables tables = new LevelTables(folder);
    for (Table table : tables.live()) {
      Optional<String> found = readsTables ? tables.damage(table) : tables.wrongLength(table);
      if (found.isPresent()) return elsewhere(found.get());
    }
    return damage;
  }

  /** Like {@link #damage}, for the manifest and the logs alone. */
  public Optional<Damage> damageBesideTables() throws IOException {
    DurableFolder files = new DurableFolder(folder);
    boolean hasCurrent = Files.exists(folder.resolve("CURRENT"));
    if (!hasCurrent && !(files.files(LOGS).isEmpty() && files.files(TABLES).isEmpty()))
      return elsewhere("CURRENT is missing");
    List<Path> manifests = files.files(MANIFESTS).stream().filter(this::isCurrent).toList();
    if (hasCurrent && manifests.isEmpty())
      return elsewhere("CURRENT names a manifest that is missing");
    for (Path manifest : manifests) {
      if (repairIfTorn(manifest).state() != LogInspection.State.WHOLE)
        return elsewhere(manifest.getFileName() + " is damaged");
      Optional<Damage> damage =
          kind == EngineKind.ROCKSDB ? Optional.empty() : damageByManifest(manifest);
      if (damage.isPresent()) return damage;
    }
    List<Path> logs = files.files(LOGS);
    if (kind == EngineKind.ROCKSDB && logs.isEmpty() && hasCurrent)
      return elsewhere("its log is missing");
    long oldest = manifests.isEmpty() ? 0 : oldestLog(manifests.get(0));
    for (Path log : logs) {
      // No engine reads an older log. It was never synced, so a loss of power can leave holes.
      if (Table.numberOf(log) < oldest) continue;
      LogInspection found = repairIfTorn(log);
      if (found.state() != LogInspection.State.WHOLE)
        return Optional.of(
            new Damage(
                log.getFileName() + " is damaged after byte " + found.wholeBytes(),
                log,
                found.wholeBytes()));
    }
    return Optional.empty();
  }

  /** The engine reports a malformed manifest when it opens. Until then, all logs count. */
  private static long oldestLog(Path manifest) throws IOException {
    try {
      return LiveTables.oldestLog(manifest);
    } catch (MalformedBytesException e) {
      return 0;
    }
  }

  private Optional<Damage> elsewhere(String what) {
    return Optional.of(new Damage(what, folder, 0));
  }

  private Optional<Damage> damageByManifest(Path manifest) throws IOException {
    try {
      return missingLog(LiveTables.of(manifest).log());
    } catch (MalformedBytesException e) {
      return elsewhere(manifest.getFileName() + ": " + e.getMessage());
    }
  }

  /** The engine does not notice a missing log. It starts another one, without the lost writes. */
  private Optional<Damage> missingLog(long number) {
    Path log = folder.resolve(String.format(Locale.ROOT, "%06d.log", number));
    return number == 0 || Files.exists(log)
        ? Optional.empty()
        : Optional.of(new Damage(log.getFileName() + " is missing", log, 0));
  }

  private boolean isCurrent(Path manifest) {
    try {
      DurableFile current = new DurableFile(folder.resolve("CURRENT"));
      return current.exists() && current.text().strip().equals(manifest.getFileName().toString());
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Cuts off all that follows the last complete write. That includes zeros, because RocksDB takes a
   * few of them for a damaged header. A log that was closed cleanly has no incomplete write, so
   * there it counts as damage.
   */
  private LogInspection repairIfTorn(Path log) throws IOException {
    LogInspection found = LogInspection.of(log);
    long surplusBytes = Files.size(log) - found.wholeBytes();
    if (wasClosed || surplusBytes == 0 || found.state() == LogInspection.State.DAMAGED)
      return found;
    if (found.state() == LogInspection.State.TORN)
      LOG.warn(
          "{} ended with an incomplete write, because the process was stopped. Cut off {} bytes",
          log,
          surplusBytes);
    try (FileChannel file = FileChannel.open(log, StandardOpenOption.WRITE)) {
      file.truncate(found.wholeBytes());
      file.force(true);
    }
    return new LogInspection(found.wholeBytes(), LogInspection.State.WHOLE);
  }
}
