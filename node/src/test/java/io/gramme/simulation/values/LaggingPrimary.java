package io.gramme.simulation.values;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;

/**
 * Delays the writes to one replica of each key whose order the clocks decide. That replica then
 * coordinates the next write without knowing the last, which random delays rarely achieve.
 */
record LaggingPrimary(Cluster cluster) implements Observer {

  /** Shorter than the replica timeout, so that the replica still responds in time. */
  private static final int LAG_MILLIS = 150;

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    boolean lags =
        command instanceof Merge merge
            && cluster.itemOf(merge.key()).filter(item -> lags(item, to)).isPresent();
    if (lags) from.after(LAG_MILLIS, network);
    else network.run();
  }

  private boolean lags(Item item, NodeId node) {
    return (item.type().isPresent() || !item.settings().keepsSiblings())
        && item.settings().write() < item.settings().replicas()
        && cluster.firstGroupOf(item).get(0).id.equals(node);
  }
}
