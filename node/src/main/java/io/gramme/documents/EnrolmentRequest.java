package io.gramme.documents;

import java.util.Optional;

/**
 * {@code POST /internal/enrol}: a node asks for the ring keys.
 *
 * @param node its id
 * @param http its address for other nodes
 * @param ringRoot as in {@link NodeSelf}; absent if it has no ring
 */
public record EnrolmentRequest(
    String token,
    String node,
    String http,
    Optional<String> ringRoot,
    Optional<String> ringFounders) {

  /** Keeps the token out of logs. */
  @Override
  public String toString() {
    return "EnrolmentRequest of " + node;
  }
}
