package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a node with outdated data from using its peers until the data is set aside. It runs
 * before the node publishes any peer, and so before reads, repairs and reaping.
 *
 * <p>A snapshot looks like the disk of a crashed node, so one rule judges every disk, restored or
 * not. The first members that answer can be empty or outdated too, so each further member judges
 * the disk again. By then, the data of a snapshot can have reached those first members, and the
 * status warns. A restored node knows that its data can be outdated, and waits instead. Not
 * thread-safe.
 */
public final class DiskCheck {

  private static final Logger LOG = LoggerFactory.getLogger(DiskCheck.class);

  /** The first round may have started before the node read its ring. */
  private static final int ROUNDS_WITHOUT_ANSWER = 2;

  private final NodeId self;
  private final OwnDisk disk;
  private final Set<NodeId> withoutMark = new HashSet<>();
  private final Map<NodeId, ProbeAnswer> lastAnswers = new HashMap<>();
  private long highestAgreed;
  private boolean hasUsedPeers;
  private long awaitedMark;
  private long keptBeside;
  private boolean hasPassed;
  private boolean isEnding;
  private boolean hasLoggedBackup;
  private int rounds;

  public DiskCheck(NodeId self, OwnDisk disk) {
    this.self = self;
    this.disk = disk;
  }

  /** A waiting node passes the agreed mark on, so that an equally old disk does not rely on it. */
  ReapMark mark() {
    return disk.mark().merge(new ReapMark(0, awaitedMark));
  }

  boolean isEmptied() {
    return disk.isEmptied();
  }

  /** Whether other members must not rely on this disk when they set their data aside. */
  boolean lacksData() {
    return disk.isEmptied() || disk.hasUnrepairedOutdatedData() || disk.isUnjudgedBackup();
  }

  /** Whether a member has outdated data. It sets the data aside and then answers again. */
  public boolean isOutdated(ProbeAnswer answer, PeerEndpoints ring) {
    return ring.participants().containsKey(answer.id())
        && !ring.identity().excludes(answer.ring())
        && answer.mark().isOlderThan(Math.max(highestAgreed, disk.mark().agreed()));
  }

  /**
   * Compares this disk with those of the members that have answered.
   *
   * @return false if the node must not use any peer: it restarts, or waits for further members
   */
  public boolean mayUsePeers(List<ProbeAnswer> answers, PeerEndpoints ring) {
    if (isEnding) return false;
    if (!disk.isParticipant() || ring.epoch() == 0) {
      lastAnswers.clear();
      hasUsedPeers = false;
      hasPassed = false;
      rounds = 0;
      return true;
    }
    List<ProbeAnswer> members =
        answers.stream().filter(it -> ring.participants().containsKey(it.id())).toList();
    members.forEach(member -> lastAnswers.put(member.id(), member));
    lastAnswers.keySet().retainAll(ring.participants().keySet());
    // Read before the mark, because a new mark replaces the time.
    boolean isJudged = !disk.isCurrentByTime();
    DiskComparison comparison = new DiskComparison(disk.mark(), List.copyOf(lastAnswers.values()));
    hasPassed |=
        isJudged
            && lastAnswers.size() >= ring.members() - 1
            && !comparison.own().isOlderThan(comparison.agreed());
    if (hasPassed) disk.forgetWrites();
    else disk.rememberWrites();
    if (isJudged && !mayKeepData(age(comparison, ring), comparison)) return false;
    if (disk.isUnjudgedBackup() && !judgeBackup(ring)) return false;
    // The disk stores a higher mark only later.
    highestAgreed = Math.max(highestAgreed, comparison.agreed());
    hasUsedPeers |= members.stream().anyMatch(it -> !isOutdated(it, ring));
    boolean isAlone = ring.members() == 1;
    if (isAlone || mayFollow(members, ring)) follow(comparison);
    if (isAlone || !members.isEmpty() || ++rounds >= ROUNDS_WITHOUT_ANSWER) disk.serve();
    return true;
  }

  /**
   * Only a member that has kept its disk knows all reapings. If all members have answered and none
   * has, the backup is the best that the ring has.
   *
   * @return false while the node must wait
   */
  private boolean judgeBackup(PeerEndpoints ring) {
    if (lastAnswers.size() >= ring.members() - 1
        || lastAnswers.values().stream()
            .anyMatch(it -> !it.isEmptied() && it.mark().stored() > 0)) {
      disk.onBackupJudged();
      return true;
    }
    disk.hold();
    if (!hasLoggedBackup && ++rounds >= ROUNDS_WITHOUT_ANSWER) {
      hasLoggedBackup = true;
      LOG.warn(
          "Node {} is restored from a backup, and serves nothing until a member with data responds,"
              + " or all members do. Start them, or restore this node with --force; deleted keys"
              + " can then return",
          self);
    }
    return false;
  }

  /**
   * A first mark that is too low would make the next start set the data aside. It therefore comes
   * from a member that has a mark and this ring, because no round without this node can raise that
   * mark. In a ring that is new or was restored, no member has one.
   */
  private boolean mayFollow(List<ProbeAnswer> members, PeerEndpoints ring) {
    if (disk.mark().stored() > 0) return !members.isEmpty();
    for (ProbeAnswer member : members) {
      if (member.ringEpoch() < ring.epoch() || isOutdated(member, ring)) continue;
      if (member.mark().stored() > 0) return true;
      withoutMark.add(member.id());
    }
    return ring.participants().size() == ring.members() - 1
        && withoutMark.containsAll(ring.participants().keySet());
  }

  /**
   * A directory without a mark gets the first one, so that later marks show that its data is older.
   * A round that began without this disk can still agree on a mark that the members have only
   * stored.
   */
  private void follow(DiskComparison members) {
    long stored = Math.max(1, Math.max(members.stored(), members.agreed()));
    ReapMark higher = new ReapMark(stored, members.agreed());
    if (!disk.mark().merge(higher).equals(disk.mark())) disk.follow(higher);
  }

  private DiskComparison.Age age(DiskComparison comparison, PeerEndpoints ring) {
    // A write with the default quorum has two replicas, so one further member can have lost it.
    int replicas = disk.hasEarlierWrites() ? Math.min(2, disk.replicas()) : disk.replicas();
    DiskComparison.Age age = comparison.age(ring.members(), replicas);
    // The ring of an old disk lacks the members that have joined since, and they can need its data.
    return age == DiskComparison.Age.OUTDATED && comparison.ringEpoch() > ring.epoch()
        ? DiskComparison.Age.UNDECIDED
        : age;
  }

  private boolean mayKeepData(DiskComparison.Age age, DiskComparison comparison) {
    if (keptBeside >= comparison.agreed()) return true;
    return switch (age) {
      case UNKNOWN, CURRENT -> true;
      case OUTDATED_LIKE_OTHERS -> keep(comparison, "other members lack data too");
      case OUTDATED, UNDECIDED -> {
        if (disk.hasAcknowledgedWrites())
          yield keep(comparison, "it has acknowledged writes that its peers may lack");
        if (age == DiskComparison.Age.OUTDATED) setAside(comparison);
        else if (hasUsedPeers) restartToWait(comparison);
        else awaitMembers(comparison);
        yield false;
      }
    };
  }

  private boolean keep(DiskComparison comparison, String reason) {
    keptBeside = comparison.agreed();
    disk.reportOutdated();
    LOG.warn(
        "Node {} has data from before deletes that its ring has reaped: reap mark {}, agreed mark"
            + " {}. It does not discard the data, because {}. Deleted keys may return",
        self,
        comparison.own().stored(),
        comparison.agreed(),
        reason);
    return true;
  }

  private void end() {
    isEnding = true;
    if (!hasUsedPeers) return;
    // An empty member takes its mark from the newest member, whoever has filled it.
    disk.reportOutdated();
    LOG.warn(
        "Other members can have copied outdated data from node {}. Deleted keys may return", self);
  }

  /**
   * A node cannot wait once it has peers, because the Pekko cluster would show it to the others.
   */
  private void restartToWait(DiskComparison comparison) {
    disk.hold();
    end();
    disk.restartAsOutdated(comparison.agreed());
  }

  private void setAside(DiskComparison comparison) {
    end();
    disk.setAside(
        "it stores the reap mark "
            + comparison.own().stored()
            + ", and the other members have agreed on "
            + comparison.agreed());
  }

  private void awaitMembers(DiskComparison comparison) {
    disk.hold();
    if (awaitedMark == 0)
      LOG.warn(
          "The data of node {} is older than deletes that its ring has reaped. The node serves"
              + " nothing until further members show whether the ring needs its data. Start them,"
              + " or start this node with an empty data directory",
          self);
    awaitedMark = comparison.agreed();
  }
}
