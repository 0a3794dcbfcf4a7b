package io.gramme.cluster.access;

import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The file with the secret of {@link User#OPERATOR}, which only the system user of the node can
 * read. Its reader can read the data directory too, so the secret gives no additional rights.
 *
 * @param path {@code access/operator} in the data directory
 */
public record OperatorSecret(Path path) {

  /** The file of a data directory. */
  public static OperatorSecret in(Path dataDirectory) {
    return new OperatorSecret(dataDirectory.resolve("access").resolve("operator"));
  }

  /** Replaces the secret, which the command line reads for each command. */
  public void write(String secret) throws IOException {
    OwnerOnly.createDirectory(path.getParent());
    new DurableFile(path).replace(secret + "\n");
  }
}
