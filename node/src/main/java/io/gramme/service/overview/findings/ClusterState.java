package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Move;
import io.gramme.documents.overview.UnverifiedPartitions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a cluster at one moment.
 *
 * @param nowMillis the time, in milliseconds since 1970
 * @param members all members; without a ring, only the responding node
 * @param ring empty without a ring
 * @param moves the transfers in progress
 * @param staged the staged changes that are not committed
 * @param commandLine the command line of the operator
 */
public record ClusterState(
    long nowMillis,
    List<MemberState> members,
    Optional<RingHealth> ring,
    List<Move> moves,
    Staged staged,
    CommandLine commandLine) {

  public ClusterState {
    members = List.copyOf(members);
    moves = List.copyOf(moves);
  }

  /**
   * The staged changes.
   *
   * @param changes one text per change
   * @param sinceMillis the time of the first, in milliseconds since 1970
   */
  public record Staged(List<String> changes, long sinceMillis) {

    public static final Staged NONE = new Staged(List.of(), 0);

    public Staged {
      changes = List.copyOf(changes);
    }
  }

  /** Whether no member reports failed or slow requests, or a disk that causes them. */
  boolean areClientsWell() {
    return new ExperienceFindings(this).problems().isEmpty()
        && members.stream().noneMatch(member -> member.report().rejectsWrites());
  }

  /** Whether it is still unknown if the responding node has a ring. */
  boolean isStarting() {
    return members.stream().anyMatch(member -> member.report().isReadingRing());
  }

  /**
   * Whether the ring was just created, and its members only have to complete their first
   * comparison. They have lost no data, and need no operator.
   */
  boolean isNewRing() {
    List<UnverifiedPartitions> open =
        members.stream()
            .map(member -> member.report().unverified())
            .filter(it -> it.partitions() > 0)
            .toList();
    return !open.isEmpty()
        && serving() == members.size()
        && open.stream().allMatch(it -> it.isOfNewRing() && !it.isOverdueAt(nowMillis));
  }

  /** The ids of the serving members that a serving member does not reach. */
  List<String> missedBy(MemberState member) {
    List<String> unreachable = member.report().unreachable();
    if (unreachable.isEmpty() || !member.isServing()) return List.of();
    return members.stream()
        .filter(MemberState::isServing)
        .map(MemberState::id)
        .filter(unreachable::contains)
        .toList();
  }

  /** Stages changes and commits them. The operator reads the plan first if it has other changes. */
  String commandFor(List<String> changes) {
    return commandFor(changes, staged.changes().isEmpty());
  }

  /** Takes a join back. If the node replaces a member, the ring shrinks, which the plan shows. */
  String commandToTakeBack(MemberState joining) {
    return commandFor(
        List.of("leave " + joining.id()),
        staged.changes().isEmpty() && members.stream().noneMatch(MemberState::isLeaving));
  }

  private String commandFor(List<String> changes, boolean commits) {
    return Stream.concat(changes.stream(), Stream.of(commits ? "commit" : "plan"))
        .map(commandLine::command)
        .collect(Collectors.joining(" && "));
  }

  /** The number of members whose replicas are available. */
  int serving() {
    return (int) members.stream().filter(MemberState::isServing).count();
  }
}
