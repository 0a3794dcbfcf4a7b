package io.gramme.service.security;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file that marks a closed node whose new ring has not stored its levels yet. Nodes that join
 * later take their levels from the ring, but only a founder may close it: any other closed node can
 * be a mistake in an open ring.
 */
public record FounderFlag(Path path) {

  public static FounderFlag in(Path dataDirectory) {
    return new FounderFlag(dataDirectory.resolve("access").resolve("founder"));
  }

  public boolean isSet() {
    return Files.exists(path);
  }

  void set() throws IOException {
    new DurableFile(path).replace("");
  }

  void clear() throws IOException {
    Files.deleteIfExists(path);
  }
}
