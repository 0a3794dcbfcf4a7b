package io.gramme.storage.engine;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/** The configured engine. */
public enum EngineChoice {
  /** The engine that created the directory. For a new directory, RocksDB. */
  AUTO,
  /** See {@link EngineKind#LEVELDB_JNI}. */
  LEVELDB_JNI,
  /** See {@link EngineKind#LEVELDB_JAVA}. */
  LEVELDB_JAVA,
  /** See {@link EngineKind#ROCKSDB}. */
  ROCKSDB,
  /** See {@link EngineKind#MEMORY}. */
  MEMORY;

  /**
   * Selects the engine for a directory. A directory is opened only by the engine that created it:
   * the native LevelDB cannot read the files of the Java one, and reports this only after it has
   * damaged them.
   *
   * @param recorded the engine that created the directory; empty for a new one
   * @param runsHere whether an engine runs on this machine
   * @throws DirectoryRefusedException if the configured engine does not match the directory
   */
  public EngineKind resolve(
      Path directory, Optional<EngineKind> recorded, Predicate<EngineKind> runsHere) {
    EngineKind kind =
        this == AUTO ? recorded.orElse(EngineKind.ROCKSDB) : EngineKind.valueOf(name());
    if (recorded.isPresent() && recorded.get() != kind)
      throw new DirectoryRefusedException(
          directory
              + " was created by the engine "
              + recorded.get()
              + " and cannot be opened with "
              + kind
              + ". Set gramme.storage.engine to auto, or "
              + (kind == EngineKind.ROCKSDB && recorded.get().isLasting()
                  ? "convert the directory: gramme convert --to rocksdb"
                  : "give the node an empty data directory, which its peers fill."));
    if (this == AUTO && kind == EngineKind.MEMORY)
      throw new DirectoryRefusedException(
          directory
              + " was created by the engine MEMORY, which stores nothing on disk. Configure MEMORY,"
              + " or give the node an empty data directory.");
    if (!runsHere.test(kind))
      throw new DirectoryRefusedException(
          directory
              + " needs the engine "
              + kind
              + ", but its library does not load on this machine; the log has the reason. Restore"
              + " its jar in lib/ if that is deleted, or "
              + (recorded.isPresent()
                  ? "move the directory to a machine where it loads."
                  : "set gramme.storage.engine to "
                      + (kind == EngineKind.ROCKSDB ? "leveldb-jni." : "auto.")));
    return kind;
  }
}
