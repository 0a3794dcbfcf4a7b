package io.gramme.node;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.documents.Replica;
import io.gramme.service.status.NodeAdmin;
import io.gramme.service.status.ReplicaView;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/** Performs the requests of peers and tests that concern the actors of the node. */
final class PeerRequests implements NodeAdmin.Requests {

  private final ActorRef<NodeGuardian.Command> guardian;
  private final ReplicaView replicas;
  private final boolean allowsFaults;
  private volatile Set<NodeId> blockedPeers = Set.of();

  PeerRequests(
      ActorRef<NodeGuardian.Command> guardian, ReplicaView replicas, boolean allowsFaults) {
    this.guardian = guardian;
    this.replicas = replicas;
    this.allowsFaults = allowsFaults;
  }

  @Override
  public boolean notice(NodeId asker) {
    if (blockedPeers.contains(asker)) return false;
    guardian.tell(new NodeGuardian.ProbeReceived(asker));
    return true;
  }

  @Override
  public boolean cutOff(Set<NodeId> peers) {
    if (!allowsFaults) return false;
    blockedPeers = Set.copyOf(peers);
    guardian.tell(new NodeGuardian.InjectPartition(peers));
    return true;
  }

  @Override
  public Optional<CompletionStage<Replica>> replica(Key key) {
    return allowsFaults ? Optional.of(replicas.read(key)) : Optional.empty();
  }
}
