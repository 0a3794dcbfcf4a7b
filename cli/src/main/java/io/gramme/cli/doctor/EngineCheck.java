package io.gramme.cli.doctor;

import io.gramme.cli.backup.ConvertCommand;
import io.gramme.storage.convert.Part;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The check of the storage engine for {@code gramme doctor}. It loads no library, because the node
 * may run.
 *
 * @param root the data directory
 * @param configured the engine in the settings
 */
record EngineCheck(Path root, EngineChoice configured) {

  private static final String ENGINE = "engine";

  Diagnosis diagnose() {
    if (Files.isDirectory(root) && !Files.isReadable(root))
      return Diagnosis.good(ENGINE, "unknown, because this user cannot read " + root);
    Path folder = Part.RECORDS.folderIn(root);
    try {
      Optional<EngineKind> recorded = new EngineMarker(folder).read();
      if (recorded.isEmpty() && configured == EngineChoice.AUTO)
        return Diagnosis.good(ENGINE, "The first start selects RocksDB.");
      return diagnose(configured.resolve(folder, recorded, any -> true), recorded.isPresent());
    } catch (DirectoryRefusedException e) {
      return new Diagnosis(ENGINE, e.getMessage(), "The node does not start before that.");
    } catch (IOException e) {
      return new Diagnosis(ENGINE, e.toString(), "Check the disk of " + root + ".");
    }
  }

  private Diagnosis diagnose(EngineKind kind, boolean hasData) {
    return switch (kind) {
      case ROCKSDB -> Diagnosis.good(ENGINE, "RocksDB");
      case MEMORY -> Diagnosis.good(ENGINE, "memory, which loses all data at a stop");
      case LEVELDB_JNI ->
          Diagnosis.good(
              ENGINE,
              "LevelDB JNI, which writes through mapped memory. If another program fills the disk,"
                  + " the next compaction ends the process, and the node starts again only with"
                  + " free space. RocksDB is recommended. "
                  + change(hasData));
      case LEVELDB_JAVA ->
          new Diagnosis(
              ENGINE,
              "The Java port of LevelDB is slow and not maintained.",
              "Use RocksDB. " + change(hasData));
    };
  }

  private String change(boolean hasData) {
    if (!hasData) return "Set gramme.storage.engine to auto.";
    String first =
        configured == EngineChoice.AUTO ? "Stop" : "Set gramme.storage.engine to auto, stop";
    return first + " the node and run: " + ConvertCommand.example();
  }
}
