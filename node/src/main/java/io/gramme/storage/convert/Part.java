package io.gramme.storage.convert;

import java.nio.file.Path;

/** The databases that a conversion replaces, in their order. The journal stays LevelDB. */
public enum Part {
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
