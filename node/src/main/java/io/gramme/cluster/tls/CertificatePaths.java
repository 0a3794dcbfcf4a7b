package io.gramme.cluster.tls;

import io.gramme.config.ConfigReader;
import io.gramme.config.SettingRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;

/**
 * The files of a node in {@code gramme.tls.dir}.
 *
 * @param authorities the file with the trusted CAs
 */
public record CertificatePaths(Path folder, Path key, Path certificate, Path authorities) {

  /** The files with the names that the command {@code cert} gives them. */
  public static CertificatePaths in(Path folder) {
    return new CertificatePaths(
        folder, folder.resolve("node.key"), folder.resolve("node.pem"), folder.resolve("ca.pem"));
  }

  /** The files that the settings name; empty without {@code gramme.tls.dir}. */
  public static Optional<CertificatePaths> from(ConfigReader gramme) {
    if (gramme.text("tls.dir").isEmpty()) return Optional.empty();
    Path folder = gramme.path("tls.dir");
    return Optional.of(
        new CertificatePaths(
            folder,
            folder.resolve(name(gramme, "tls.key-file")),
            folder.resolve(name(gramme, "tls.certificate-file")),
            folder.resolve(name(gramme, "tls.ca-file"))));
  }

  private static String name(ConfigReader gramme, String setting) {
    String name = gramme.text(setting);
    if (name.matches("[^/\\p{Cntrl}]+")) return name;
    throw new SettingRefusedException(
        gramme.full(setting)
            + " must be the name of a file in gramme.tls.dir, without a directory");
  }

  Path revoked() {
    return folder.resolve("revoked");
  }

  /**
   * Whether other users can read the key. Kubernetes mounts a Secret read-only, and gives it to the
   * group of the pod.
   */
  boolean isKeyExposed() throws IOException {
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(key);
    return mode.contains(PosixFilePermission.OTHERS_READ)
        || mode.contains(PosixFilePermission.GROUP_READ) && !Files.getFileStore(key).isReadOnly();
  }
}
