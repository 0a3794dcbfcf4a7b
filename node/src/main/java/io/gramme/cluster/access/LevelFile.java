package io.gramme.cluster.access;

import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The file with the levels that this node applied last. The journal has them too, but a node needs
 * them before it can read the journal. A ring that never had protection has no such file.
 *
 * @param path {@code access/levels} in the data directory
 */
public record LevelFile(Path path) {

  private static final String SEPARATOR = " ";
  private static final int FIELDS = 3;

  /** The file of a data directory. */
  public static LevelFile in(Path dataDirectory) {
    return new LevelFile(dataDirectory.resolve("access").resolve("levels"));
  }

  /**
   * The levels with their version, without users.
   *
   * @throws IOException if the file is unreadable. Its levels are unknown then, and not the lowest
   */
  public AccessCatalog read() throws IOException {
    DurableFile file = new DurableFile(path);
    if (!file.exists()) return AccessCatalog.EMPTY;
    String[] fields = file.text().strip().split(SEPARATOR);
    if (fields.length >= FIELDS && fields[0].matches("[0-9]{1,18}")) {
      Optional<ClientLevel> clients = Level.parse(ClientLevel.class, fields[1]);
      Optional<AccessLevel> access = Level.parse(AccessLevel.class, fields[2]);
      if (clients.isPresent() && access.isPresent())
        return new AccessCatalog(
            new SecurityLevels(clients.get(), access.get()), Long.parseLong(fields[0]), Map.of());
    }
    throw new IOException(path + " has no security levels");
  }

  public void delete() throws IOException {
    Files.deleteIfExists(path);
  }

  /** Replaces the levels of the file. */
  public void write(AccessCatalog catalog) throws IOException {
    SecurityLevels levels = catalog.levels();
    OwnerOnly.createDirectory(path.getParent());
    new DurableFile(path)
        .replace(
            String.join(
                    SEPARATOR,
                    String.valueOf(catalog.levelsVersion()),
                    levels.clients().text(),
                    levels.access().text())
                + "\n");
  }
}
