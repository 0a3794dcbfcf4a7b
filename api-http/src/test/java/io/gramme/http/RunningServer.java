package io.gramme.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.api.SharedByPorts;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.metrics.Metrics;
import io.gramme.api.socket.OpenFiles;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.tls.Certificates;
import io.gramme.config.Configuration;
import io.gramme.http.access.FixedAccess;
import io.gramme.http.admin.SecurityServices;
import io.gramme.http.connection.Binding;
import io.gramme.http.exchange.Client;
import io.gramme.http.route.RouteTable;
import io.gramme.http.route.Services;
import io.gramme.service.feed.Feeds;
import io.gramme.service.metrics.MetricSource;
import io.gramme.service.query.IndexBuilds;
import io.gramme.service.security.NodeLevels;
import io.gramme.service.security.RingKeyService;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A server on a free local port, with a store in memory. */
public final class RunningServer implements AutoCloseable {

  /**
   * The protection of a server. It accepts only https, and only users with permissions.
   *
   * @param certificate the setting for the certificate of the server
   * @param user the certificate of a user with all permissions
   */
  record Protection(String certificate, SSLContext user) {}

  /** Applies to all servers that start later. */
  static Optional<Protection> protection = Optional.empty();

  /** The user of {@link Protection}. */
  static final String USER = "tester";

  public final MemoryBuckets buckets = new MemoryBuckets();
  public final MemoryStore store = new MemoryStore(buckets);
  public final MemoryListing listing = new MemoryListing(store);
  public final MemoryQueries queries = new MemoryQueries(store);
  public final NoBulk bulk = new NoBulk();
  volatile Feeds feeds = page -> CompletableFuture.completedStage(new Feeds.NoFeed());
  public final FixedAdmin admin = new FixedAdmin();
  public final FixedAccess access = new FixedAccess();
  private final SecurityServices security =
      new SecurityServices(
          access,
          NodeLevels.WITHOUT_CERTIFICATE,
          RingKeyService.WITHOUT_CERTIFICATE,
          member -> CompletableFuture.completedStage(Optional.empty()));
  public final ActorSystem<Void> system;
  final int port;
  private final Optional<Certificates> certificates;

  private final Optional<SSLContext> user = protection.map(Protection::user);
  private Optional<RawConnection> kept = Optional.empty();

  private final String overrides;
  private final HttpPorts ports;
  public volatile boolean isRestarting;
  public final Config config;
  public final SharedByPorts shared;

  private RunningServer(String overrides, HttpPorts ports) {
    this.overrides = overrides;
    this.ports = ports;
    this.config =
        ConfigFactory.parseString(
                protection.map(Protection::certificate).orElse("gramme.tls.dir = \"\"\n")
                    + overrides
                    + "\ngramme.http.port = 0\npekko.actor.provider = local"
                    + "\npekko.loglevel = WARNING")
            .withFallback(ConfigFactory.load());
    this.system = ActorSystem.create(Behaviors.empty(), "http-test", config);
    this.certificates = Certificates.open(config.withFallback(Configuration.load()));
    HttpSettings settings = HttpSettings.from(config);
    this.shared = shared(settings);
    this.port = bound(settings).localAddress().getPort();
    if (user.isPresent()) {
      access.add(USER, GrantScope.ANY, Set.of(Permission.values()));
      access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    }
  }

  private SharedByPorts shared(HttpSettings settings) {
    return SharedByPorts.open(
        system,
        new SharedByPorts.Sources(
            admin, access, security.nodes(), MetricSource.NONE, store::nowMillis),
        settings.bytesInFlightLimit(),
        certificates,
        OpenFiles.dividedAmong(settings.listener().maxConnections()));
  }

  private Binding bound(HttpSettings settings) {
    Services services = services(settings, shared.metrics());
    return new HttpServer(system, settings, services, shared, ports, () -> isRestarting)
        .bind()
        .toCompletableFuture()
        .join();
  }

  private Services services(HttpSettings settings, Metrics metrics) {
    return new Services(
        store,
        bulk,
        listing,
        queries,
        (bucket, index, declared) ->
            CompletableFuture.completedStage(new IndexBuilds.Progress(List.of(), List.of(), true)),
        page -> feeds.page(page),
        buckets,
        admin,
        new FixedOverview(),
        new FixedRing(),
        new FixedBackups(),
        security,
        new FixedReload(settings.limits()),
        metrics);
  }

  static RunningServer start() {
    return with("");
  }

  public static RunningServer with(String overrides) {
    return new RunningServer(overrides, new HttpPorts());
  }

  /** Begins to end the actor system as a node does that restarts it. */
  public void beginRestart() {
    isRestarting = true;
    system.terminate();
  }

  /** The server of the next actor system, after {@link #beginRestart}. */
  public RunningServer next() {
    close();
    return new RunningServer(overrides, ports);
  }

  /** All paths in the table of routes, except that of the resource index. */
  SortedSet<String> paths() {
    SortedSet<String> paths = RouteTable.paths();
    paths.remove("/");
    return paths;
  }

  /** Reserves bytes as another request of the test's client would. */
  public static ByteBudget.Reservation occupy(ByteBudget budget, long bytes) {
    ByteBudget.Reservation reservation = budget.open(Client.ALWAYS_CONNECTED::requester);
    if (!reservation.resize(bytes)) throw new IllegalStateException("the budget is in use");
    return reservation;
  }

  RawConnection connectFrom(String address) {
    return new RawConnection(port, address);
  }

  RawConnection connect() {
    return user.map(this::connect).orElseGet(() -> new RawConnection(port));
  }

  /** Sends one request on a new connection. With TLS, it uses one again if the server allows it. */
  public RawResponse send(String request) {
    if (user.isPresent()) return sendAgain(request);
    try (RawConnection connection = connect()) {
      return connection.send(request);
    }
  }

  /** A handshake takes longer than most requests. */
  private RawResponse sendAgain(String request) {
    RawConnection connection = kept.orElseGet(this::connect);
    kept = Optional.empty();
    RawResponse response = connection.send(request);
    if (response.find("Connection").isEmpty() && !request.contains("HTTP/1.0"))
      kept = Optional.of(connection);
    else connection.close();
    return response;
  }

  /** Opens an encrypted connection. */
  RawConnection connect(SSLContext client) {
    return RawConnection.encrypted(port, client);
  }

  @Override
  public void close() {
    kept.ifPresent(RawConnection::close);
    certificates.ifPresent(Certificates::close);
    system.terminate();
    try {
      system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new IllegalStateException("the server does not stop", e);
    }
  }
}
