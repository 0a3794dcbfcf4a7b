package io.gramme.storage.engine;

import java.nio.file.Path;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.impl.Iq80DBFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The database engines. Data directories contain these names, so the names do not change. */
public enum EngineKind {
  /** LevelDB through JNI, for Linux with glibc, also on ARM, and for macOS and Windows on Intel. */
  LEVELDB_JNI,
  /** The Java implementation of LevelDB, which runs everywhere but is slower. */
  LEVELDB_JAVA,
  /**
   * RocksDB through JNI, for Linux with glibc or musl and for macOS, both also on ARM, and for
   * Windows.
   */
  ROCKSDB,
  /** A map in memory, whose content ends with the process. */
  MEMORY;

  private static final Logger LOG = LoggerFactory.getLogger(EngineKind.class);

  /** Whether the engine stores data on disk. */
  public boolean isLasting() {
    return this != MEMORY;
  }

  /**
   * Opens or creates a database.
   *
   * @throws StoreDamagedException if the engine's checks find damage
   * @throws io.gramme.storage.files.StorageFailedException if the folder cannot be read, written or
   *     locked
   */
  public Engine open(Path folder, StorageSettings settings) {
    return switch (this) {
      case LEVELDB_JNI, LEVELDB_JAVA -> LevelEngine.open(this, folder, settings);
      case ROCKSDB -> RocksEngine.open(folder, settings);
      case MEMORY -> new MemoryEngine();
    };
  }

  /**
   * The factory of LevelDB databases.
   *
   * @throws LinkageError if the native library does not load on this machine
   */
  public DBFactory factory() {
    return switch (this) {
      case LEVELDB_JNI -> JniDBFactory.factory;
      case LEVELDB_JAVA -> Iq80DBFactory.factory;
      case ROCKSDB, MEMORY -> throw new IllegalStateException(this + " has no factory");
    };
  }

  /**
   * Whether the engine runs on this machine. The call loads its library.
   *
   * @param directory a directory that only this process uses
   * @throws DirectoryRefusedException if no folder can hold the library and execute it
   */
  public boolean runsHere(Path directory) {
    try {
      switch (this) {
        case LEVELDB_JNI -> NativeLibraries.loadLevelDb(directory);
        case ROCKSDB -> NativeLibraries.loadRocksDb(directory);
        case LEVELDB_JAVA, MEMORY -> {}
      }
      return true;
    } catch (LinkageError e) {
      LOG.info("The library of {} does not load on this machine: {}", this, e.toString());
      return false;
    }
  }
}
