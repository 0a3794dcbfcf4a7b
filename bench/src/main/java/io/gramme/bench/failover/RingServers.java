package io.gramme.bench.failover;

import io.gramme.bench.http.Node;
import io.gramme.bench.http.NodeConsole;
import io.gramme.bench.http.OperationFailedException;
import io.gramme.bench.options.RedisPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A development cluster. A client that loses a connection uses the next node, as by a proxy. */
record RingServers(List<NodeConsole> consoles, List<Node> ports) implements Servers {

  /** The nodes with these HTTP addresses. */
  static RingServers of(List<Node> nodes) throws IOException {
    List<Node> ports = new ArrayList<>();
    for (Node node : nodes) ports.add(RedisPorts.of(node));
    return new RingServers(nodes.stream().map(NodeConsole::new).toList(), ports);
  }

  @Override
  public Node addressAfter(int failures) {
    return ports.get(failures % ports.size());
  }

  @Override
  public void cutOffFirst() throws IOException, InterruptedException {
    NodeConsole first = consoles.get(0);
    try {
      String name = first.name();
      List<NodeConsole> others = consoles.subList(1, consoles.size());
      List<String> names = new ArrayList<>();
      for (NodeConsole other : others) names.add(other.name());
      first.cutOff(names.toArray(String[]::new));
      for (NodeConsole other : others) other.cutOff(name);
    } catch (OperationFailedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() {}
}
