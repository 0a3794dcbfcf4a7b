package io.gramme.storage.engine;

import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.fusesource.leveldbjni.JniDBFactory;
import org.fusesource.leveldbjni.internal.NativeDB;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads the native libraries of the engines, each once per process.
 *
 * <p>A {@link LinkageError} means that this machine cannot run the engine: its jar is deleted, or
 * has no library that fits. A {@link DirectoryRefusedException} means an obstacle that an operator
 * can remove.
 */
final class NativeLibraries {

  /**
   * The system property for a directory with another build of LevelDB's library, which operators
   * can set.
   */
  private static final String LEVELDB_PATH = "library.leveldbjni.path";

  private static boolean hasLevelDb;
  private static boolean hasRocksDb;

  private NativeLibraries() {}

  /**
   * Loads LevelDB.
   *
   * @param directory a directory that only this process uses
   */
  static synchronized void loadLevelDb(Path directory) {
    if (hasLevelDb) return;
    if (System.getProperty(LEVELDB_PATH) != null) initializeLevelDb();
    else
      load(
          directory,
          levelDbResource(System.getProperty("os.arch")),
          NativeDB.LIBRARY.getLibraryFileName(),
          NativeLibraries::loadLevelDbFile);
    hasLevelDb = true;
  }

  /** The library for Intel lies in the folder of the system, and others in a folder below it. */
  static String levelDbResource(String processor) {
    String ofIntel = NativeDB.LIBRARY.getPlatformSpecifcResourcePath();
    String name = NativeDB.LIBRARY.getLibraryFileName();
    return processor.matches("amd64|x86(_64)?|i386")
        ? ofIntel
        : ofIntel.replace(name, processor + "/" + name);
  }

  /**
   * Loads RocksDB. It selects the library by system, processor and C library.
   *
   * @param directory a directory that only this process uses
   */
  static synchronized void loadRocksDb(Path directory) {
    if (hasRocksDb) return;
    load(
        directory,
        Environment.getJniLibraryFileName("rocksdb"),
        // In a given folder RocksDB looks for another name than in its jar.
        Environment.getJniLibraryFileName("rocksdbjni"),
        file -> RocksDB.loadLibrary(List.of(file.getParent().toString())));
    hasRocksDb = true;
  }

  private static void load(
      Path directory, String resource, String fileName, Consumer<Path> loader) {
    URL content = NativeLibraries.class.getClassLoader().getResource(resource);
    if (content == null) throw new UnsatisfiedLinkError("no jar contains " + resource);
    new NativeLibrary(content, fileName, loader)
        .load(directory, Path.of(System.getProperty("java.io.tmpdir")));
  }

  @SuppressWarnings("restricted") // The launcher enables native access.
  private static void loadLevelDbFile(Path file) {
    // If the file does not load, LevelDB's own loader would unpack another, and leave it behind.
    System.load(file.toString());
    System.setProperty(LEVELDB_PATH, file.getParent().toString());
    try {
      initializeLevelDb();
    } finally {
      System.clearProperty(LEVELDB_PATH);
    }
  }

  /** The factory loads the library when its class is initialized. */
  @SuppressWarnings("ReturnValueIgnored")
  private static void initializeLevelDb() {
    JniDBFactory.factory.getClass();
  }
}
