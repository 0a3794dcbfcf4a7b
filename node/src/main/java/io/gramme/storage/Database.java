package io.gramme.storage;

import io.gramme.storage.engine.DamagedFolder;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.FolderInspection.Damage;
import io.gramme.storage.engine.LevelTables;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.engine.Table;
import io.gramme.storage.engine.Tables;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.Successor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of one engine. It contains the name of the engine that created it. Before the engine
 * opens the files, this class checks them and sets damaged ones aside.
 *
 * <p>A record that was incomplete when the process died is cut off. Other damage moves the folder
 * to {@code <name>.damaged-<start count>}, and a {@link Successor} continues with the undamaged
 * part. No damaged file is deleted.
 *
 * @param settings the choice of the engine, and its buffers
 */
public record Database(Path folder, StorageSettings settings) {

  /** How the last use of the folder ended. */
  public enum Past {
    /** The folder was never used. */
    NEW,
    /** The database was flushed, synced and closed. */
    CLEAN,
    /** The process ended without closing the database. */
    CRASHED,
    /** A read found damage. */
    SUSPECT
  }

  /** Receives a description of the damage before any file is moved. */
  @FunctionalInterface
  interface DamageListener {
    void damaged(String what, Loss loss) throws IOException;
  }

  /**
   * An open engine.
   *
   * @param damaged whether data was set aside or missing
   */
  record Opened(Engine engine, EngineKind kind, boolean damaged) {}

  private static final Logger LOG = LoggerFactory.getLogger(Database.class);

  /** The indexes that a start after a clean stop reads: those of about 1 GiB of LevelDB. */
  private static final int INDEXES_AT_CLEAN_START = 512;

  /** The damaged tables that a message describes. */
  private static final int NAMED_TABLES = 3;

  /**
   * Opens the engine.
   *
   * @param startCount the start count, which names the folder of damaged files
   * @throws DirectoryRefusedException if another engine created the folder
   * @throws StorageFailedException if the folder cannot be read or written
   */
  Opened open(Past past, int startCount, DamageListener listener) {
    try {
      new DamagedFolder(folder).finish();
      Optional<EngineKind> recorded = new EngineMarker(folder).read();
      EngineKind kind = settings.engine().resolve(folder, recorded, this::runsHere);
      if (recorded.isEmpty()) {
        boolean gone = past != Past.NEW && kind.isLasting();
        if (gone) {
          LOG.error(
              "The database {} is missing. The node starts empty, and its peers fill it", folder);
          listener.damaged("it is missing", Loss.LOST_DATABASE);
        }
        return new Opened(create(kind), kind, gone);
      }
      if (!kind.isLasting()) return new Opened(new MemoryEngine(), kind, false);
      return new Opening(kind, past, startCount, listener).run();
    } catch (IOException e) {
      throw new StorageFailedException("opening " + folder + ": " + e.getMessage(), e);
    }
  }

  private boolean runsHere(EngineKind kind) {
    return kind.runsHere(folder.toAbsolutePath().getParent());
  }

  /** One start of an existing database: the manifest and the logs first, then the tables. */
  private final class Opening {

    private final EngineKind kind;
    private final Past past;
    private final int startCount;
    private final DamageListener listener;
    private boolean isDamaged;

    Opening(EngineKind kind, Past past, int startCount, DamageListener listener) {
      this.kind = kind;
      this.past = past;
      this.startCount = startCount;
      this.listener = listener;
    }

    Opened run() throws IOException {
      try {
        checkLogs();
        Optional<Engine> unsuspected = openUnsuspected();
        Engine engine = unsuspected.isPresent() ? unsuspected.get() : openVerified();
        return new Opened(engine, kind, isDamaged);
      } catch (StoreDamagedException e) {
        DamagedFolder damaged = new DamagedFolder(folder);
        damaged.finish();
        damaged.setAside(report(e.getMessage(), Loss.LOST_DATABASE, "an empty database"));
        return new Opened(create(kind), kind, true);
      }
    }

    private void checkLogs() throws IOException {
      Optional<Damage> damage =
          new FolderInspection(folder, kind, false, past == Past.CLEAN).damageBesideTables();
      if (damage.isEmpty()) return;
      String what = damage.get().what();
      if (damage.get().log().equals(folder)) throw new StoreDamagedException(what);
      Successor successor = Successor.of(folder);
      successor.endAt(damage.get());
      successor.replace(report(what, Loss.DAMAGED_LOG, "the earlier writes"), List.of());
    }

    /** Opens the engine after checks that read no data block; empty if tables need more. */
    private Optional<Engine> openUnsuspected() throws IOException {
      if (past == Past.SUSPECT || kind == EngineKind.LEVELDB_JAVA) return Optional.empty();
      int indexes = past == Past.CLEAN ? INDEXES_AT_CLEAN_START : Integer.MAX_VALUE;
      Optional<String> damage =
          kind == EngineKind.ROCKSDB
              ? Optional.empty()
              : new LevelTables(folder).obviousDamage(indexes);
      try {
        if (damage.isEmpty()) return Optional.of(kind.open(folder, settings));
      } catch (StoreDamagedException e) {
        damage = Optional.of(e.getMessage());
      }
      LOG.warn("Found damage in {}: {}", folder, damage.get());
      return Optional.empty();
    }

    /** Reads all tables, removes the damaged ones, and opens the engine. */
    private Engine openVerified() throws IOException {
      Tables tables = Tables.of(kind, folder, settings);
      List<Table> live = tables.live();
      if (kind != EngineKind.LEVELDB_JAVA)
        LOG.info("Checking all {} tables of {}, {} MiB", live.size(), folder, mebibytes(live));
      Map<Table, String> damaged = new LinkedHashMap<>();
      for (Table table : live) tables.damage(table).ifPresent(what -> damaged.put(table, what));
      if (!damaged.isEmpty()) removeTables(damaged, live);
      return kind.open(folder, settings);
    }

    private void removeTables(Map<Table, String> damaged, List<Table> live) throws IOException {
      String what = describe(damaged.values());
      Successor successor = Successor.of(folder);
      Tables tables = Tables.of(kind, successor.path(), settings);
      List<Table> unreadable = new ArrayList<>();
      for (Table table : damaged.keySet()) {
        successor.trim(table);
        if (tables.damage(table).isPresent()) unreadable.add(table);
      }
      List<Table> lost;
      try {
        lost = unreadable.isEmpty() ? List.of() : tables.remove(unreadable);
      } catch (StoreDamagedException e) {
        throw new StoreDamagedException(what + "; " + e.getMessage(), e);
      }
      String rest =
          String.format(
              Locale.ROOT,
              "%d of %d tables, %d of %d MiB",
              live.size() - lost.size(),
              live.size(),
              mebibytes(live) - mebibytes(lost),
              mebibytes(live));
      successor.replace(report(what, Loss.DAMAGED_TABLE, rest), lost);
    }

    /**
     * Logs and records the damage.
     *
     * @param rest the part of the database that stays
     * @return an unused name for the damaged folder
     */
    private Path report(String what, Loss loss, String rest) throws IOException {
      Path aside = new DamagedFolder(folder).asideName(startCount);
      LOG.error(
          "The database {} is damaged: {}. The damaged files are set aside as {}. The node"
              + " continues with {}. Its peers repair the rest, except keys with only one replica",
          folder,
          what,
          aside,
          rest);
      listener.damaged(what, loss);
      isDamaged = true;
      return aside;
    }
  }

  private static String describe(Collection<String> damage) {
    String named = damage.stream().limit(NAMED_TABLES).collect(Collectors.joining("; "));
    int more = damage.size() - NAMED_TABLES;
    return more > 0 ? named + "; and " + more + " more tables" : named;
  }

  private static long mebibytes(List<Table> tables) {
    return tables.stream().mapToLong(Table::bytes).sum() >> 20;
  }

  private Engine create(EngineKind kind) throws IOException {
    OwnerOnly.createDirectory(folder);
    if (!new DurableFolder(folder).files(".*\\.(log|sst|ldb)|CURRENT").isEmpty())
      throw new DirectoryRefusedException(
          folder
              + " holds a database but no file '"
              + EngineMarker.NAME
              + "', which names its engine. Restore that file, or move the folder away.");
    new EngineMarker(folder).write(kind);
    new DurableFolder(folder.toAbsolutePath().getParent()).sync();
    return kind.open(folder, settings);
  }
}
