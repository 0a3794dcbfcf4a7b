package io.gramme.documents;

import java.util.List;
import java.util.Optional;

/**
 * {@code GET /admin/security}: the security levels of the ring, and what prevents the next ones.
 *
 * @param nodes the level of the connections between nodes
 * @param clients the level of the connections of clients
 * @param access the level of the permissions of users
 * @param plainRequests the sum over all members
 * @param refusalsLastHour the requests that the members have rejected, or would have
 * @param warning present if the node may have missed changes of the levels
 */
public record SecurityStatus(
    String nodes,
    String clients,
    String access,
    List<Member> members,
    Steps next,
    AccessCounts.Unencrypted plainRequests,
    long refusalsLastHour,
    Optional<String> warning) {

  /**
   * A member. An unreachable one has no optional fields, and one without TLS has no certificate and
   * no numbers of peers.
   *
   * @param refusalsSince since when it counts rejected requests, in the form of ISO 8601
   */
  public record Member(
      String node,
      boolean isReachable,
      Optional<String> level,
      Optional<TlsStatus.Certificate> certificate,
      Optional<Integer> encryptedPeers,
      Optional<Integer> peers,
      Optional<String> refusalsSince) {}

  /** The next step of each level; absent at the highest level. */
  public record Steps(Optional<Step> nodes, Optional<Step> clients, Optional<Step> access) {}

  /**
   * The change to a higher level.
   *
   * @param blockedBy the reasons why the ring cannot change to it now
   */
  public record Step(String level, List<String> blockedBy) {}
}
