package io.gramme.http;

import io.gramme.core.model.Endpoint;
import io.gramme.documents.RingExchange;
import io.gramme.documents.TransferStatus;
import io.gramme.service.AdminResult;
import io.gramme.service.ring.MembershipRequest;
import io.gramme.service.ring.RingAdmin;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Returns each request as its result, and rejects requests that name the node eve. */
final class FixedRing implements RingAdmin {

  private static CompletionStage<AdminResult> echo(String name, Object request) {
    String text = String.valueOf(request);
    if (text.contains("eve"))
      return CompletableFuture.completedStage(
          new AdminResult.Refused(List.of("eve is excluded", "eve has no disk")));
    if (text.contains("mute"))
      return CompletableFuture.completedStage(new AdminResult.NoAnswer("the node at mute:1"));
    return CompletableFuture.completedStage(new AdminResult.Done(new Echo(name + " " + text)));
  }

  @Override
  public CompletionStage<AdminResult> createRing(List<Endpoint> members) {
    return echo("create", members);
  }

  @Override
  public CompletionStage<AdminResult> join(Endpoint seed) {
    return echo("join", seed);
  }

  @Override
  public CompletionStage<AdminResult> stage(MembershipRequest request) {
    return echo("stage", request);
  }

  @Override
  public CompletionStage<AdminResult> staged() {
    return echo("staged", "");
  }

  @Override
  public CompletionStage<AdminResult> clear() {
    return echo("clear", "");
  }

  @Override
  public CompletionStage<AdminResult> plan() {
    return echo("plan", "");
  }

  @Override
  public CompletionStage<AdminResult> commit(String plan, boolean force) {
    return echo("commit", plan + " " + force);
  }

  @Override
  public TransferStatus transfers() {
    return FixedAdmin.document(TransferStatus.class, Map.of());
  }

  @Override
  public CompletionStage<AdminResult> pause() {
    return echo("pause", "");
  }

  @Override
  public CompletionStage<AdminResult> resume() {
    return echo("resume", "");
  }

  @Override
  public CompletionStage<AdminResult> ringSnapshot() {
    return echo("shared", "");
  }

  @Override
  public CompletionStage<AdminResult> accept(RingExchange request) {
    return echo("received", request.charter().orElse(""));
  }
}
