package io.gramme.cluster.tls;

import io.gramme.config.ConfigReader;
import io.gramme.config.SettingRefusedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file with the ring keys of a node.
 *
 * @param isSupplied whether it is that of {@code gramme.tls.ring-key-file}, which only the operator
 *     changes
 */
public record RingKeyFile(Path path, boolean isSupplied) {

  private static final String SETTING = "tls.ring-key-file";

  /** The file of a data directory. */
  public static RingKeyFile in(Path dataDirectory) {
    return new RingKeyFile(dataDirectory.resolve("access").resolve("ring-key"), false);
  }

  /**
   * The file that the settings name.
   *
   * @throws SettingRefusedException if they also name the files of an own CA
   */
  public static RingKeyFile from(ConfigReader gramme) {
    if (!gramme.text(SETTING).isEmpty() && !gramme.text("tls.dir").isEmpty())
      throw new SettingRefusedException(
          "gramme.tls.dir and gramme.tls.ring-key-file exclude each other: remove one");
    return gramme.text(SETTING).isEmpty()
        ? in(gramme.path("data-dir"))
        : new RingKeyFile(gramme.path(SETTING), true);
  }

  /** Whether the node is meant to have a key from this file. */
  public boolean exists() {
    return isSupplied || Files.exists(path);
  }

  /**
   * @throws SettingRefusedException with the file and the reason if it is missing or invalid
   */
  public RingKeys read() {
    try {
      return RingKeys.read(path);
    } catch (IllegalArgumentException e) {
      throw new SettingRefusedException(
          isSupplied
              ? "gramme." + SETTING + ": " + e.getMessage()
              : e.getMessage() + ". Delete the file, and start the node with --join TOKEN");
    }
  }

  void write(RingKeys keys) throws IOException {
    if (isSupplied) return;
    OwnerOnly.createDirectory(path.getParent());
    new DurableFile(path).replace(keys.text());
  }

  public void delete() throws IOException {
    if (!isSupplied && Files.deleteIfExists(path)) new DurableFolder(path.getParent()).sync();
  }
}
