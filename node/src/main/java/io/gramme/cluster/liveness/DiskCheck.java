package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a node with outdated data from using its peers until the data is set aside. It runs
 * before the node publishes any peer, and so before reads, repairs and reaping.
 *
 * <p>A snapshot looks like the disk of a crashed node, so one rule judges every disk, restored or
 * not. The first members that answer can be empty or outdated too, so each further member judges
 * the disk again. Until all have, the disk exchanges data only with those that share its age. A
 * restored node waits instead; see {@link BackupWait}. Not thread-safe.
 */
public final class DiskCheck {

  private static final Logger LOG = LoggerFactory.getLogger(DiskCheck.class);

  /** The first round may have started before the node read its ring. */
  static final int ROUNDS_WITHOUT_ANSWER = 2;

  private final NodeId self;
  private final OwnDisk disk;
  private final BackupWait backup;
  private final Set<NodeId> withoutMark = new HashSet<>();
  private final Map<NodeId, ProbeAnswer> lastAnswers = new HashMap<>();
  private long highestAgreed;
  private boolean hasUsedPeers;
  private long awaitedMark;
  private long keptBeside;
  private boolean hasPassed;
  private boolean isEnding;
  private int rounds;

  public DiskCheck(NodeId self, OwnDisk disk) {
    this.self = self;
    this.disk = disk;
    this.backup = new BackupWait(self, disk);
  }

  /** A waiting node passes the agreed mark on, so that an equally old disk does not rely on it. */
  ReapMark mark() {
    return (backup.hidesMark() ? ReapMark.NEW : disk.mark()).merge(new ReapMark(0, awaitedMark));
  }

  /**
   * The members with which this node must exchange no data yet. A disk without a mark would take
   * its first one from a newer member, and nothing would show the age of the data that it has
   * copied.
   */
  Set<NodeId> withheld(PeerEndpoints ring) {
    if (hasPassed) return Set.of();
    boolean hasMark = disk.mark().stored() > 0;
    return lastAnswers.values().stream()
        .filter(it -> hasMark != (it.mark().stored() > 0))
        // Otherwise this node is already storing the mark of that member.
        .filter(it -> hasMark || it.ringEpoch() < ring.epoch())
        .map(ProbeAnswer::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  boolean isEmptied() {
    return disk.isEmptied();
  }

  /** Whether other members must not rely on this disk when they set their data aside. */
  boolean lacksData() {
    return disk.isEmptied()
        || disk.hasUnrepairedOutdatedData()
        || disk.isIncompleteBackup()
        || backup.hidesMark();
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
    // Two backups can open at once, while each has seen the other only without its mark.
    boolean mayPass = haveAnswersMarks() || !backup.hasBegun();
    boolean haveAllAnswered = lastAnswers.size() >= ring.members() - 1;
    hasPassed |= isJudged && haveAllAnswered && mayPass && !comparison.isOutdated();
    if (isJudged && !mayKeepData(comparison, ring)) return false;
    if (!backup.mayOpen(lastAnswers.values(), haveAllAnswered)) return false;
    // The disk stores a higher mark only later.
    highestAgreed = Math.max(highestAgreed, comparison.agreed());
    hasUsedPeers |= members.stream().anyMatch(it -> !isOutdated(it, ring));
    boolean isAlone = ring.members() == 1;
    if (isAlone || mayFollow(members, ring)) follow(comparison);
    if (!isAlone && members.isEmpty() && ++rounds < ROUNDS_WITHOUT_ANSWER) return true;
    if (!hasPassed) disk.rememberUse();
    else if (haveAnswersMarks()) disk.forgetUse();
    disk.serve();
    return true;
  }

  /** A member without a mark can be a backup that hides a newer one. */
  private boolean haveAnswersMarks() {
    return lastAnswers.values().stream().allMatch(it -> it.mark().stored() > 0);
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

  private boolean mayKeepData(DiskComparison comparison, PeerEndpoints ring) {
    if (!comparison.isOutdated() || keptBeside >= comparison.agreed()) return true;
    List<List<NodeId>> primaries = disk.primaries();
    Optional<Set<Integer>> needed = comparison.withoutCurrentReplica(self, primaries);
    if (needed.isPresent() && needed.get().size() == primaries.size()) {
      keptBeside = comparison.agreed();
      report(comparison, needed.get());
      return true;
    }
    // The ring of an old disk lacks the members that have joined since, and they can need its data.
    if (needed.isPresent() && comparison.ringEpoch() <= ring.epoch())
      setAside(comparison, needed.get());
    else if (hasUsedPeers) restartToWait(comparison);
    else awaitMembers(comparison);
    return false;
  }

  private void report(DiskComparison comparison, Set<Integer> needed) {
    disk.reportOutdated();
    LOG.warn(
        "Node {} has data from before deletes that its ring has reaped: reap mark {}, agreed mark"
            + " {}. It keeps what it has of the {} partitions without a current replica. Deleted"
            + " keys may return there",
        self,
        comparison.own().stored(),
        comparison.agreed(),
        needed.size());
  }

  /**
   * A node cannot wait once it has peers, because the Pekko cluster would show it to the others.
   */
  private void restartToWait(DiskComparison comparison) {
    disk.hold();
    isEnding = true;
    disk.restartAsOutdated(comparison.agreed());
  }

  private void setAside(DiskComparison comparison, Set<Integer> needed) {
    isEnding = true;
    if (needed.stream().map(disk.primaries()::get).anyMatch(it -> it.contains(self)))
      report(comparison, needed);
    disk.setAside(
        "it stores the reap mark "
            + comparison.own().stored()
            + ", and the other members have agreed on "
            + comparison.agreed(),
        comparison.agreed(),
        needed);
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
