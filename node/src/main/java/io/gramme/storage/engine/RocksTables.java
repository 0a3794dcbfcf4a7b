package io.gramme.storage.engine;

import io.gramme.core.model.Blob;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * The tables of a RocksDB database. Without its paranoid checks, RocksDB opens a database whose
 * tables are damaged or missing.
 */
record RocksTables(Path folder, StorageSettings settings) implements Tables {

  /**
   * Compares the files of an open database with its manifest. RocksDB does this only when it opens
   * a table.
   *
   * @throws StoreDamagedException if a table is missing or has another length
   */
  static void requireLengths(RocksDB database, Path folder) throws RocksDBException {
    database.disableFileDeletions();
    try {
      for (Table table : live(database)) {
        Optional<String> damage = table.wrongLength(folder);
        if (damage.isPresent()) throw new StoreDamagedException(damage.get());
      }
    } catch (IOException e) {
      throw new StorageFailedException("reading " + folder + ": " + e.getMessage(), e);
    } finally {
      database.enableFileDeletions();
    }
  }

  @Override
  public List<Table> live() {
    if (!Files.exists(folder.resolve("CURRENT"))) return List.of();
    try (RocksOptions options = options();
        RocksDB database = RocksDB.openReadOnly(tolerant(options), folder.toString())) {
      return live(database);
    } catch (RocksDBException e) {
      throw RocksEngine.failure("opening " + folder, e);
    }
  }

  @Override
  public Optional<String> damage(Table table) throws IOException {
    Optional<String> length = table.wrongLength(folder);
    if (length.isPresent()) return length;
    Path file = table.fileIn(folder);
    try (RocksOptions options = options();
        SstFileReader reader = new SstFileReader(options.opening())) {
      reader.open(file.toString());
      reader.verifyChecksum();
      return Optional.empty();
    } catch (RocksDBException e) {
      RuntimeException failure = RocksEngine.failure(file.getFileName().toString(), e);
      if (failure instanceof StoreDamagedException) return Optional.of(failure.getMessage());
      throw failure;
    }
  }

  /**
   * RocksDB removes all tables inside the key range of a damaged one, except in level 0. Where a
   * removed table may hide a remaining one, all entries of their common range are deleted, also
   * newer ones. A table of the last level hides nothing.
   */
  @Override
  public List<Table> remove(List<Table> damaged) {
    try (RocksOptions options = options();
        RocksDB database = RocksDB.open(tolerant(options), folder.toString())) {
      List<Table> removed = live(database);
      for (Table table : damaged) {
        List<byte[]> range = List.of(table.first().bytes(), table.last().bytes());
        database.deleteFilesInRanges(database.getDefaultColumnFamily(), range, true);
      }
      List<Table> kept = live(database);
      if (!Collections.disjoint(kept, damaged))
        throw new StoreDamagedException("RocksDB cannot remove a table of level 0");
      removed.removeAll(kept);
      List<Table> uncovered = uncovered(removed, kept);
      for (Table range : uncovered) {
        byte[] end = Arrays.copyOf(range.last().bytes(), range.last().size() + 1);
        database.deleteRange(options.writing(true), range.first().bytes(), end);
      }
      kept.removeIf(table -> uncovered.stream().noneMatch(table::overlaps));
      removed.addAll(kept);
      return removed;
    } catch (RocksDBException e) {
      throw RocksEngine.failure("removing tables from " + folder, e);
    }
  }

  /** The parts of the kept tables that a removed one may have hidden. */
  private static List<Table> uncovered(List<Table> removed, List<Table> kept) {
    List<Table> parts = new ArrayList<>();
    for (Table table : removed) {
      for (Table other : kept) if (table.mayHide(other)) parts.add(other.within(table));
    }
    return parts;
  }

  private RocksOptions options() {
    RocksDB.loadLibrary();
    return new RocksOptions(settings.memory());
  }

  private static Options tolerant(RocksOptions options) {
    return options.opening().setParanoidChecks(false).setDisableAutoCompactions(true);
  }

  private static List<Table> live(RocksDB database) {
    List<Table> tables = new ArrayList<>();
    for (LiveFileMetaData file : database.getLiveFilesMetaData()) {
      tables.add(
          new Table(
              Table.numberOf(Path.of(file.fileName())),
              file.level(),
              file.size(),
              Blob.wrap(file.smallestKey()),
              Blob.wrap(file.largestKey())));
    }
    return tables;
  }
}
