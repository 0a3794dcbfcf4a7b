package io.gramme.simulation.bulk;

import io.gramme.core.model.NodeId;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.World;
import java.util.Map;

/** Plants the faults of bulk reads around the real rounds. */
public record BulkFaults(World world) implements Observer {

  /** Each fault, with the violation by which the checks must find it. */
  public static final Map<PlantedFault, String> ALL =
      Map.of(
          PlantedFault.BULK_READ_TRUSTS_OWN_REPLICA, "a batch (misses|returns) .*",
          PlantedFault.RANGE_PASSES_SHORTER_RESPONSE, "a range misses .*",
          PlantedFault.RANGE_DELETE_TAKES_NEW_TIME, "a range deletes a write .*");

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    if (!world.has(PlantedFault.BULK_READ_TRUSTS_OWN_REPLICA) || !(command instanceof Get get)) {
      network.run();
      return;
    }
    from.replica.receive(
        get.withReplyTo(
            new ReplyTo<>(
                reply -> {
                  if (reply instanceof KeyRead it)
                    get.replyTo()
                        .tell(new KeyRead(it.request(), to, it.siblings(), it.policy(), true));
                })));
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    return world.has(PlantedFault.RANGE_PASSES_SHORTER_RESPONSE) && reply instanceof RangeRead it
        ? new RangeRead(it.request(), it.from(), it.entries(), true)
        : reply;
  }
}
