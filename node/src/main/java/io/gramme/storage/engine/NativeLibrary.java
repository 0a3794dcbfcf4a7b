package io.gramme.storage.engine;

import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A native library in a jar. The system loads libraries only from files, so this class unpacks it
 * into the data directory. The file stays there, because a start on a full disk cannot write it. If
 * that file system is full or does not permit execution, the temporary directory is used instead.
 *
 * @param content the library in its jar
 * @param fileName the name that the loader of the library expects
 * @param loader loads the unpacked file
 */
record NativeLibrary(URL content, String fileName, Consumer<Path> loader) {

  private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);
  private static final String FOLDER = "native";
  private static final int CHUNK_BYTES = 64 << 10;

  /**
   * Unpacks and loads the library.
   *
   * @param directory a directory that only this process uses
   * @throws UnsatisfiedLinkError if the library does not fit this machine
   * @throws DirectoryRefusedException if no folder can hold the library and execute it
   */
  void load(Path directory, Path temporaryDirectory) {
    try {
      OwnerOnly.createDirectory(directory.resolve(FOLDER));
      loadIn(directory.resolve(FOLDER));
    } catch (IOException first) {
      try {
        loadOnce(Files.createTempDirectory(temporaryDirectory, "gramme-" + FOLDER));
      } catch (IOException second) {
        throw new DirectoryRefusedException(
            ("The library %s loads neither from %s (%s) nor from java.io.tmpdir, %s (%s). The data"
                    + " is intact. Add -Djava.io.tmpdir=DIR to the JVM options, with a directory"
                    + " that has 32 MiB free and is not mounted with noexec.")
                .formatted(fileName, directory, first, temporaryDirectory, second));
      }
    }
  }

  private void loadOnce(Path folder) throws IOException {
    try {
      loadIn(folder);
    } finally {
      try {
        new DurableFolder(folder).delete();
      } catch (IOException e) {
        LOG.debug("{} stays: Windows does not delete a loaded library", folder, e);
      }
    }
  }

  private void loadIn(Path folder) throws IOException {
    Path file = folder.toRealPath().resolve(fileName);
    try {
      if (!isUnpacked(file)) unpack(file);
      execute(file);
    } catch (IOException | UnsatisfiedLinkError e) {
      Files.deleteIfExists(file);
      throw e;
    }
  }

  private boolean isUnpacked(Path file) throws IOException {
    if (!Files.isRegularFile(file)) return false;
    try (InputStream expected = content.openStream();
        InputStream found = Files.newInputStream(file)) {
      while (true) {
        byte[] chunk = expected.readNBytes(CHUNK_BYTES);
        if (!Arrays.equals(chunk, found.readNBytes(CHUNK_BYTES))) return false;
        if (chunk.length == 0) return true;
      }
    }
  }

  /** Another process may have mapped the old file, so it is replaced and not overwritten. */
  private void unpack(Path file) throws IOException {
    Files.deleteIfExists(file);
    try (InputStream bytes = content.openStream()) {
      Files.copy(bytes, file);
    }
    OwnerOnly.restrict(file.getParent());
  }

  /** An obstacle of the folder is an {@link IOException}: the same library loads from another. */
  private void execute(Path file) throws IOException {
    if (!permitsExecution(file)) throw new IOException("the file system is mounted with noexec");
    try {
      loader.accept(file);
    } catch (UnsatisfiedLinkError e) {
      String message = String.valueOf(e.getMessage());
      if (message.contains("failed to map segment") || message.contains("Permission denied"))
        throw new IOException(message, e);
      throw e;
    }
  }

  /** The permission serves only this question. A library loads without it. */
  private static boolean permitsExecution(Path file) {
    file.toFile().setExecutable(true);
    boolean isExecutable = Files.isExecutable(file);
    file.toFile().setExecutable(false);
    return isExecutable;
  }
}
