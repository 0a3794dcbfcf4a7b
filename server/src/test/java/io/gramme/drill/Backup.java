package io.gramme.drill;

import static java.util.stream.Collectors.toSet;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The backup of one member. */
record Backup(Path file, String id, Night night) {

  int number() {
    return night.number();
  }

  History history() {
    return night.history();
  }

  /** The directory into which it was restored. */
  Site.Disk restoredIn(Path folder) {
    Set<Key> keys = night.content().keys().stream().filter(this::hasReplicaOf).collect(toSet());
    return new Site.Disk(folder, id, history(), night.content(), keys, List.of());
  }

  boolean hasReplicaOf(Key key) {
    int replicas = night.content().replicas(key.bucket());
    return night.preferences().get(key).subList(0, replicas).contains(id);
  }
}
