package io.gramme.service.log;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides what the log says about the ring and its changes. Not thread-safe. */
final class RingLines {

  private final NodeId self;
  private final long startedMillis;
  private Optional<Ring> known = Optional.empty();
  private List<Change> knownStaged = List.of();
  private boolean wasNew;

  RingLines(NodeId self, long startedMillis) {
    this.self = self;
    this.startedMillis = startedMillis;
  }

  /**
   * The lines for all that has happened since the last call.
   *
   * @param isNew whether the ring was created since this node started
   */
  List<Line> next(Ring ring, List<Change> staged, boolean isNew, long nowMillis) {
    List<String> lines = new ArrayList<>();
    if (known.isEmpty()) addFirst(lines, ring, isNew);
    else if (known.get() != ring) addProgress(lines, known.get(), ring, nowMillis);
    // The node that creates the ring learns that it is new after it has sent it to the others.
    if (known.isPresent() && isNew && !wasNew) lines.add("This ring was just created.");
    for (Change change : staged)
      if (!knownStaged.contains(change)) lines.add("Ring change staged: " + change + ".");
    boolean isSameVersion = known.filter(it -> it.id().equals(ring.id())).isPresent();
    if (isSameVersion && staged.isEmpty() && !knownStaged.isEmpty())
      lines.add("The staged ring changes are cleared.");
    known = Optional.of(ring);
    knownStaged = staged;
    wasNew = isNew;
    return lines.stream().map(Line::info).toList();
  }

  private static void addFirst(List<String> lines, Ring ring, boolean isNew) {
    RingVersion version = ring.version();
    lines.add(
        (isNew ? "Ring created with " : "The ring has ")
            + Line.count(version.members().size(), "member")
            + " ("
            + Line.list(members(version).keySet())
            + "), "
            + Line.count(version.partitions(), "partition")
            + " and "
            + Line.count(version.replicas(), "replica")
            + " of each key.");
    if (!ring.isSettled()) lines.add("A ring change is in progress: " + moves(ring) + ".");
  }

  private void addProgress(List<String> lines, Ring before, Ring ring, long nowMillis) {
    boolean isCommitted = !before.id().equals(ring.id());
    if (isCommitted) {
      List<String> changes = changes(before.version(), ring.version());
      String what = changes.isEmpty() ? "" : Line.list(changes) + ", and ";
      lines.add("Ring change committed: " + what + moves(ring) + ".");
    }
    if (ring.isSettled() && (isCommitted || !before.isSettled()))
      lines.add("Ring change completed" + duration(ring, nowMillis) + ".");
    for (NodeId node : new TreeSet<>(before.participants()))
      if (!ring.participants().contains(node))
        lines.add((node.equals(self) ? "This node" : node) + " has left the ring.");
  }

  /** A node that started after the commit does not know when the change ended. */
  private String duration(Ring ring, long nowMillis) {
    long committed = ring.version().time();
    return committed < startedMillis ? "" : " after " + Line.duration(nowMillis - committed);
  }

  /** A version does not name its changes, and this node may never have seen them staged. */
  private static List<String> changes(RingVersion before, RingVersion after) {
    Map<NodeId, Member> earlier = members(before);
    List<String> changes = new ArrayList<>();
    for (Member member : after.members()) {
      Member old = earlier.remove(member.id());
      if (old == null) changes.add(new Change.Join(member).toString());
      if (old != null && old.capacity() != member.capacity())
        changes.add(new Change.Capacity(member.id(), member.capacity()).toString());
      if (old != null && !old.zone().equals(member.zone()))
        changes.add(new Change.Zone(member.id(), member.zone()).toString());
    }
    for (NodeId node : earlier.keySet())
      if (!after.removed().contains(node)) changes.add(new Change.Leave(node).toString());
    for (NodeId node : after.removed())
      if (!before.removed().contains(node)) changes.add(node + " is removed");
    return changes;
  }

  private static Map<NodeId, Member> members(RingVersion version) {
    Map<NodeId, Member> members = new TreeMap<>();
    for (Member member : version.members()) members.put(member.id(), member);
    return members;
  }

  /** Counts all moves of the version, also those that have ended. */
  private static String moves(Ring ring) {
    Ring unmoved = ring.with(RingProgress.none(ring.id()));
    int replicas = ring.version().replicas();
    int moves = 0;
    for (int p = 0; p < ring.partitions(); p++)
      moves += unmoved.replicaNodes(p, replicas).size() - unmoved.groups(p, replicas).get(0).size();
    if (moves == 0) return "no replica moves";
    return Line.count(moves, "replica") + (moves == 1 ? " moves" : " move");
  }
}
