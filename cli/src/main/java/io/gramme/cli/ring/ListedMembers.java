package io.gramme.cli.ring;

import io.gramme.cli.ring.ResizeStep.Refuse;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.RingStatus;
import java.util.List;
import java.util.Optional;

/**
 * The listed nodes that were members in the newest ring that a run of {@code resize} has read. If
 * one of them leaves, the run ends. Two runs with different lists would otherwise undo each other's
 * changes without end.
 */
record ListedMembers(long epoch, List<String> ids) {

  static final ListedMembers NONE = new ListedMembers(0, List.of());

  /** A node that lacks the last commit returns an older ring, which changes nothing. */
  ListedMembers after(RingStatus ring, List<MemberStatus> listedParticipants) {
    if (ring.epoch() < epoch) return this;
    return new ListedMembers(
        ring.epoch(),
        listedParticipants.stream()
            .map(MemberStatus::id)
            .filter(ring.members()::contains)
            .toList());
  }

  /** Empty unless a newer ring lacks one of these members. */
  Optional<ResizeStep> refusal(RingStatus ring) {
    if (ring.epoch() <= epoch) return Optional.empty();
    return ids.stream()
        .filter(id -> !ring.members().contains(id))
        .findFirst()
        .map(id -> new Refuse("another command has removed the listed member " + id));
  }
}
