package io.gramme.documents;

import java.util.List;
import java.util.Optional;

/**
 * The requests to one node that a higher security level would reject.
 *
 * @param refusalsLastHour the requests without a permission; absent if there are none
 * @param refusalsSince since when the node counts them, in the form of ISO 8601
 * @param plainRequests absent unless the reader is a node
 */
public record AccessCounts(
    Optional<Long> refusalsLastHour,
    Optional<String> refusalsSince,
    Optional<Unencrypted> plainRequests) {

  /** A node that has counted nothing. */
  public static final AccessCounts NONE =
      new AccessCounts(Optional.empty(), Optional.empty(), Optional.empty());

  /**
   * The requests without TLS.
   *
   * @param addresses some of their senders
   */
  public record Unencrypted(long lastHour, List<String> addresses) {}
}
