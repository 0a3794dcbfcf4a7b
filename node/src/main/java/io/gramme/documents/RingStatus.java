package io.gramme.documents;

import java.util.List;
import java.util.Optional;

/**
 * {@code GET /admin/ring}: the current ring. A node without a ring returns no fields.
 *
 * @param parent the id of the previous version
 * @param timeMillis the time of the commit, in milliseconds since 1970
 * @param members the ids of the members
 * @param owners the id of the owner of each partition
 * @param violations the placement rules that another assignment could keep
 * @param isSettled whether no partition moves
 * @param nodes the members with their shares
 * @param history the versions that the node stores
 */
public record RingStatus(
    long epoch,
    String id,
    String parent,
    String author,
    long timeMillis,
    int replicas,
    int partitions,
    List<String> members,
    List<String> owners,
    List<String> violations,
    boolean isSettled,
    Stages stages,
    List<Share> nodes,
    List<Version> history) {

  /** The number of partitions in each stage of their transfer. */
  public record Stages(int pending, int joint, int settled) {
    public int moving() {
      return pending + joint;
    }
  }

  /**
   * A member and the partitions that it owns.
   *
   * @param capacity in percent of a normal member
   * @param http its address; empty if it is unknown
   * @param ideal the number of partitions that its capacity calls for
   * @param recipient the text of its {@link Recipient}; absent if its address is unknown
   */
  public record Share(
      String id,
      int capacity,
      String zone,
      String http,
      int partitions,
      double ideal,
      Optional<String> recipient) {}

  /**
   * A version of the ring.
   *
   * @param isSuperseded whether a concurrent version has replaced it
   */
  public record Version(
      long epoch,
      String id,
      String author,
      long timeMillis,
      List<String> members,
      boolean isSuperseded) {}

  /** Whether the node has a ring. */
  public boolean exists() {
    return epoch > 0;
  }
}
