package io.gramme.simulation.values;

import io.gramme.core.causality.Events;
import io.gramme.core.causality.Siblings;
import io.gramme.core.ring.Ring;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Scenario;
import java.util.List;

/**
 * Checks one request against the writes that a majority of the primaries stores when it begins. A
 * write wins over them, whatever the clocks show (I8), and a read returns them (I5). That holds if
 * a majority of primaries acknowledges the request: with a strict quorum, or while they respond in
 * time.
 */
final class MajorityPromise {

  /** No request passes over a primary sooner, unless that is known to be late. */
  private static final long REPLICA_TIMEOUT_MILLIS = 300;

  /** Limit "Different times": to a replica that is further ahead, a request seems to be over. */
  private static final long MAX_LEAD_MILLIS =
      Client.TIMEOUT.toMillis() + Scenario.CLOCK_TOLERANCE_MILLIS - REPLICA_TIMEOUT_MILLIS;

  private final Cluster cluster;
  private final Item item;
  private final Machine asked;
  private final Ring ring;
  private final long beginMillis;
  private final ReplicaHealth health;
  private final boolean wasPrompt;
  private final Events earlier;

  MajorityPromise(Cluster cluster, Item item, Machine asked) {
    this.cluster = cluster;
    this.item = item;
    this.asked = asked;
    this.ring = cluster.world.members.latestRing();
    this.beginMillis = cluster.world.now();
    this.health = cluster.healthOf(item);
    this.wasPrompt = hasPromptMajority();
    this.earlier = onMajority();
  }

  /** A replica can show a version that it then fails to sync, so only acknowledged ones count. */
  private Events onMajority() {
    KeyHistory history = cluster.oracle.of(item);
    List<Events> held =
        cluster.replicasOf(item).stream()
            .map(it -> Oracle.inRecords(history, List.of(it)))
            .toList();
    Events found = Events.NONE;
    for (int write : history.inQuorum().without(history.reaped()).toArray())
      if (isMajority(held.stream().filter(it -> it.contains(write)).count()))
        found = found.and(write);
    return found;
  }

  /**
   * The write has succeeded.
   *
   * @param isRepeated whether it may have copies that its coordinator does not know (limit
   *     "Repeated writes")
   */
  void onWritten(ClientRequest request, boolean isRepeated) {
    if (isRepeated || !holds(item.settings().write())) return;
    Siblings all = Siblings.NONE;
    for (Machine replica : cluster.replicasOf(item))
      all = all.merge(replica.record(item.key()).siblings());
    cluster.oracle.of(item).checkWins(request, earlier, all);
    cluster.world.count(ValueEvent.ORDERED_WRITES, 1);
  }

  void onRead(Siblings siblings, Events known) {
    if (item.settings().isStrict() || !holds(item.settings().read())) return;
    cluster.oracle.of(item).checkFresh(siblings, known, earlier);
    if (cluster.participants().stream().anyMatch(it -> !it.hinted(item.key()).isEmpty()))
      cluster.world.count(ValueEvent.FRESH_READS_BESIDE_HINTS, 1);
  }

  private boolean holds(int quorum) {
    boolean isSteady =
        isMajority(quorum)
            && !cluster.hasChangedReplicas(item)
            && !cluster.isMoving(item)
            && ring.equals(cluster.world.members.latestRing())
            && ring.equals(asked.ring())
            && health.isUnchangedUntil(cluster.healthOf(item))
            && cluster.replicasOf(item).stream()
                .noneMatch(it -> cluster.oracle.of(item).hasLostSince(it.id, beginMillis));
    boolean isInTime =
        cluster.world.now() - beginMillis < REPLICA_TIMEOUT_MILLIS
            && cluster.availability.isUnharmedSince(beginMillis - 1);
    return isSteady && (item.settings().isStrict() || wasPrompt && isInTime && hasPromptMajority());
  }

  /** Each primary can coordinate a write, so each must expect the others to respond. */
  private boolean hasPromptMajority() {
    List<Machine> primaries = cluster.replicasOf(item);
    List<Machine> prompt = primaries.stream().filter(it -> isPrompt(asked, it)).toList();
    int quorum = Math.max(item.settings().read(), item.settings().write());
    return prompt.size() >= quorum
        && prompt.stream().allMatch(one -> prompt.stream().allMatch(it -> isPrompt(one, it)));
  }

  private boolean isPrompt(Machine from, Machine primary) {
    return from.isJoinedTo(primary)
        && primary.hardware.isGood()
        && !primary.hardware.isFull()
        && !primary.isDamaged()
        && primary.ring().equals(ring)
        && primary.wallMillis() - from.wallMillis() < MAX_LEAD_MILLIS
        && primary.process().filter(it -> isServing(it, from)).isPresent()
        && from.process().filter(it -> new KeyValue(it).isPrompt(primary.id)).isPresent();
  }

  private boolean isServing(NodeProcess primary, Machine from) {
    return primary.replica.verified.isVerified(item.partition()) && !primary.peers.ignores(from);
  }

  private boolean isMajority(long count) {
    return 2 * count > item.settings().replicas();
  }
}
