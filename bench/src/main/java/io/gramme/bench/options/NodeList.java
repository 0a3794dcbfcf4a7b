package io.gramme.bench.options;

import io.gramme.bench.http.Node;
import io.gramme.bench.http.NodeConsole;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The nodes that a command uses: its arguments, or else those of the development cluster. */
public final class NodeList {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Parameters(
      paramLabel = "host:port",
      description = "nodes to use (default: ${DEFAULT-VALUE})",
      defaultValue = "${env:GRAMME_DEV_NODES:-127.0.0.1:8098 127.0.0.1:8099 127.0.0.1:8100}",
      split = " ")
  private List<String> addresses = new ArrayList<>();

  /** The nodes, whether they run or not. */
  public List<Node> all() {
    try {
      return addresses.stream().map(Node::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** Checks that each node responds. */
  public void requireRunning() throws CannotStartException, InterruptedException {
    for (Node node : all()) {
      if (!new NodeConsole(node).answers())
        throw new CannotStartException(node + " does not answer; is the cluster running?");
    }
  }
}
