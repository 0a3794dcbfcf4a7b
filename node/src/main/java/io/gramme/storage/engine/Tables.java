package io.gramme.storage.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The tables of a database that is not open.
 *
 * <p>Each method throws {@link StoreDamagedException} if the manifest is damaged.
 */
public sealed interface Tables permits LevelTables, RocksTables {

  /** The tables in the folder of a lasting engine. */
  static Tables of(EngineKind kind, Path folder, StorageSettings settings) {
    return kind == EngineKind.ROCKSDB ? new RocksTables(folder, settings) : new LevelTables(folder);
  }

  /** The tables that the manifest names. */
  List<Table> live() throws IOException;

  /** The first damage in a table, as text for operators. It reads the complete table. */
  Optional<String> damage(Table table) throws IOException;

  /**
   * Removes tables from the database without reading them. Afterwards each key has its newest entry
   * or none, so the older entries in their key ranges go too. A crash can leave a part of these, so
   * the folder must be a copy that is not in use yet.
   *
   * @return the tables of which the database has lost any entry
   * @throws StoreDamagedException if the engine cannot remove one of the tables
   */
  List<Table> remove(List<Table> damaged) throws IOException;
}
