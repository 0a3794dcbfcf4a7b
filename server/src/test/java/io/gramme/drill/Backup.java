package io.gramme.drill;

import java.nio.file.Path;

/** The backup of one member. */
record Backup(Path file, String id, Night night) {

  int number() {
    return night.number();
  }

  History history() {
    return night.history();
  }

  boolean hasReplicaOf(Key key) {
    return night.primaries().get(key).contains(id);
  }
}
