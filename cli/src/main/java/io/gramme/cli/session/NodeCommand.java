package io.gramme.cli.session;

import java.util.concurrent.Callable;

/** A command that prints its result itself. */
public interface NodeCommand extends Callable<Integer> {

  /** Sets the client for all nodes, before the call. */
  void connect(NodeClient client);
}
