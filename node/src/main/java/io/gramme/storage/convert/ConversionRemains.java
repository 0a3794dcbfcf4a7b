package io.gramme.storage.convert;

import io.gramme.storage.DataDirectory;
import io.gramme.storage.engine.EngineKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a conversion leaves to the next start: old databases, the work of an interrupted run, or a
 * directory that still has LevelDB.
 *
 * @param root the path of the data directory
 * @param directory the open data directory
 * @param hints the open directory of the hints
 */
public record ConversionRemains(Path root, DataDirectory directory, DataDirectory hints) {

  private static final Logger LOG = LoggerFactory.getLogger(ConversionRemains.class);

  /** Call this after the node has opened all databases. Failures are logged. */
  public void onStarted() {
    for (Part part : Part.values()) clear(part);
    recommend(directory.engineKind() == EngineKind.ROCKSDB ? hints : directory);
  }

  /** A start that found damage has already renamed the old files, so they stay. */
  private void clear(Part part) {
    ReplacedFolder folders = new ReplacedFolder(part.folderIn(root));
    try {
      folders.deleteWork();
      if (Files.exists(folders.old())) delete(folders);
    } catch (IOException e) {
      LOG.warn(
          "Cannot delete what a conversion left beside {}. The next start tries again: {}",
          folders.folder(),
          e.toString());
    }
  }

  private static void delete(ReplacedFolder folders) throws IOException {
    folders.deleteOld();
    folders.deleteWork();
    LOG.info("Deleted {}, because the converted database has opened", folders.old());
  }

  private void recommend(DataDirectory opened) {
    EngineKind kind = opened.engineKind();
    String text =
        "{} uses the engine {}. RocksDB compresses values, and survives a full disk. To"
            + " convert the directory, stop the node and run: gramme convert --to rocksdb";
    if (kind == EngineKind.LEVELDB_JAVA) LOG.warn(text, root, kind);
    else if (kind == EngineKind.LEVELDB_JNI) LOG.info(text, root, kind);
  }
}
