package io.gramme.bench.options;

import io.gramme.bench.http.Node;
import java.io.IOException;

/** The Redis ports of the development cluster, which its scripts pass in the environment. */
public final class RedisPorts {

  /** Pairs such as {@code 127.0.0.1:8098=6379}, with spaces between them. */
  private static final String VARIABLE = "GRAMME_DEV_REDIS_NODES";

  private RedisPorts() {}

  /**
   * The Redis port of the node with an HTTP address.
   *
   * @throws IOException if it has none
   */
  public static Node of(Node http) throws IOException {
    String prefix = http + "=";
    for (String pair : System.getenv().getOrDefault(VARIABLE, "").split(" "))
      if (pair.startsWith(prefix))
        return new Node(http.host(), Integer.parseInt(pair.substring(prefix.length())));
    throw new IOException(http + " has no Redis port; use scripts/dev-cluster start --redis");
  }
}
