package io.gramme.http.probe;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.SeedClient;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.plan.Change;
import io.gramme.documents.Documents;
import io.gramme.documents.Rejection;
import io.gramme.documents.RingExchange;
import io.gramme.documents.overview.MemberReport;
import io.gramme.http.probe.HttpPeerProbe.PeerResponse;
import io.gramme.service.Introduction;
import io.gramme.service.overview.MemberClient;
import io.gramme.service.ring.NewNodeClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Exchanges ring snapshots and join requests over HTTP, if one of the two nodes has no ring, and
 * reads the reports of members.
 */
public record RingHttpClient(HttpPeerProbe http)
    implements SeedClient, NewNodeClient, MemberClient {

  private static final String RING = "/internal/ring";
  private static final String REPORT = "/internal/overview";

  @Override
  public CompletionStage<Optional<NodeDescriptor>> identify(String hostAndPort) {
    return http.self(hostAndPort)
        .thenApply(self -> self.flatMap(Introduction::of).map(Introduction::descriptor));
  }

  @Override
  public CompletionStage<Optional<byte[]>> ringSnapshot(String hostAndPort) {
    return http.get(hostAndPort, RING)
        .thenApply(response -> response.flatMap(RingHttpClient::snapshotOf));
  }

  private static Optional<byte[]> snapshotOf(PeerResponse response) {
    try {
      return response.document(RingExchange.class).flatMap(RingExchange::snapshot);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  @Override
  public CompletionStage<SeedClient.Reply> stage(
      String hostAndPort, Change change, NodeDescriptor self) {
    Optional<String> replaced =
        change instanceof Change.Replace replace
            ? Optional.of(replace.old().value())
            : Optional.empty();
    if (replaced.isEmpty() && !(change instanceof Change.Join))
      return CompletableFuture.completedStage(
          new Refused("a node without a ring can only join one: " + change));
    return http.post(hostAndPort, RING, RingExchange.ofNewNode(self.document(), replaced))
        .thenApply(response ->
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
    List<String> reasons =
        Documents.tryRead(response.tree(), Rejection.class)
            .map(Rejection::refused)
            .orElse(List.of());
    return reasons.isEmpty() ? new NoAnswer() : new Refused(String.join("; ", reasons));
  }

  @Override
  public CompletionStage<Optional<Introduction>> meet(Endpoint node) {
    return http.meet(node.value()).thenApply(self -> self.flatMap(Introduction::of));
  }

  @Override
  public CompletionStage<Optional<MemberReport>> report(String hostAndPort, NodeId asker) {
    return http.get(hostAndPort, REPORT + "?from=" + asker)
        .thenApply(response -> response.flatMap(it -> it.document(MemberReport.class)));
  }

  @Override
  public CompletionStage<Boolean> deliver(Endpoint node, byte[] charter) {
    return http.post(node.value(), RING, RingExchange.ofSnapshot(charter, ""))
        .thenApply(response -> response.filter(PeerResponse::isOk).isPresent());
  }
}
