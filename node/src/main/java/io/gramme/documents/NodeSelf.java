package io.gramme.documents;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code GET /internal/self}: the response of a node to a probe. A node also reads that of a
 * version before 0.6.0, to reject it by name. Such a response lacks further fields.
 *
 * @param ringEpoch 0 without a ring. It is absent until the node has read its journal, so that
 *     other nodes do not count it as one without a ring
 * @param ringRoot fixed at the creation of its ring
 * @param ringFounders what distinguishes rings with the same root, which versions up to 0.4.0 have
 *     created
 * @param ringId the identity of its ring; absent while it knows none
 * @param newRingReplicas the replicas of a ring that it would create; absent if it has a ring
 * @param formats the numbers of the formats {@code wire} and {@code disk}, and 1 for each feature.
 *     A later version can add values of other types
 * @param version of its program
 * @param membership its state as a member
 * @param tls absent without a certificate
 * @param clockMillis its wall clock, in milliseconds since 1970
 * @param clockJumpMillis the difference between its wall clock and the time that it uses
 * @param clockConfirmed whether a majority of the members has confirmed that time; absent for 0.6.0
 * @param operatorPort 0 without such a port; absent before {@link #with}
 * @param pbPort its port for Protocol Buffers; 0 if it is not open
 * @param access absent if the node has counted nothing that the sender may read
 */
public record NodeSelf(
    @JsonUnwrapped NodeIdentity identity,
    Optional<Long> ringEpoch,
    Optional<String> ringRoot,
    Optional<String> ringFounders,
    Optional<String> ringId,
    Optional<Integer> newRingReplicas,
    Map<String, Object> formats,
    String version,
    String commit,
    String membership,
    @JsonUnwrapped Cluster cluster,
    Optional<TlsStatus> tls,
    Optional<Long> clockMillis,
    long clockJumpMillis,
    Optional<Boolean> clockConfirmed,
    Optional<Integer> operatorPort,
    Optional<Integer> pbPort,
    Optional<AccessCounts> access) {

  /**
   * The node in its Pekko cluster. All fields are absent until its actors run.
   *
   * @param address of its actors
   * @param clusterId empty if it is in no cluster
   * @param clusterSize the number of reachable members, with the node itself
   * @param clusterGone addresses of earlier starts that the cluster has not removed yet
   * @param reapMark the highest reap mark that its disk stores
   * @param reapMarkAgreed the highest reap mark that all members store
   * @param emptied whether it started without data and its peers have not restored it yet
   * @param syncMark grows while its disk takes writes; absent before the first
   * @param startId a random number of this start, which the paths of its actors contain; absent for
   *     0.6.0
   */
  public record Cluster(
      Optional<String> address,
      Optional<String> clusterId,
      Optional<Integer> clusterSize,
      Optional<List<String>> clusterGone,
      Optional<Long> reapMark,
      Optional<Long> reapMarkAgreed,
      Optional<Boolean> emptied,
      Optional<Long> syncMark,
      Optional<Integer> startId) {

    /** A node whose actors do not run yet. */
    public static final Cluster NONE =
        new Cluster(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
  }

  /** A copy with the fields that only the HTTP interface has. */
  public NodeSelf with(int port, AccessCounts counts) {
    return new NodeSelf(
        identity,
        ringEpoch,
        ringRoot,
        ringFounders,
        ringId,
        newRingReplicas,
        formats,
        version,
        commit,
        membership,
        cluster,
        tls,
        clockMillis,
        clockJumpMillis,
        clockConfirmed,
        Optional.of(port),
        pbPort,
        Optional.of(counts).filter(it -> !it.equals(AccessCounts.NONE)));
  }

  public String id() {
    return identity.id();
  }

  /**
   * The address for {@code /admin} and {@code /internal}; empty if it is the same.
   *
   * @param hostPort at which the node responded
   */
  public Optional<String> operatorAddress(String hostPort) {
    String host = hostPort.substring(0, hostPort.lastIndexOf(':') + 1);
    return operatorPort
        .filter(port -> port != 0)
        .map(port -> host + port)
        .filter(address -> !address.equals(hostPort));
  }
}
