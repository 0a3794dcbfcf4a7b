package io.gramme.service.ring;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.NodeId;
import io.gramme.documents.RingCreated;
import io.gramme.service.AdminResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Creates the first ring: it checks all nodes, lets the ring keeper create the ring, and sends it
 * to the other members.
 *
 * @param self the node that creates the ring
 * @param partitions number of partitions
 * @param replicas replica count
 * @param keeper ring keeper of this node
 * @param client for the other nodes
 */
record RingCreator(
    NodeId self, int partitions, int replicas, RingKeeperClient keeper, NewNodeClient client) {

  CompletionStage<AdminResult> createRing(List<Endpoint> members) {
    List<CompletionStage<RingCreationCheck.Contact>> contacts = new ArrayList<>();
    for (Endpoint each : members) contacts.add(meet(each));
    return all(contacts).thenCompose(answers -> createRing(RingCreationCheck.of(self, answers)));
  }

  /** Reads the introduction of the node at an address. */
  CompletionStage<RingCreationCheck.Contact> meet(Endpoint at) {
    return client
        .meet(at)
        .thenApply(answer ->
            new RingCreationCheck.Contact(at, answer, client.certificateProblem(at.value())));
  }

  private CompletionStage<AdminResult> createRing(RingCreationCheck check) {
    if (!check.problems().isEmpty())
      return CompletableFuture.completedStage(new AdminResult.Refused(check.problems()));
    List<NodeDescriptor> descriptors = check.descriptors();
    return keeper
        .ask(replyTo -> new RingProtocol.CreateRing(descriptors, partitions, replicas, replyTo))
        .thenCompose(reply ->
            reply.outcome().filter(RingProtocol.RingAdopted.class::isInstance).isPresent()
                ? sendRing(descriptors)
                : CompletableFuture.completedStage(
                    reply.result(other -> created(List.of(), List.of()))));
  }

  /** Gossip would also distribute the ring, but the operator sees the result of this request. */
  private CompletionStage<AdminResult> sendRing(List<NodeDescriptor> descriptors) {
    List<NodeDescriptor> others =
        descriptors.stream().filter(each -> !each.id().equals(self)).toList();
    return keeper
        .ask(RingProtocol.GetRingSnapshot::new)
        .thenCompose(reply -> {
          Optional<byte[]> snapshot =
              reply
                  .outcome()
                  .filter(RingProtocol.SnapshotRead.class::isInstance)
                  .map(outcome -> ((RingProtocol.SnapshotRead) outcome).snapshot());
          List<CompletionStage<Boolean>> accepted = new ArrayList<>();
          for (NodeDescriptor each : others) accepted.add(sendTo(each, snapshot));
          return all(accepted);
        })
        .thenApply(accepted -> new AdminResult.Done(created(others, accepted)));
  }

  private CompletionStage<Boolean> sendTo(NodeDescriptor node, Optional<byte[]> snapshot) {
    return snapshot
        .filter(bytes -> Endpoint.isValid(node.http()))
        .map(bytes -> client.deliver(new Endpoint(node.http()), bytes))
        .orElseGet(() -> CompletableFuture.completedStage(false));
  }

  private static RingCreated created(List<NodeDescriptor> others, List<Boolean> accepted) {
    List<String> notNotified = new ArrayList<>();
    for (int i = 0; i < others.size(); i++)
      if (!accepted.get(i)) notNotified.add(others.get(i).id().value());
    String late =
        notNotified.isEmpty()
            ? ""
            : "; " + String.join(", ", notNotified) + " will receive it soon";
    return new RingCreated(
        "a ring of " + (others.size() + 1) + " nodes is created" + late, notNotified);
  }

  private static <T> CompletionStage<List<T>> all(List<CompletionStage<T>> stages) {
    CompletionStage<List<T>> all = CompletableFuture.completedStage(List.of());
    for (CompletionStage<T> each : stages) {
      all =
          all.thenCombine(
              each,
              (some, one) -> {
                List<T> more = new ArrayList<>(some);
                more.add(one);
                return more;
              });
    }
    return all;
  }
}
