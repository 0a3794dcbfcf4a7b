package io.gramme.http.probe;

import io.gramme.documents.Documents;
import io.gramme.documents.overview.MemberReport;
import io.gramme.http.probe.HttpPeerProbe.PeerResponse;
import io.gramme.liveness.NodeDescriptor;
import io.gramme.model.Endpoint;
import io.gramme.model.NodeId;
import io.gramme.ring.plan.Change;
import io.gramme.ringstate.SeedClient;
import io.gramme.service.Introduction;
import io.gramme.service.overview.MemberClient;
import io.gramme.service.ring.NewNodeClient;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Exchanges ring snapshots and join requests over HTTP, if one of the two nodes has no ring, and
 * reads the reports of members.
 */
public record RingHttpClient(HttpPeerProbe http)
    implements SeedClient, NewNodeClient, MemberClient {

  private static final String SELF = "/internal/self";
  private static final String RING = "/internal/ring";
  private static final String REPORT = "/internal/overview";
  private static final int NOT_FOUND = 404;

  @Override
  public CompletionStage<Optional<NodeDescriptor>> identify(String hostAndPort) {
    return http.get(hostAndPort, SELF)
        .thenApply(response -> introductionOf(response).map(Introduction::descriptor));
  }

  @Override
  public CompletionStage<Optional<byte[]>> ringSnapshot(String hostAndPort) {
    return http.get(hostAndPort, RING)
        .thenApply(
            response -> response.filter(PeerResponse::isOk).flatMap(RingHttpClient::snapshotOf));
  }

  private static Optional<byte[]> snapshotOf(PeerResponse response) {
    if (!(response.tree().get("charter") instanceof String text)) return Optional.empty();
    try {
      return Optional.of(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  @Override
  public CompletionStage<SeedClient.Reply> stage(
      String hostAndPort, Change change, NodeDescriptor self) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("newcomer", Introduction.treeOf(self));
    if (change instanceof Change.Replace replace) document.put("replaces", replace.old().value());
    else if (!(change instanceof Change.Join))
      return CompletableFuture.completedStage(
          new Refused("a node without a ring can only join one: " + change));
    return http.post(hostAndPort, RING, document)
        .thenApply(
            response ->
                response.map(RingHttpClient::replyOf).orElseGet(() -> withoutReply(hostAndPort)));
  }

  private SeedClient.Reply withoutReply(String hostAndPort) {
    return certificateProblem(hostAndPort)
        .<SeedClient.Reply>map(Refused::new)
        .orElseGet(NoAnswer::new);
  }

  @Override
  public Optional<String> certificateProblem(String hostAndPort) {
    return http.certificateProblem(hostAndPort);
  }

  private static SeedClient.Reply replyOf(PeerResponse response) {
    if (response.isOk()) return new Staged();
    return response.tree().get("refused") instanceof List<?> reasons
        ? new Refused(reasons.stream().map(String::valueOf).collect(Collectors.joining("; ")))
        : new NoAnswer();
  }

  @Override
  public CompletionStage<Optional<Introduction>> meet(Endpoint node) {
    return http.get(node.value(), SELF).thenApply(RingHttpClient::introductionOf);
  }

  @Override
  public CompletionStage<Optional<MemberReport>> report(String hostAndPort, NodeId asker) {
    return http.get(hostAndPort, REPORT + "?from=" + asker)
        .thenApply(response -> response.flatMap(RingHttpClient::reportOf));
  }

  /** An earlier version does not have the path. */
  private static Optional<MemberReport> reportOf(PeerResponse response) {
    if (response.status() == NOT_FOUND) return Optional.of(MemberReport.NONE);
    return response.isOk()
        ? Documents.tryRead(Documents.tree(response.tree()), MemberReport.class)
        : Optional.empty();
  }

  private static Optional<Introduction> introductionOf(Optional<PeerResponse> response) {
    return response.filter(PeerResponse::isOk).flatMap(there -> Introduction.read(there.tree()));
  }

  @Override
  public CompletionStage<Boolean> deliver(Endpoint node, byte[] charter) {
    String text = Base64.getEncoder().encodeToString(charter);
    return http.post(node.value(), RING, Map.of("charter", text))
        .thenApply(response -> response.filter(PeerResponse::isOk).isPresent());
  }
}
