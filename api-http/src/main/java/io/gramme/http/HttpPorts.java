package io.gramme.http;

import io.gramme.core.model.Host;
import io.gramme.http.connection.Binding;
import io.gramme.http.connection.Listener;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The open ports of a process. They stay open while its node restarts the actor system, and the
 * next server takes them over with their connections. Thread-safe.
 */
public final class HttpPorts {

  /** An address as the settings name it. */
  private record Address(Host host, int port) {}

  private final Map<Address, Binding> bindings = new ConcurrentHashMap<>();

  /** Lets a listener serve at an address. The stage fails if another process uses it. */
  CompletionStage<Binding> bind(Listener listener, Host host, int port) {
    Address address = new Address(host, port);
    Binding paused = bindings.get(address);
    return (paused == null ? listener.bind(host.text(), port) : listener.resume(paused))
        .thenApply(binding -> {
          bindings.put(address, binding);
          return binding;
        });
  }
}
