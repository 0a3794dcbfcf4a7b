package io.gramme.cli.session;

import io.gramme.cluster.access.User;
import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.storage.journal.PartialJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The node of this host, as its run directory describes it.
 *
 * @param address its HTTP address for this host
 * @param certificates empty if it has no certificate
 * @param data its data directory; empty if this system user cannot read it
 */
public record LocalNode(
    String address, Optional<CertificatePaths> certificates, Optional<Path> data) {

  private static final List<String> LOOPBACK = List.of("127.0.0.1", "localhost", "[::1]");

  /** Reads a run directory. The result is empty if no node has written to it. */
  public static Optional<LocalNode> in(Path run) {
    return text(run.resolve("address"))
        .map(address ->
            new LocalNode(
                address,
                text(run.resolve("tls-dir")).map(folder -> filesIn(Path.of(folder), run)),
                text(run.resolve("data-dir")).map(Path::of)));
  }

  /** A node of 0.6.0 writes no names. */
  private static CertificatePaths filesIn(Path folder, Path run) {
    CertificatePaths usual = CertificatePaths.in(folder);
    return new CertificatePaths(
        folder,
        text(run.resolve("tls-key")).map(folder::resolve).orElse(usual.key()),
        text(run.resolve("tls-certificate")).map(folder::resolve).orElse(usual.certificate()),
        text(run.resolve("tls-ca")).map(folder::resolve).orElse(usual.authorities()));
  }

  private static Optional<String> text(Path file) {
    try {
      return Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty());
    } catch (IOException e) {
      // The node does not run, or belongs to another system user.
      return Optional.empty();
    }
  }

  /** Returns whether an address leads to this node. */
  boolean isAt(String node) {
    return normal(node).equals(normal(address));
  }

  private static String normal(String node) {
    int colon = node.lastIndexOf(':');
    return LOOPBACK.contains(node.substring(0, colon)) ? node.substring(colon) : node;
  }

  /** Returns whether the node still waits for the users of a ring. */
  boolean mayBeClosed() {
    return data.filter(directory -> new PartialJournal(directory).isSet()).isPresent();
  }

  /**
   * Returns the credentials of the operator, which only the system user of the node can read. The
   * node has all permissions itself, so the secret adds none.
   */
  Optional<Credentials> operator() {
    return operatorFile()
        .flatMap(LocalNode::text)
        .map(secret -> new Credentials(User.OPERATOR.name(), secret));
  }

  private Optional<Path> operatorFile() {
    return data.map(directory -> directory.resolve("access").resolve("operator"));
  }

  /** Returns when its certificates and its secret have last changed; 0 for a missing file. */
  List<Long> fileTimes() {
    return Stream.concat(
            certificates.stream().flatMap(it -> Stream.of(it.authorities(), it.certificate())),
            operatorFile().stream())
        .map(file -> file.toFile().lastModified())
        .toList();
  }
}
