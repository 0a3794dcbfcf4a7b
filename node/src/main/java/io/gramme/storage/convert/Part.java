package io.gramme.storage.convert;

import io.gramme.storage.journal.JournalCopy;
import java.nio.file.Path;

/**
 * The databases of a data directory, in the order in which a conversion replaces them. The engine
 * of the records selects the library of the journal, so the records come last.
 */
public enum Part {
  /** It stays LevelDB. */
  JOURNAL(JournalCopy.JOURNAL),
  HINTS("hints/db"),
  RECORDS("db");

  private final String path;

  Part(String path) {
    this.path = path;
  }

  /** The folder of the database in a data directory. */
  public Path folderIn(Path root) {
    return root.resolve(path);
  }
}
