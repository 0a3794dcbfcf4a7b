package io.gramme.http.connection;

import io.gramme.api.access.PlainRequests;
import io.gramme.api.limits.ConnectionBudget;
import io.gramme.api.socket.Departure;
import io.gramme.api.socket.OpenFiles;
import io.gramme.api.socket.ServerTls;
import io.gramme.api.socket.SocketStage;
import io.gramme.api.socket.Sockets;
import io.gramme.api.socket.TlsChannel;
import io.gramme.core.model.Network;
import io.gramme.platform.stats.SlowRequests;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the connections of one address and responds to their requests. */
public final class Listener {

  private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

  private static final Duration CHECK_EVERY = Duration.ofMillis(500);

  private final ActorSystem<?> system;
  private final ListenerSettings settings;
  private final Responder responder;
  private final Connections connections;
  private final ConnectionLimits limits;
  private final PlainRequests plainRequests;
  private final Optional<ServerTls> tls;
  private final ConnectionBudget budget;
  private final SlowRequests slow;
  private final OpenFiles files;
  private final BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> library;

  /**
   * @param tls accepts encrypted connections besides plain ones; empty for a node without a
   *     certificate
   * @param budget limits the memory of handshakes
   * @param plainRequests counts the requests that are not encrypted
   * @param slow receives the slow requests that waited for their socket
   */
  public Listener(
      ActorSystem<?> system,
      ListenerSettings settings,
      Responder responder,
      Optional<ServerTls> tls,
      ConnectionBudget budget,
      PlainRequests plainRequests,
      SlowRequests slow,
      OpenFiles files) {
    this.system = system;
    this.settings = settings;
    this.responder = responder;
    this.connections = new Connections(settings, new Departure(responder::isLeaving));
    this.limits = new ConnectionLimits(settings, files);
    this.plainRequests = plainRequests;
    this.tls = tls;
    this.budget = budget;
    this.slow = slow;
    this.files = files;
    // The parser of the library takes long to create. Each connection gets a copy.
    this.library = Http.get(system).serverLayer(settings.library());
  }

  /** Starts to listen. The stage fails if the address is in use. */
  public CompletionStage<Binding> bind(String host, int port) {
    return starter().thenApplyAsync(starter -> open(starter, new InetSocketAddress(host, port)));
  }

  /**
   * Takes over the address and the connections of a listener that has {@linkplain Binding#pause
   * paused}.
   */
  public CompletionStage<Binding> resume(Binding paused) {
    return starter()
        .thenCompose(starter -> paused.acceptor().resume(responder, starter))
        .thenApply(resumed -> bound(paused.localAddress(), paused.acceptor()));
  }

  private CompletionStage<ActorRef> starter() {
    ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
    return Sockets.of(classic, settings.library().getSocketOptions())
        .thenApply(sockets ->
            classic.systemActorOf(
                Props.create(
                    StreamStarter.class,
                    () -> new StreamStarter((socket, first) -> serve(socket, first, sockets))),
                "http-streams-" + UUID.randomUUID()));
  }

  private Binding open(ActorRef starter, InetSocketAddress address) {
    try {
      Acceptor acceptor = new Acceptor(address, settings, files, responder, starter);
      Thread thread = new Thread(acceptor, "gramme-http-acceptor");
      thread.setDaemon(true);
      thread.start();
      return bound(acceptor.address(), acceptor);
    } catch (IOException | UnresolvedAddressException e) {
      throw new CompletionException(e);
    }
  }

  private Binding bound(InetSocketAddress address, Acceptor acceptor) {
    Binding binding = new Binding(address, acceptor, connections);
    system.getWhenTerminated().thenRun(binding::onSystemEnded);
    endOverdueConnections();
    return binding;
  }

  private void endOverdueConnections() {
    system
        .scheduler()
        .scheduleWithFixedDelay(
            CHECK_EVERY,
            CHECK_EVERY,
            () -> connections.endOverdue(System.nanoTime()),
            system.executionContext());
  }

  private void serve(ClientSocket socket, ByteString first, Sockets sockets) {
    InetAddress client = socket.channel().socket().getInetAddress();
    connections.addSocket();
    try {
      Optional<TlsChannel> encryption = socket.tls().or(() -> handshake(first));
      boolean isProtected = Network.anyContains(settings.plainFrom(), client);
      Connection connection = new Connection(limits, client, isProtected, plainRequests, slow);
      OwnedSocket owned =
          new OwnedSocket(new ClientSocket(socket.channel(), encryption), connection, connections);
      SocketStage bytes = new SocketStage(socket.channel(), sockets, connection.forRoom, owned);
      run(connection, first, encryption, Flow.fromGraph(bytes));
    } catch (RuntimeException e) {
      connections.removeSocket();
      Sockets.close(socket.channel());
      // The listener continues with the next connection. A node that stops starts no streams.
      if (CoordinatedShutdown.get(system).getShutdownReason().isPresent()) return;
      LOG.warn("Connection of client {} closed: the server could not start its stream", client, e);
    }
  }

  private Optional<TlsChannel> handshake(ByteString first) {
    return tls.filter(it -> first.head() == NewConnection.HANDSHAKE)
        .map(it -> new TlsChannel(it.newEngine()));
  }

  private void run(
      Connection connection,
      ByteString first,
      Optional<TlsChannel> encryption,
      Flow<ByteString, ByteString, NotUsed> bytes) {
    PendingRequests requests = new PendingRequests(connection, responder);
    ByteString plain = encryption.isPresent() ? ByteString.emptyByteString() : first;
    ConnectionStage stage =
        new ConnectionStage(connections, connection, requests, responder, settings, plain);
    Flow<HttpRequest, HttpResponse, NotUsed> responses =
        Flow.of(HttpRequest.class).mapAsync(1, requests::respond).map(requests::prepared);
    library
        .atop(BidiFlow.fromGraph(stage))
        .join(encryption.map(it -> decrypted(connection, it, first, bytes)).orElse(bytes))
        .join(responses)
        .run(SystemMaterializer.get(system).materializer());
  }

  private Flow<ByteString, ByteString, NotUsed> decrypted(
      Connection connection,
      TlsChannel channel,
      ByteString first,
      Flow<ByteString, ByteString, NotUsed> bytes) {
    ConnectionBudget.Share memory = budget.share(() -> connection.order(Order.RESET));
    return BidiFlow.fromGraph(new TlsStage(connection, tls.orElseThrow(), channel, memory, first))
        .join(bytes);
  }
}
