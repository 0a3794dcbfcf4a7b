package io.gramme.fuzz;

import io.gramme.bench.http.Node;
import java.io.IOException;

/** The random requests of one thread, in one protocol. */
interface Sender {

  /**
   * Opens a connection to a port, and sends some requests.
   *
   * @throws IOException if the port does not accept the connection
   */
  void visit(Node port) throws IOException;

  /** Closes the connections that it has left open. */
  default void finish() {}
}
