package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a node with outdated data from using its peers until the data is set aside. It runs
 * before the node publishes any peer, and so before reads, repairs and reaping. Not thread-safe.
 */
public final class DiskCheck {

  private static final Logger LOG = LoggerFactory.getLogger(DiskCheck.class);

  /** The first round may have started before the node read its ring. */
  private static final int ROUNDS_WITHOUT_ANSWER = 2;

  private final NodeId self;
  private final OwnDisk disk;
  private final Set<NodeId> withoutMark = new HashSet<>();
  private boolean isCompared;
  private boolean isEnding;
  private int rounds;

  public DiskCheck(NodeId self, OwnDisk disk) {
    this.self = self;
    this.disk = disk;
  }

  ReapMark mark() {
    return disk.mark();
  }

  boolean isEmptied() {
    return disk.isEmptied();
  }

  /** Whether a member has outdated data. It sets the data aside and then answers again. */
  public boolean isOutdated(ProbeAnswer answer, PeerEndpoints ring) {
    return ring.participants().containsKey(answer.id())
        && !ring.identity().excludes(answer.ring())
        && answer.mark().isOlderThan(disk.mark().agreed());
  }

  /**
   * Compares this disk with those of the members that have answered.
   *
   * @return false if the node restarts and must not use any peer
   */
  public boolean mayUsePeers(List<ProbeAnswer> answers, PeerEndpoints ring) {
    if (isEnding) return false;
    if (!disk.isParticipant() || ring.epoch() == 0) {
      isCompared = false;
      rounds = 0;
      return true;
    }
    List<ProbeAnswer> members =
        answers.stream().filter(it -> ring.participants().containsKey(it.id())).toList();
    DiskComparison comparison = new DiskComparison(disk.mark(), members);
    DiskComparison.Age age = comparison.age();
    if (!isCompared && isOutdated(age, comparison)) return false;
    isCompared |= age != DiskComparison.Age.UNKNOWN;
    boolean isAlone = ring.participants().isEmpty();
    if (isAlone || mayFollow(members, ring)) follow(comparison);
    if (isAlone || !members.isEmpty() || ++rounds >= ROUNDS_WITHOUT_ANSWER) disk.serve();
    return true;
  }

  /**
   * A first mark that is too low would make the next start set the data aside. It therefore comes
   * from a member that has a mark and this ring, because no round without this node can raise that
   * mark. In a ring that is new or was restored, no member has one.
   */
  private boolean mayFollow(List<ProbeAnswer> members, PeerEndpoints ring) {
    if (disk.mark().stored() > 0) return !members.isEmpty();
    for (ProbeAnswer member : members) {
      if (member.ringEpoch() < ring.epoch()) continue;
      if (member.mark().stored() > 0) return true;
      withoutMark.add(member.id());
    }
    return withoutMark.containsAll(ring.participants().keySet());
  }

  /**
   * A directory without a mark gets the first one, so that later marks show that its data is older.
   * A round that began without this disk can still agree on a mark that the members have only
   * stored.
   */
  private void follow(DiskComparison members) {
    ReapMark higher = new ReapMark(Math.max(1, members.stored()), members.agreed());
    if (!disk.mark().merge(higher).equals(disk.mark())) disk.follow(higher);
  }

  private boolean isOutdated(DiskComparison.Age age, DiskComparison comparison) {
    if (age == DiskComparison.Age.OUTDATED && !disk.hasAcknowledgedWrites()) {
      isEnding = true;
      disk.setAside(
          "it stores the reap mark "
              + comparison.own().stored()
              + ", and the other members have agreed on "
              + comparison.agreed());
      return true;
    }
    boolean isOutdated = age != DiskComparison.Age.CURRENT && age != DiskComparison.Age.UNKNOWN;
    if (isOutdated)
      LOG.warn(
          "Node {} has data from before deletes that its ring has reaped: reap mark {}, agreed mark"
              + " {}. It does not discard the data, because {}. Deleted keys may return",
          self,
          comparison.own().stored(),
          comparison.agreed(),
          age == DiskComparison.Age.OUTDATED
              ? "it has acknowledged writes that its peers may lack"
              : "another member also lacks data");
    return false;
  }
}
