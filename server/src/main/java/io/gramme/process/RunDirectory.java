package io.gramme.process;

import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.core.model.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files that {@code scripts/gramme} reads from a node that it started: the address, the folders
 * with certificates and data, warnings, and the reason of a failed start. The script thus does not
 * parse the configuration.
 *
 * @param folder the directory; empty if no script started this process
 */
record RunDirectory(Optional<Path> folder) {

  private static final String ADDRESS = "address";
  private static final String ERROR = "error";
  private static final String WARNING = "warning";
  private static final String CERTIFICATES = "tls-dir";
  private static final String DATA = "data-dir";

  /** The directory that the script has passed to this process. */
  static RunDirectory ofThisProcess() {
    return new RunDirectory(
        Optional.ofNullable(System.getProperty("gramme.run-dir")).map(Path::of));
  }

  /** Writes the address at which this machine can reach the node. */
  void writeAddress(Host host, int port) {
    Host here = host.isWildcard() ? new Host(host.text().equals("::") ? "::1" : "127.0.0.1") : host;
    write(ADDRESS, here.inUrl() + ":" + port);
  }

  /**
   * Writes the folders in which the command line finds the trusted CAs and the operator's secret.
   *
   * @param certificates empty if the node has no certificate
   */
  void writeFolders(Path data, Optional<CertificatePaths> certificates) {
    write(DATA, data.toAbsolutePath().toString());
    certificates.ifPresent(paths -> {
      write("tls-certificate", paths.certificate().getFileName().toString());
      write("tls-key", paths.key().getFileName().toString());
      write("tls-ca", paths.authorities().getFileName().toString());
      write(CERTIFICATES, paths.folder().toAbsolutePath().toString());
    });
  }

  /** Writes the port for Redis clients. */
  void writeRedisPort(int port) {
    write("redis-port", Integer.toString(port));
  }

  /** Writes that the node keeps its own ring key, so that its start may have to print a token. */
  void writeUsesTokens(boolean isNewKey) {
    write("tokens", isNewKey ? "new" : "stored");
  }

  /** Writes warnings, one per line, which the script shows after the start. */
  void writeWarnings(List<String> lines) {
    if (!lines.isEmpty()) write(WARNING, String.join("\n", lines));
  }

  /** Writes the reason of a failed start in one line. */
  void writeError(String line) {
    write(ERROR, line);
  }

  /** Whether the script has stopped the node because its part of the start has failed. */
  boolean hasError() {
    return folder.filter(it -> Files.exists(it.resolve(ERROR))).isPresent();
  }

  private void write(String file, String line) {
    folder.ifPresent(it -> {
      try {
        Files.writeString(it.resolve(file), line + "\n");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }
}
