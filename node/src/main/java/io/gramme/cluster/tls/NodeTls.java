package io.gramme.cluster.tls;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.NodeId;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.TlsStatus;
import io.gramme.documents.overview.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS between this node and others: the level, the engines of its connections, and the nodes that
 * it accepts. The process owns it, so it survives a restart of the actors. Thread-safe.
 */
public final class NodeTls implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
  private static final Duration CHECK_EVERY = Duration.ofSeconds(1);
  private static final Duration REPORT_AGE = Duration.ofSeconds(15);
  private static final String[] PROTOCOLS = {"TLSv1.3"};

  /** The ring of this node. */
  public interface Membership {

    /**
     * Whether a node is a member, joins the ring or leaves it. Until this node has read its ring,
     * and without a ring, every node is.
     */
    boolean isAccepted(NodeId node);

    /** Whether a response is from another ring, which can have the same ids and CA. */
    default boolean isOfAnotherRing(NodeSelf node) {
      return false;
    }

    /** The other members. */
    Peers members();
  }

  /** A report with the time of its arrival. */
  private record Received(TlsReport report, long atNanos) {}

  private static final Membership UNKNOWN =
      new Membership() {
        @Override
        public boolean isAccepted(NodeId node) {
          return true;
        }

        @Override
        public Peers members() {
          return Peers.NONE;
        }
      };

  private final Certificates certificates;
  private final boolean isClosed;
  private final RingLevelFile file;
  private final OpenConnections connections = new OpenConnections();
  private final RefusalLog refusals = new RefusalLog();
  private final Map<NodeId, Received> reports = new ConcurrentHashMap<>();
  private final ScheduledExecutorService thread;
  private volatile RingLevel level;
  private volatile Membership membership = UNKNOWN;
  private volatile EncryptionPlan plan = EncryptionPlan.NONE;

  /** The context at the last check. */
  private volatile SSLContext context;

  /**
   * Reads the level and prepares the first handshake.
   *
   * @param dataDirectory contains the level
   * @param isClosed whether the node requires TLS until it has the level of its ring
   */
  public NodeTls(Certificates certificates, Path dataDirectory, boolean isClosed) {
    this.certificates = certificates;
    this.isClosed = isClosed;
    file = new RingLevelFile(dataDirectory);
    context = certificates.context();
    RingLevel stored = file.read();
    level = isClosed && (!file.exists() || stored.version() == 0) ? RingLevel.STRICT : stored;
    thread =
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder().setNameFormat("gramme-tls").setDaemon(true).build());
    thread.execute(this::prepare);
    thread.scheduleWithFixedDelay(
        this::check, CHECK_EVERY.toMillis(), CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void prepare() {
    try {
      Handshake.between(certificates.context(), certificates.context());
    } catch (SSLException e) {
      LOG.warn("This node does not accept its own certificate: {}", e.getMessage());
    }
  }

  /**
   * Begins a start of the node. The node has locked its data directory.
   *
   * @throws SettingRefusedException if the certificate belongs to another node
   */
  public void begin(NodeId self, Membership ring) {
    certificates.begin(self);
    membership = ring;
    file.write(level);
    LOG.info("The level of connections between nodes is {}", level.level().text());
  }

  /** The certificates of this node. */
  public Certificates certificates() {
    return certificates;
  }

  /**
   * The file, the fault and the repair if peers reject the certificate of this node; empty if there
   * is no sign of that. Files of another CA show after the first connection to a peer.
   */
  public Optional<String> fault() {
    ForeignPeers foreign = certificates.foreignPeers();
    if (certificates.signer().isEmpty())
      return certificates.fault().or(() -> foreign.fault(this::isAccepted));
    // Several members can have missed a rotation, and still reach each other.
    if (foreign.count(this::isAccepted) <= reportingPeers()) return Optional.empty();
    return Optional.of(
        certificates.signer().get().isSupplied()
            ? "The peers of this node have another ring key. Give all nodes the same gramme.tls.ring-key-file; a restart is not necessary"
            : "The peers of this node have another ring key, as after a rotation that it has missed. Run %s token on the host of another member, and then here: %s join TOKEN"
                .formatted(Installation.PROGRAM, Installation.PROGRAM));
  }

  /** The number of peers that have responded over TLS in the last 15 s. */
  public long reportingPeers() {
    return reports.keySet().stream().filter(peer -> report(peer).isPresent()).count();
  }

  private boolean isAccepted(String name) {
    return node(name).filter(membership::isAccepted).isPresent();
  }

  /** The level that this node applies. */
  public RingLevel level() {
    return level;
  }

  /** Applies a level if it is newer, and stores it. */
  public synchronized void adopt(RingLevel other) {
    if (other.compareTo(level) <= 0) return;
    if (other.level() != level.level())
      LOG.info(
          "The level of connections between nodes changes from {} to {}",
          level.level().text(),
          other.level().text());
    level = other;
    file.write(other);
  }

  /**
   * This node has created a ring. If its members are new, they all have certificates: they have
   * answered over https. Their ring therefore begins at level {@code require}.
   */
  public void onRingCreated() {
    RingLevel now = level;
    if (now.version() == 0) adopt(now.changed(NodeLevel.REQUIRE));
  }

  /** Creates the engine of an incoming connection. */
  public SSLEngine incoming() {
    SwitchingEngine engine =
        new SwitchingEngine(
            () -> engine(false), () -> level.level() == NodeLevel.REQUIRE, this::onFailure);
    connections.add(engine, "");
    return engine;
  }

  /** {@link PeerTrust} has already logged the reason against an invalid certificate. */
  private void onFailure(SSLException failure) {
    if (failure.getCause() instanceof CertificateException) return;
    refusals.log(
        failure.getMessage()
            + "; nodes need a certificate of a CA in "
            + certificates.authorities());
  }

  /**
   * Creates the engine of an outgoing connection. From level {@code speak} on, it begins with TLS.
   * A connection that was open before changes to TLS when it is the turn of its peer.
   *
   * @param peer the address of the peer, {@code host:port}
   */
  public SSLEngine outgoing(String peer) {
    boolean isEncrypted = encrypts();
    SwitchingEngine engine =
        new SwitchingEngine(
            () -> engine(true),
            () -> isEncrypted || encrypts() && plan.started().contains(peer),
            // Artery logs why it connects again.
            failure -> {});
    connections.add(engine, peer);
    return engine;
  }

  /** Whether this node sends only TLS to other nodes. */
  public boolean encrypts() {
    return level.level().compareTo(NodeLevel.SPEAK) >= 0;
  }

  private SSLEngine engine(boolean isClient) {
    SSLEngine engine = certificates.context().createSSLEngine();
    engine.setUseClientMode(isClient);
    engine.setEnabledProtocols(PROTOCOLS);
    if (!isClient) engine.setNeedClientAuth(true);
    return engine;
  }

  /**
   * The reason why this node does not accept the peer of a connection; empty if it does. A plain
   * connection has no peer to check: its engine rejects it where TLS is required.
   */
  public Optional<String> objection(SSLSession session) {
    if (session.getProtocol().equals("NONE")) return Optional.empty();
    Optional<String> name = certificates.identity(session);
    Optional<NodeId> node = name.flatMap(NodeTls::node);
    if (node.filter(membership::isAccepted).isPresent()) return Optional.empty();
    String reason =
        name.map(it -> it + (node.isPresent() ? " is not a member of this ring" : " is not a node"))
            .orElseGet(() -> withoutIdentity(session));
    refusals.log(reason);
    return Optional.of(reason);
  }

  private String withoutIdentity(SSLSession session) {
    try {
      X509Certificate peer = (X509Certificate) session.getPeerCertificates()[0];
      boolean isNamed = CertificateKind.uriIn(peer).isPresent();
      return "the certificate of "
          + PeerTrust.nameOf(peer)
          + (isNamed ? " is not valid any more" : " names no node");
    } catch (SSLPeerUnverifiedException e) {
      return "the peer has sent no certificate of a CA in " + certificates.authorities();
    }
  }

  private static Optional<NodeId> node(String name) {
    return CertificateKind.NODE.nameIn(name).filter(NodeId::isValid).map(NodeId::new);
  }

  /**
   * Reads the report of a peer, and adopts its level if that is newer.
   *
   * @param session of the connection on which the peer has responded
   * @param self the response to {@code GET /internal/self}
   */
  public void receive(SSLSession session, NodeSelf self) {
    Optional<NodeId> peer = certificates.identity(session).flatMap(NodeTls::node);
    if (peer.filter(it -> it.value().equals(self.id())).isEmpty()) return;
    self.tls()
        .flatMap(TlsReport::of)
        .ifPresent(report -> {
          if (!membership.isAccepted(peer.get()) || membership.isOfAnotherRing(self)) return;
          reports.put(peer.get(), new Received(report, System.nanoTime()));
          adopt(report.level());
          report.keys().ifPresent(this::follow);
        });
  }

  private void follow(TlsStatus.Keys ofPeer) {
    try {
      if (certificates.signer().isPresent()) certificates.signer().get().follow(ofPeer);
    } catch (IOException e) {
      refusals.log("this node cannot store that its old ring key is dropped: " + e);
    }
  }

  /** The last report of a peer; empty if it has sent none for 15 s. */
  public Optional<TlsReport> report(NodeId peer) {
    return Optional.ofNullable(reports.get(peer))
        .filter(it -> System.nanoTime() - it.atNanos() < REPORT_AGE.toNanos())
        .map(Received::report);
  }

  /** The report of this node. */
  public TlsReport report() {
    boolean isOutdated = certificates.context() != context;
    Set<String> encrypted = isOutdated ? Set.of() : connections.encryptedPeers();
    Peers members = membership.members();
    long count =
        members.byId().values().stream().filter(peer -> encrypted.contains(hostPort(peer))).count();
    return new TlsReport(
        level,
        certificates.name(),
        certificates.expiry(),
        (int) count,
        members.byId().size(),
        certificates.signer().map(RingSigner::status),
        isClosed);
  }

  private static String hostPort(Peers.Peer peer) {
    return peer.address().substring(peer.address().indexOf('@') + 1);
  }

  private void check() {
    try {
      // Open connections change to new certificates, so that operators can remove the old CA.
      SSLContext current = certificates.context();
      if (current != context) connections.outdate();
      context = current;
      connections.check(this::objection);
      connections.renewNext();
      Set<String> unreachable =
          membership.members().byId().values().stream()
              .filter(peer -> !peer.isReachable())
              .map(NodeTls::hostPort)
              .collect(Collectors.toSet());
      plan =
          encrypts()
              ? plan.next(
                  connections.plainPeers(),
                  peer -> !unreachable.contains(peer),
                  TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))
              : EncryptionPlan.NONE;
    } catch (RuntimeException e) {
      // An exception would end the schedule.
      LOG.error("The check of the connections failed", e);
    }
  }

  /** Ends the thread that checks the connections. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
