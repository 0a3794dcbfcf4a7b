package io.gramme.drill;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ring keys of a ring, and which of its nodes have them. */
final class KeyModel {

  /** As {@code secure key} prints them: two during a rotation, and none before the first start. */
  List<String> current = List.of();

  /** The {@code gramme.tls.ring-key-file} of all nodes; empty if they use tokens. */
  Optional<Path> file = Optional.empty();

  /** The {@code ca.pem} of the clients. They get another one only where the manual says so. */
  final Path authorities;

  private final Map<String, List<String>> onDisks = new HashMap<>();

  KeyModel(Path authorities) {
    this.authorities = authorities;
  }

  List<String> onDisk(String id) {
    return onDisks.getOrDefault(id, List.of());
  }

  void putOnDisk(String id, List<String> keys) {
    onDisks.put(id, keys);
  }

  /** The keys with which a node starts; none if it creates one. */
  List<String> atStart(List<String> ofDisk) {
    return file.isPresent() ? current : ofDisk;
  }

  boolean needsToken(String id) {
    return !atStart(onDisk(id)).equals(current);
  }

  boolean isRotating() {
    return current.size() > 1;
  }
}
