package io.gramme.simulation.feed;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.simulation.Machine;
import io.gramme.simulation.Observer;
import io.gramme.simulation.World;
import io.gramme.storage.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records the faults that justify a 410, without a look at cursors or logs. A fault counts if a
 * consumer may not have seen all its effects by a time.
 */
final class LostLogs implements Observer {

  private record LostLog(NodeId node, long atMillis) {}

  private record Commit(Set<NodeId> joining, Set<NodeId> leaving, long epoch, long atMillis) {}

  private final World world;

  private final List<LostLog> losses = new ArrayList<>();
  private final List<Commit> commits = new ArrayList<>();
  private int fewestReplicas = Integer.MAX_VALUE;

  LostLogs(World world, FeedScenario feed) {
    this.world = world;
    onReplicas((Integer) feed.properties.get("n_val"));
  }

  /**
   * A log continues only under its permit. The nodes that are removed by force count as leaving.
   */
  @Override
  public void afterLoss(Machine machine, Loss loss) {
    boolean endsLog = loss == Loss.EMPTY_DIRECTORY || loss.voids(Loss.Guarantee.PERMIT);
    if (endsLog && !machine.isRemoved()) losses.add(new LostLog(machine.id, world.now()));
  }

  @Override
  public void onCommit(Ring before, Ring next) {
    Set<NodeId> joining = new TreeSet<>(next.participants());
    joining.removeAll(before.participants());
    Set<NodeId> leaving = new TreeSet<>(before.participants());
    leaving.removeIf(next::isMember);
    commits.add(new Commit(joining, leaving, next.version().epoch(), world.now()));
    fewestReplicas = Math.min(fewestReplicas, next.version().members().size());
  }

  void onReplicas(int nVal) {
    fewestReplicas = Math.min(fewestReplicas, Math.min(nVal, world.scenario.members));
  }

  /** The lowest majority of replicas in this history so far. */
  int majority() {
    return fewestReplicas / 2 + 1;
  }

  /** The nodes that have lost their log since a time, or have left since a ring. */
  Set<NodeId> since(long millis, Ring ring) {
    Set<NodeId> nodes = new TreeSet<>();
    for (LostLog loss : losses) if (loss.atMillis() >= millis) nodes.add(loss.node());
    for (NodeId node : ring.participants()) if (ring.isLeaving(node)) nodes.add(node);
    for (Commit it : commits) if (it.epoch() > ring.version().epoch()) nodes.addAll(it.leaving());
    return nodes;
  }

  /** The time from which a cursor lacks logs: its own, or that of a join that its ring lacks. */
  long unreadSince(long millis, Ring ring) {
    return commits.stream()
        .filter(it -> it.epoch() > ring.version().epoch() && !it.joining().isEmpty())
        .mapToLong(Commit::atMillis)
        .reduce(millis, Math::min);
  }

  /** Whether a node has joined since a ring with the log of an earlier membership. */
  boolean hasReturnedSince(Ring ring) {
    Set<NodeId> left = new TreeSet<>();
    for (Commit it : commits) {
      if (it.epoch() > ring.version().epoch() && it.joining().stream().anyMatch(left::contains))
        return true;
      left.addAll(it.leaving());
    }
    return false;
  }

  Set<NodeId> joinedSince(Ring ring) {
    Set<NodeId> nodes = new TreeSet<>();
    for (Commit it : commits) if (it.epoch() > ring.version().epoch()) nodes.addAll(it.joining());
    return nodes;
  }
}
