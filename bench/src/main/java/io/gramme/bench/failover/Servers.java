package io.gramme.bench.failover;

import io.gramme.bench.http.Node;
import java.io.IOException;

/** The three servers of a store. The first has all connections until its fault. */
interface Servers extends AutoCloseable {

  /**
   * The server that a client should use now. Any thread can call this.
   *
   * @param failures the number of connections that this client has lost, or failed to open
   */
  Node addressAfter(int failures);

  /** Separates the first server from the others. */
  void cutOffFirst() throws IOException, InterruptedException;

  @Override
  void close() throws IOException;
}
