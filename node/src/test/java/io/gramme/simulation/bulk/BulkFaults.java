package io.gramme.simulation.bulk;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Plants the faults of bulk reads around the real rounds. */
public record BulkFaults(World world) implements Observer {

  /** Each fault, with the violation by which the checks must find it. */
  public static final Map<PlantedFault, String> ALL =
      Map.of(
          PlantedFault.BULK_READ_TRUSTS_ONE_REPLICA,
          "a batch (misses|returns) .*",
          PlantedFault.BUNDLE_SKIPS_A_PART,
          "a (batch|range) returns .*",
          PlantedFault.RANGE_PASSES_SHORTER_RESPONSE,
          "a range misses .*");

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    if (world.has(PlantedFault.BUNDLE_SKIPS_A_PART)
        && command instanceof PerformPart part
        && part.commands().get(0) instanceof Merge) {
      part.commands().forEach(it -> part.replies().accept(new Stored(it.request(), at.id())));

    } else vnode.accept(command);
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    if (world.has(PlantedFault.BULK_READ_TRUSTS_ONE_REPLICA) && reply instanceof BundleAnswered it)
      return fromAll(it, asker);
    return world.has(PlantedFault.RANGE_PASSES_SHORTER_RESPONSE) && reply instanceof RangeRead it
        ? new RangeRead(it.request(), it.from(), it.entries(), true)
        : reply;
  }

  private static Reply fromAll(BundleAnswered response, NodeProcess asker) {
    List<Reply> replies = new ArrayList<>(response.replies());
    for (NodeId member : new TreeSet<>(asker.machine.ring().participants()))
      for (Reply reply : response.replies())
        if (reply instanceof KeyRead it)
          replies.add(new KeyRead(it.request(), member, it.siblings(), it.policy(), true));
    return new BundleAnswered(response.request(), response.from(), replies);
  }
}
