package io.gramme.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.api.access.PlainRequests;
import io.gramme.api.socket.Departure;
import io.gramme.api.socket.OpenFiles;
import io.gramme.http.HttpSettings;
import io.gramme.platform.stats.SlowRequests;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.junit.jupiter.api.Test;
import scala.concurrent.Future;

class ConnectionsTest {

  private final ListenerSettings settings = HttpSettings.from(ConfigFactory.load()).listener();
  private final List<Order> orders = new ArrayList<>();

  @Test
  void appliesTimeoutOfResponseOnlyAfterWait() {
    Connections connections = new Connections(settings, new Departure(() -> false));
    Connection connection = withRequest();
    connections.add(connection);
    long hourNanos = Duration.ofHours(1).toNanos();
    CompletableFuture<Void> wait = new CompletableFuture<>();
    connection.untimed(wait);
    connections.endOverdue(System.nanoTime() + hourNanos);
    assertThat(orders).isEmpty();

    long endNanos = System.nanoTime();
    wait.complete(null);
    connections.endOverdue(endNanos + settings.idleTimeout().toNanos());
    assertThat(orders).isEmpty();
    connections.endOverdue(System.nanoTime() + hourNanos);
    assertThat(orders).containsExactly(Order.ABORT);
  }

  @Test
  void keepsIdleConnectionOfLeavingNodeUntilLoadBalancerHasNoticed() {
    Connections connections = new Connections(settings, new Departure(() -> true));
    Connection connection = withRequest();
    connection.encrypted(Optional::empty);
    connections.add(connection);
    long idleNanos = connection.sinceNanos();

    connections.endOverdue(idleNanos + Duration.ofSeconds(6).toNanos());
    assertThat(connection.isRetired()).isTrue();
    assertThat(orders).isEmpty();

    connections.endOverdue(idleNanos + Duration.ofSeconds(9).toNanos());
    assertThat(orders).containsExactly(Order.FINISH);
  }

  private Connection withRequest() {
    Connection connection =
        new Connection(
            new ConnectionLimits(settings, OpenFiles.dividedAmong(settings.maxConnections())),
            InetAddress.getLoopbackAddress(),
            false,
            new PlainRequests(0),
            new SlowRequests(Duration.ofSeconds(1)));
    connection.open(
        new AsyncCallback<>() {
          @Override
          public void invoke(Order order) {
            orders.add(order);
          }

          @Override
          public Future<Done> invokeWithFeedback(Order order) {
            throw new UnsupportedOperationException();
          }
        });
    connection.beginRequest();
    return connection;
  }
}
