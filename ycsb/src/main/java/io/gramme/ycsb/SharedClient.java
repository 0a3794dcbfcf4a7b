package io.gramme.ycsb;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** The one client of all bindings to a store. YCSB creates a binding for each thread. */
final class SharedClient<C> {

  private C client;
  private int users;

  /** Returns the client, which the first user connects. */
  synchronized C acquire(Supplier<C> connect) {
    if (users == 0) client = connect.get();
    users++;
    return client;
  }

  /** The last user closes the client. */
  synchronized void release(Consumer<C> close) {
    if (--users == 0) close.accept(client);
  }
}
