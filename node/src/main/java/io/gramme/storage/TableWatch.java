package io.gramme.storage;

import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.LevelTables;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.engine.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports whether an open database has a damaged table. Only a start can set such a table aside.
 *
 * <p>Reads, scans and compactions find most damage. LevelDB does not verify the index of a table,
 * so {@link #check} reads these in rounds.
 */
public final class TableWatch {

  private static final Logger LOG = LoggerFactory.getLogger(TableWatch.class);
  private static final int TABLES_PER_CHECK = 4;

  /** Each round reads the manifest. */
  private static final int MIN_CHECKS_PER_ROUND = 30;

  private final LevelTables tables;
  private final EngineKind kind;
  private final DirectoryState state;
  private final Queue<Table> round = new ArrayDeque<>();
  private int checksUntilRound;

  TableWatch(Path folder, EngineKind kind, DirectoryState state) {
    this.tables = new LevelTables(folder);
    this.kind = kind;
    this.state = state;
  }

  /**
   * Whether a damaged table was found. The Java LevelDB verifies no block, so there a damaged entry
   * is the only sign of one. Thread-safe.
   */
  public boolean hasFoundDamage() {
    return state.hasDamagedFile() || kind == EngineKind.LEVELDB_JAVA && state.identity().suspect();
  }

  /** Reads the indexes of the next few tables. One thread calls it, about once a second. */
  public void check() {
    if (kind == EngineKind.ROCKSDB || !kind.isLasting() || hasFoundDamage()) return;
    try {
      if (--checksUntilRound <= 0 && round.isEmpty()) {
        checksUntilRound = MIN_CHECKS_PER_ROUND;
        round.addAll(tables.live());
      }
      for (int i = 0; i < TABLES_PER_CHECK && !round.isEmpty(); i++) check(round.remove());
    } catch (IOException | StoreDamagedException e) {
      LOG.warn("Cannot check the tables of {}: {}", tables.folder(), e.toString());
    }
  }

  /** A compaction deletes a table only after the manifest has stopped naming it. */
  private void check(Table table) throws IOException {
    Optional<String> damage = tables.damageOfIndex(table);
    if (damage.isEmpty()) return;
    Set<Long> live = tables.live().stream().map(Table::number).collect(Collectors.toSet());
    round.removeIf(next -> !live.contains(next.number()));
    if (live.contains(table.number()))
      state.reportDamage(StoreDamagedException.inFile(damage.get()));
  }
}
