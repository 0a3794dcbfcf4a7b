package io.gramme.cli.session;

import io.gramme.cli.terminal.PemFile;
import io.gramme.cluster.tls.CertificatePaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Selects for each node the scheme, the trusted certificates and the credentials. It reads
 * certificates only for nodes that a command uses, because they delay the start. Thread-safe.
 */
final class Connections {

  private final Optional<LocalNode> local;
  private final ConnectionOptions options;
  private final Map<Boolean, Security> byLocality = new HashMap<>();
  private final IdleConnections idle = new IdleConnections();
  private Optional<Credentials> user = Optional.empty();
  private List<Long> localFileTimes = List.of();

  /**
   * How requests reach a node.
   *
   * @param encryption the context for https; empty for http
   * @param credentials the sender of the requests; without https, only the operator of a closed
   *     node
   */
  record Security(Optional<SSLContext> encryption, Optional<Credentials> credentials) {

    private static final Security NONE = new Security(Optional.empty(), Optional.empty());
  }

  /**
   * @param local the node of this host
   * @param options the options of the command
   */
  Connections(Optional<LocalNode> local, ConnectionOptions options) {
    this.local = local;
    this.options = options;
  }

  IdleConnections idle() {
    return idle;
  }

  /** Returns the same for the options of a command. */
  Connections with(ConnectionOptions others) {
    return new Connections(local, others);
  }

  /**
   * Returns the security of requests to a node.
   *
   * @param node its client address
   */
  synchronized Security to(String node) {
    // The local node replaces its files while a command runs: at its enrolment, and in a rotation.
    List<Long> times = local.map(LocalNode::fileTimes).orElse(List.of());
    if (!times.equals(localFileTimes)) byLocality.clear();
    localFileTimes = times;
    boolean isLocal = local.isPresent() && local.get().isAt(node);
    return byLocality.computeIfAbsent(isLocal, key -> isLocal ? toLocal(local.get()) : toOthers());
  }

  /**
   * Only the node that owns the data directory receives the secret of its operator: another process
   * at its address has another certificate. A node without a certificate needs the secret only
   * until it has the users of its ring, and the request does not leave the host.
   */
  private Security toLocal(LocalNode node) {
    boolean isEncrypted = options.isEncrypted(node.certificates().isPresent());
    if (!isEncrypted && node.certificates().isEmpty() && node.mayBeClosed())
      return new Security(Optional.empty(), node.operator());
    if (!isEncrypted || readableFiles().isEmpty()) return security(isEncrypted);
    CertificatePaths files = node.certificates().get();
    SSLContext context =
        ServerTrust.ofNode(
            options.authorities().orElse(files.authorities()), new PemFile(files.certificate()));
    return new Security(Optional.of(context), user().or(node::operator));
  }

  private Security toOthers() {
    return security(options.isEncrypted(local.flatMap(LocalNode::certificates).isPresent()));
  }

  private Security security(boolean isEncrypted) {
    if (!isEncrypted) return Security.NONE;
    if (options.ringKey().isPresent() && options.user().isEmpty())
      return new Security(
          Optional.of(ServerTrust.ofRingKey(options.ringKey().get())), Optional.empty());
    Optional<Path> authorities =
        options.authorities().or(() -> readableFiles().map(CertificatePaths::authorities));
    // All members accept the certificate of a member as that of the operator.
    Optional<CertificatePaths> own =
        readableFiles().filter(it -> options.user().isEmpty() && Files.isReadable(it.key()));
    SSLContext context =
        authorities.map(it -> ServerTrust.ofAuthorities(it, own)).orElseGet(ServerTrust::ofSystem);
    return new Security(Optional.of(context), user());
  }

  /** Only the system user of a node with a ring key can read its files. */
  private Optional<CertificatePaths> readableFiles() {
    return local.flatMap(LocalNode::certificates).filter(it -> Files.isReadable(it.certificate()));
  }

  /** Asks for the secret once, also if a command uses several nodes. */
  private Optional<Credentials> user() {
    if (user.isEmpty())
      user = options.user().map(name -> Credentials.read(name, options.secretFile()));
    return user;
  }
}
