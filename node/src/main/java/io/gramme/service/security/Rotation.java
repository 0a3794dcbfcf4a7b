package io.gramme.service.security;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.cluster.tls.RingKeys;
import io.gramme.cluster.tls.RingSigner;
import io.gramme.cluster.tls.TlsReport;
import io.gramme.core.model.NodeId;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.TlsStatus;
import io.gramme.documents.overview.Installation;
import io.gramme.service.AdminResult;
import io.gramme.service.status.Admin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes the members through the steps of {@link RingKeys}. It keeps no state of its own, so any
 * member can repeat or continue a rotation that another has begun.
 *
 * @param blocking for the disk and for signatures
 */
record Rotation(Admin admin, NodeTls tls, KeyClient client, RingSigner signer, Executor blocking) {

  /** For one request. The command line repeats it. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private static final String LATER = " has later ring keys: repeat the command there";
  private static final String SUPPLIED =
      " has its key from gramme.tls.ring-key-file, so you rotate it in that file; see"
          + " docs/operate/secure.md";

  CompletionStage<AdminResult> begin() {
    List<MemberStatus> members = admin.members();
    Optional<String> obstacle = obstacle(members);
    if (obstacle.isPresent()) return refused(obstacle.get());
    RingKeys own = signer.keys();
    RingKeys next = own.stage() == RingKeys.Stage.ONE ? own.next() : own;
    String done =
        "The reachable members trust a new ring key beside the old one. Give all clients the output of: %s ca\nThen: %s secure rotate --finish"
            .formatted(Installation.PROGRAM, Installation.PROGRAM);
    return then(spread(next, members), () -> completedStage(AdminResult.done(done)));
  }

  CompletionStage<AdminResult> finish() {
    List<MemberStatus> members = admin.members();
    Optional<String> obstacle = obstacle(members);
    if (obstacle.isPresent()) return refused(obstacle.get());
    RingKeys own = signer.keys();
    String done =
        own.stage() == RingKeys.Stage.ONE
            ? "No rotation is under way. The only ring key is " + own.signing() + "."
            : "The old ring key is dropped, with its tokens.";
    return then(
        advance(own, members), () -> completedStage(AdminResult.done(withAbsent(done, members))));
  }

  /** The first step is sent again, because a member can have missed it. */
  private CompletionStage<AdminResult> advance(RingKeys keys, List<MemberStatus> members) {
    CompletionStage<AdminResult> spread = spread(keys, members);
    return switch (keys.stage()) {
      case ADDED -> then(spread, () -> advance(keys.next(), members));
      case SWITCHED ->
          then(
              then(spread, () -> awaitConnections(keys, members)),
              () -> advance(keys.next(), members));
      case ONE -> spread;
    };
  }

  private static String withAbsent(String done, List<MemberStatus> members) {
    List<String> absent =
        members.stream().filter(it -> !isReachable(it)).map(MemberStatus::id).toList();
    return absent.isEmpty()
        ? done
        : "%s These members are unreachable, and need a token when they return: %s"
            .formatted(done, String.join(", ", absent));
  }

  private Optional<String> obstacle(List<MemberStatus> members) {
    if (signer.isSupplied()) return Optional.of("this node" + SUPPLIED);
    if (members.stream().noneMatch(MemberStatus::isSelf))
      return Optional.of("this node is not a member of a ring");
    if (members.stream().filter(Rotation::isReachable).count() <= members.size() / 2)
      return Optional.of("this node reaches no majority of the members, which would be cut off");
    for (MemberStatus peer : peers(members).toList()) {
      Optional<TlsStatus.Keys> keys = report(peer).flatMap(TlsReport::keys);
      if (keys.isEmpty()) return Optional.of(peer.id() + " has not shown that it has a ring key");
      if (keys.get().isSupplied()) return Optional.of(peer.id() + SUPPLIED);
      if (keys.get().generation() > signer.keys().generation())
        return Optional.of(peer.id() + LATER);
    }
    return Optional.empty();
  }

  /** Succeeds when this node and all reachable members have stored the keys. */
  private CompletionStage<AdminResult> spread(RingKeys keys, List<MemberStatus> members) {
    return then(
        adopt(keys),
        () ->
            peers(members)
                .map(peer -> client.send(peer.http(), keys.document()))
                .reduce(completedStage(AdminResult.done("")), (all, one) -> then(all, () -> one)));
  }

  CompletionStage<AdminResult> adopt(RingKeys keys) {
    String self = admin.self().id();
    if (signer.isSupplied()) return refused(self + SUPPLIED);
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return signer.adopt(keys)
                ? AdminResult.done(self + " has the keys")
                : AdminResult.refused(self + LATER);
          } catch (IOException e) {
            return AdminResult.refused(self + " cannot store the ring keys: " + e);
          }
        },
        blocking);
  }

  /** Connections with the old certificates would all end at once when the old key is dropped. */
  private CompletionStage<AdminResult> awaitConnections(RingKeys keys, List<MemberStatus> members) {
    return Polling.untilDone(
        () ->
            areRenewed(keys, members)
                ? AdminResult.done("")
                : new AdminResult.NoAnswer("a member that renews its connections"),
        MAX_WAIT,
        blocking);
  }

  private boolean areRenewed(RingKeys keys, List<MemberStatus> members) {
    long peers = peers(members).count();
    return Stream.concat(Stream.of(Optional.of(tls.report())), peers(members).map(this::report))
        .allMatch(report -> report.filter(it -> isRenewed(it, keys, peers)).isPresent());
  }

  private static boolean isRenewed(TlsReport report, RingKeys keys, long peers) {
    return report.keys().filter(it -> it.generation() >= keys.generation()).isPresent()
        && (report.encryptedPeers() >= peers || report.level().level() == NodeLevel.ACCEPT);
  }

  private Optional<TlsReport> report(MemberStatus peer) {
    return tls.report(new NodeId(peer.id()));
  }

  private static Stream<MemberStatus> peers(List<MemberStatus> members) {
    return members.stream().filter(it -> !it.isSelf() && it.isReachable());
  }

  private static boolean isReachable(MemberStatus member) {
    return member.isSelf() || member.isReachable();
  }

  private static CompletionStage<AdminResult> then(
      CompletionStage<AdminResult> first, Supplier<CompletionStage<AdminResult>> second) {
    return first.thenCompose(result -> result instanceof AdminResult.Done ? second.get() : first);
  }

  private static CompletionStage<AdminResult> refused(String reason) {
    return completedStage(AdminResult.refused(reason));
  }
}
