package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.Tls;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;

/**
 * The user {@code shop}, who writes and reads carts at all their replicas, with one thread for each
 * node. It repeats no request, and opens a new connection now and then.
 */
final class ShopLoad implements AutoCloseable {

  private static final int ROUNDS_PER_CONNECTION = 50;
  private static final long PAUSE_MILLIS = 50;

  private final String secret;
  private final List<Thread> threads = new ArrayList<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final AtomicLong connections = new AtomicLong();
  private volatile SSLContext trusted;
  private volatile boolean isRunning = true;

  /**
   * @param folder from {@code user add shop --out}
   */
  ShopLoad(Path folder, List<String> hosts) throws IOException {
    secret = Files.readString(folder.resolve("secret")).strip();
    trusted = Tls.trusting(folder.resolve("ca.pem")).context();
    for (String host : hosts) threads.add(new Thread(() -> run(host), "shop-at-" + host));
    threads.forEach(Thread::start);
  }

  /** Returns when all threads use this file. */
  void trust(Path authorities) {
    trusted = Tls.trusting(authorities).context();
    awaitNewConnections();
  }

  void awaitNewConnections() {
    long enough = connections.get() + 2L * threads.size();
    Waiting.that("new connections").until(() -> connections.get() >= enough);
  }

  private void run(String host) {
    while (isRunning) {
      StoreClient client = new StoreClient(host, 8098).as("shop", secret, trusted);
      long connection = connections.incrementAndGet();
      try {
        for (int round = 0; round < ROUNDS_PER_CONNECTION && isRunning; round++) {
          writeAndRead(client, connection + "-" + round);
          Thread.sleep(PAUSE_MILLIS);
        }
      } catch (AssertionError | RuntimeException e) {
        failures.add(host + ": " + e);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private static void writeAndRead(StoreClient client, String key) {
    String path = "/types/siblings/buckets/carts/keys/" + key;
    NodeResponse written =
        client.send(
            client
                .request(path + "?w=all")
                .header("Content-Type", "text/plain")
                .PUT(BodyPublishers.ofString(key)));
    assertThat(written.status()).as("%s", written).isEqualTo(204);
    assertThat(client.send(client.request(path + "?r=all").GET()).body()).isEqualTo(key);
  }

  /** Ends the load, and fails if a request has failed. */
  @Override
  public void close() {
    isRunning = false;
    Waiting.that("the load ends").until(() -> threads.stream().noneMatch(Thread::isAlive));
    assertThat(failures).isEmpty();
  }
}
