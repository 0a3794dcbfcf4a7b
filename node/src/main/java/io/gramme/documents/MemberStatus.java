package io.gramme.documents;

import java.util.Optional;

/**
 * An element of {@code GET /admin/members}: a member from the view of one node.
 *
 * @param capacity in percent of a normal member; 0 for a node that leaves
 * @param partitions the number of partitions that it owns
 * @param isSelf whether it is the node that responds
 * @param http its HTTP address; empty if it is unknown
 * @param version the version of its program; empty if it is unknown
 * @param remark a sentence for operators; usually empty
 * @param address the address of its actors; empty if it is unknown
 * @param recipient the text of its {@link Recipient}; absent if its address is unknown
 */
public record MemberStatus(
    String id,
    int capacity,
    String zone,
    int partitions,
    boolean isSelf,
    boolean isReachable,
    String http,
    String version,
    String remark,
    String address,
    Optional<String> recipient) {

  /** A node that no ring state describes. */
  public MemberStatus(
      String id,
      int capacity,
      String zone,
      int partitions,
      boolean isSelf,
      boolean isReachable,
      String http,
      String version,
      String remark,
      String address) {
    this(
        id,
        capacity,
        zone,
        partitions,
        isSelf,
        isReachable,
        http,
        version,
        remark,
        address,
        Optional.empty());
  }
}
