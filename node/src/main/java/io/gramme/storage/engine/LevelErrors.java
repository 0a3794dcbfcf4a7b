package io.gramme.storage.engine;

import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Sorts the exceptions of the LevelDB libraries into damaged files and failed disks. */
record LevelErrors(EngineKind kind, Path directory) {

  /** The native LevelDB reports a short table or a damaged footer as an invalid argument. */
  private static final Pattern NATIVE_DAMAGE =
      Pattern.compile("Corruption|an sstable|\\.sst: (Invalid argument|No such file)");

  <T> T reading(byte[] key, Supplier<T> read) {
    try {
      return read.get();
    } catch (RuntimeException e) {
      String what = directory + " near key " + HexFormat.of().formatHex(key);
      if (isDamage(e)) throw new StoreDamagedException(what + ": " + e.getMessage(), e);
      StorageFailedException failure =
          new StorageFailedException("reading " + what + ": " + e.getMessage(), e);
      if (String.valueOf(e.getMessage()).contains("Could not open table"))
        throw new TableGoneException(failure);
      throw failure;
    }
  }

  /**
   * The Java LevelDB deletes compacted tables while they are read. A repeated read finds the tables
   * that replaced them.
   */
  static final class TableGoneException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final transient StorageFailedException failure;

    TableGoneException(StorageFailedException failure) {
      super(failure);
      this.failure = failure;
    }
  }

  /** The native LevelDB rejects all writes after it has found damage during a compaction. */
  RuntimeException ofWrite(Exception e) {
    String what = "writing to " + directory + ": " + e.getMessage();
    return NATIVE_DAMAGE.matcher(what).find()
        ? new StoreDamagedException(what, e)
        : new StorageFailedException(what, e);
  }

  RuntimeException ofOpening(Exception e) {
    String message = directory + ": " + e.getMessage();
    return isDamage(e)
        ? new StoreDamagedException(message, e)
        : new StorageFailedException("opening " + message, e);
  }

  /**
   * Whether an exception means damaged bytes, and not a failed disk. The native LevelDB reports
   * "Corruption". The Java one throws any exception of its decoders, and wraps I/O errors.
   */
  private boolean isDamage(Exception e) {
    String message = String.valueOf(e.getMessage());
    if (NATIVE_DAMAGE.matcher(message).find() || message.contains("No such file")) return true;
    return kind == EngineKind.LEVELDB_JAVA
        && e instanceof RuntimeException
        && !(e.getCause() instanceof IOException);
  }
}
