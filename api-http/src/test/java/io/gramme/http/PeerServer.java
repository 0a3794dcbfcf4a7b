package io.gramme.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.api.access.Peer;
import io.gramme.api.access.PlainRequests;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.api.socket.OpenFiles;
import io.gramme.api.socket.ServerTls;
import io.gramme.cluster.tls.Certificates;
import io.gramme.config.Configuration;
import io.gramme.http.connection.Binding;
import io.gramme.http.connection.Listener;
import io.gramme.http.connection.Responder;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.platform.stats.SlowRequests;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RequestEntity;

/** A listener on a free local port whose responses describe the sender of the request. */
final class PeerServer implements Responder, AutoCloseable {

  private final ActorSystem<Void> system;
  final int port;
  final Optional<Certificates> certificates;
  private final PlainRequests plainRequests = new PlainRequests(System.nanoTime());

  private PeerServer(String settings) {
    Config config =
        ConfigFactory.parseString(
                "gramme.tls.dir = \"\"\n"
                    + settings
                    + "\npekko.actor.provider = local\npekko.loglevel = WARNING")
            .withFallback(ConfigFactory.load());
    this.system = ActorSystem.create(Behaviors.empty(), "peer-test", config);
    this.certificates = Certificates.open(config.withFallback(Configuration.load()));
    Binding binding =
        new Listener(
                system,
                HttpSettings.from(config).listener(),
                this,
                certificates.map(ServerTls::new),
                MemoryBudget.of(16 << 20).connections(),
                plainRequests,
                new SlowRequests(Duration.ofMillis(30)),
                OpenFiles.dividedAmong())
            .bind("127.0.0.1", 0)
            .toCompletableFuture()
            .join();
    this.port = binding.localAddress().getPort();
  }

  static PeerServer start(String settings) {
    return new PeerServer(settings);
  }

  RawConnection connect() {
    return new RawConnection(port);
  }

  RawConnection connect(SSLContext client) {
    return RawConnection.encrypted(port, client);
  }

  PlainRequests.Report plainRequests() {
    return plainRequests.report(System.nanoTime());
  }

  @Override
  public CompletionStage<HttpResponse> respond(Request request) {
    Peer peer = request.client().peer();
    String security = peer.isEncrypted() ? " encrypted" : " plain";
    String identity = peer.certificate().map(name -> " " + name).orElse("");
    String text = peer.address().getHostAddress() + security + identity;
    return CompletableFuture.completedFuture(HttpResponse.create().withEntity(text));
  }

  @Override
  public CompletionStage<HttpResponse> respond(Request head, RequestEntity body) {
    return body.toStrict(TimeUnit.SECONDS.toMillis(10), system).thenCompose(read -> respond(head));
  }

  @Override
  public boolean isLeaving() {
    return false;
  }

  @Override
  public boolean isHealthCheck(Request head) {
    return !head.target().segments().isEmpty();
  }

  @Override
  public HttpResponse reject(Response response) {
    return HttpResponse.create().withStatus(response.status());
  }

  @Override
  public void close() {
    certificates.ifPresent(Certificates::close);
    system.terminate();
  }
}
