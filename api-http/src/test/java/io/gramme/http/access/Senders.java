package io.gramme.http.access;

import io.gramme.api.access.Peer;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Client;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.RequestTarget;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Requests of clients with and without credentials. */
public final class Senders {

  private Senders() {}

  /** A request over https. */
  public static Request request(String method, String path, String... headers) {
    return request(method, path, true, "", headers);
  }

  /**
   * @param certificate the identity in the certificate of the client; empty for none
   * @param headers names and texts in turn
   */
  public static Request request(
      String method, String path, boolean isEncrypted, String certificate, String... headers) {
    List<Header> lines = new ArrayList<>();
    for (int i = 0; i < headers.length; i += 2) lines.add(new Header(headers[i], headers[i + 1]));
    Peer peer =
        new Peer(
            InetAddress.getLoopbackAddress(),
            isEncrypted,
            Optional.of(certificate).filter(it -> !it.isEmpty()));
    return new Request(
        method, RequestTarget.parse(path).orElseThrow(), lines, Blob.EMPTY, new Sender(peer));
  }

  /** A header with the name and the secret of a user. */
  public static String[] as(String user) {
    return new String[] {"Authorization", basic(user + ":" + FixedAccess.secretOf(user))};
  }

  static String basic(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(bytes);
  }

  private record Sender(Peer peer) implements Client {

    @Override
    public CompletionStage<?> whenDisconnected() {
      return new CompletableFuture<>();
    }
  }
}
