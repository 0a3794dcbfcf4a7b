package io.gramme.http.admin;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.gramme.documents.ReachedPorts;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * {@code GET /admin/connect-back?ports=8098,25520&token=TEXT}: which ports of its sender this node
 * reaches, for {@code gramme doctor}.
 *
 * <p>The node connects only to the address that sent the request, and a port counts only if its
 * program sends the token. Clients therefore learn nothing about other hosts, and nothing about
 * other programs on the host of a proxy. Thread-safe.
 */
public final class ConnectBackResource {

  /** The HTTP port, and the ports between nodes. */
  private static final int MAX_PORTS = 17;

  private static final int MAX_CONCURRENT = 4;
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final String PORT = "[1-9]\\d{0,4}";
  private static final String TOKEN = "\\w{8,64}";

  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

  /** Connects to the ports of the sender. */
  public DeferredResponse reached(Request request) {
    List<String> ports = List.of(request.query().first("ports").orElse("").split(","));
    String token = request.query().first("token").orElse("");
    if (ports.size() > MAX_PORTS
        || !ports.stream().allMatch(each -> each.matches(PORT) && Integer.parseInt(each) < 1 << 16)
        || !token.matches(TOKEN))
      return DeferredResponse.now(
          Response.text(
              400,
              "ports must be 1 to "
                  + MAX_PORTS
                  + " numbers, and token 8 to 64 letters or digits\n"));
    if (!permits.tryAcquire())
      return DeferredResponse.now(
          Response.text(503, "this node checks other machines; try again\n")
              .with("Retry-After", "2"));
    InetAddress sender = request.client().peer().address();
    return DeferredResponse.later(
        reached(sender, ports.stream().map(Integer::valueOf).toList(), token),
        reached -> Response.document(new ReachedPorts(sender.getHostAddress(), reached)));
  }

  /** Each port has a thread, because a firewall lets connections wait. */
  private CompletableFuture<List<Integer>> reached(
      InetAddress sender, List<Integer> ports, String token) {
    ExecutorService threads =
        Executors.newFixedThreadPool(
            ports.size(),
            new ThreadFactoryBuilder().setNameFormat("connect-back").setDaemon(true).build());
    List<CompletableFuture<List<Integer>>> checks = new ArrayList<>();
    for (int port : ports)
      checks.add(
          CompletableFuture.supplyAsync(
              () -> sends(new InetSocketAddress(sender, port), token) ? List.of(port) : List.of(),
              threads));
    return CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new))
        .thenApply(all -> checks.stream().flatMap(each -> each.join().stream()).toList())
        .whenComplete((reached, failure) -> {
          threads.shutdown();
          permits.release();
        });
  }

  private static boolean sends(InetSocketAddress address, String token) {
    byte[] expected = token.getBytes(StandardCharsets.US_ASCII);
    try (Socket socket = new Socket()) {
      socket.connect(address, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      return Arrays.equals(socket.getInputStream().readNBytes(expected.length), expected);
    } catch (IOException e) {
      return false;
    }
  }
}
