package io.gramme.service.ring;

import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.cluster.ringstate.RingSnapshot;
import io.gramme.cluster.ringstate.SeedClient;
import io.gramme.core.model.Endpoint;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.plan.Change;
import io.gramme.documents.Confirmation;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Performs the command {@code join} at a node without a ring, one that has left, or a member. */
record RingJoiner(
    NodeDescriptor self, NodeView view, RingKeeperClient keeper, SeedClient seeds, Rejoin rejoin) {

  CompletionStage<AdminResult> join(Endpoint seed) {
    if (view.membershipStatus().kind() == MembershipStatus.Kind.NOT_A_MEMBER)
      return joinAgain(seed);
    if (view.ring().isPresent()) return meet(seed);
    return seeds
        .ringSnapshot(seed.value())
        .thenCompose(bytes ->
            bytes
                .map(RingSnapshot::of)
                .filter(snapshot -> snapshot.contains(self.id()))
                .map(snapshot -> takePlace(seed, snapshot))
                .orElseGet(() -> stage(seed)));
  }

  /** This node is a member with an empty disk, unless another process has its id. */
  private CompletionStage<AdminResult> takePlace(Endpoint seed, RingSnapshot snapshot) {
    String last =
        snapshot.delta().addresses().of(self.id()).map(NodeAddress::http).orElse(self.http());
    return seeds
        .identify(last)
        .thenCompose(running -> {
          if (running.filter(this::isOtherWithOwnId).isPresent())
            return CompletableFuture.completedStage(
                AdminResult.refused(
                    "node %s is already a member of the ring, at %s: set a different gramme.node.id"
                        .formatted(self.id(), last)));
          String done = "node " + self.id() + " takes its place in the ring of " + seed;
          return keeper
              .ask(replyTo -> new RingProtocol.Adopt(snapshot.toBytes(), replyTo))
              .thenApply(reply -> reply.result(adopted -> new Confirmation(done)));
        });
  }

  private boolean isOtherWithOwnId(NodeDescriptor node) {
    return node.id().equals(self.id()) && !node.directoryId().equals(self.directoryId());
  }

  private CompletionStage<AdminResult> stage(Endpoint seed) {
    return seeds
        .stage(seed.value(), new Change.Join(self.member()), self)
        .thenApply(reply -> {
          if (reply instanceof SeedClient.Refused refused)
            return AdminResult.refused(refused.message());
          if (!(reply instanceof SeedClient.Staged))
            return new AdminResult.NoAnswer("the node at " + seed);
          view.reports().publishWaitingFor(staged(seed) + ", and not committed yet");
          return new AdminResult.Done(
              new Confirmation(staged(seed) + "; " + RingAdminService.NEXT));
        });
  }

  private CompletionStage<AdminResult> joinAgain(Endpoint seed) {
    RingIdentity ring = view.state().identity();
    return seeds
        .ringSnapshot(seed.value())
        .thenCompose(bytes ->
            bytes.isEmpty()
                ? CompletableFuture.completedStage(new AdminResult.NoAnswer("a member at " + seed))
                : rejoin.begin(self.id(), ring, bytes.get()));
  }

  /** A member can use a seed only to find an unreachable member of its own ring. */
  private CompletionStage<AdminResult> meet(Endpoint seed) {
    CompletionStage<AdminResult> refused =
        CompletableFuture.completedStage(
            AdminResult.refused("node " + self.id() + " is in a ring already"));
    return seeds
        .identify(seed.value())
        .thenCompose(descriptor -> {
          Optional<NodeDescriptor> peer = descriptor.filter(this::isUnreachable);
          return peer.isEmpty() ? refused : meet(seed, peer.get(), refused);
        });
  }

  private boolean isUnreachable(NodeDescriptor peer) {
    return !peer.id().equals(self.id()) && !view.peers().isReachable(peer.id());
  }

  private CompletionStage<AdminResult> meet(
      Endpoint seed, NodeDescriptor member, CompletionStage<AdminResult> otherwise) {
    return seeds
        .ringSnapshot(seed.value())
        .thenCompose(snapshot ->
            snapshot.isEmpty()
                ? otherwise
                : keeper
                    .ask(replyTo -> new RingProtocol.MeetMember(member, snapshot.get(), replyTo))
                    .thenApply(reply -> reply.result(known -> foundMember(member))));
  }

  private Confirmation foundMember(NodeDescriptor member) {
    return new Confirmation(
        "node "
            + self.id()
            + " has found node "
            + member.id()
            + " of its ring at "
            + member.http()
            + ", and learns from it where the others are");
  }

  private String staged(Endpoint seed) {
    return "node " + self.id() + " is staged to join the ring of " + seed;
  }
}
