package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.BatchProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the commands of one step of a request, and sends them in one bundle for each node. A
 * command travels alone if it is large, or if the peer's limit of bytes is reached. Not
 * thread-safe.
 */
public final class Bundles {

  private static final class Collected {
    private final List<Command> commands = new ArrayList<>();
    private long bytes;
  }

  private final ReplicaRouter router;
  private final Map<NodeId, Collected> byNode = new LinkedHashMap<>();

  Bundles(ReplicaRouter router) {
    this.router = router;
  }

  public void add(NodeId node, Command command) {
    if (!Bundle.suits(command)) {
      router.transport().sendToVnode(node, command);
      return;
    }
    Collected collected = byNode.computeIfAbsent(node, any -> new Collected());
    long bytes = BatchProtocol.maxBytes(command);
    if (collected.bytes + bytes > BundleProtocol.MAX_BYTES) send(node, collected);
    collected.commands.add(command);
    collected.bytes += bytes;
  }

  /** Sends all commands that wait. */
  public void send() {
    byNode.forEach(this::send);
    byNode.clear();
  }

  private void send(NodeId node, Collected collected) {
    Bundle bundle = new Bundle(collected.commands);
    long deadlineMillis = collected.commands.get(0).deadlineMillis();
    if (router.hasRoomFor(node, bundle.request(), collected.bytes, deadlineMillis))
      router.transport().sendBundle(node, bundle);
    else bundle.commands().forEach(command -> router.transport().sendToVnode(node, command));
    collected.commands.clear();
    collected.bytes = 0;
  }
}
