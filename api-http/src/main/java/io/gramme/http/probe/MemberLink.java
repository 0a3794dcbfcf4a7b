package io.gramme.http.probe;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.Rejection;
import io.gramme.http.probe.HttpPeerProbe.PeerResponse;
import io.gramme.service.backup.run.NodeLink;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;

/**
 * Sends the requests of a nightly backup to a member. It accepts the certificate of this node as
 * that of its operator, so no secret is necessary.
 */
public record MemberLink(HttpPeerProbe http, MemberStatus member) implements NodeLink {

  private static final Duration BRIEF = Duration.ofSeconds(10);

  /** A member responds to some requests only after it has read or deleted old backups. */
  private static final Duration FOR_DISK = Duration.ofMinutes(5);

  private static final Response SILENT =
      Response.silent("it did not respond, or runs 0.6.0 with enforced access");

  @Override
  public String address() {
    return member.http();
  }

  @Override
  public Response read(String path) {
    return send(path, HttpRequest.Builder::GET, BRIEF);
  }

  @Override
  public Response get(String path) {
    return send(path, HttpRequest.Builder::GET, FOR_DISK);
  }

  @Override
  public Response post(String path, JsonNode body) {
    return send(path, HttpPeerProbe.posting(body), FOR_DISK);
  }

  private Response send(String path, UnaryOperator<HttpRequest.Builder> form, Duration limit) {
    // A node of another ring can have taken its address.
    if (!member.isSelf() && !member.isReachable()) return Response.silent("it is unreachable");
    if (Thread.currentThread().isInterrupted()) return SILENT;
    try {
      Optional<PeerResponse> response =
          http.send(address(), path, form, limit).toCompletableFuture().get();
      return response.map(it -> new Response(it.status(), it.tree(), reasons(it))).orElse(SILENT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return SILENT;
    } catch (ExecutionException e) {
      return Response.silent(e.getCause().toString());
    }
  }

  private static List<String> reasons(PeerResponse response) {
    if (response.isOk()) return List.of();
    return Documents.tryRead(response.tree(), Rejection.class)
        .map(Rejection::refused)
        .filter(reasons -> !reasons.isEmpty())
        .orElse(List.of("HTTP status " + response.status()));
  }
}
