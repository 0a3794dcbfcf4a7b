package io.gramme.cluster.ringstate;

import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import java.util.List;

/**
 * A part of a {@link RingState} for another node to merge.
 *
 * @param identity of the ring, as far as the sender has it
 * @param versions oldest first; empty if the receiver has the current one
 * @param progress the transfer progress of a version; none if its {@code of} is {@link RingId#NONE}
 * @param addresses of any nodes
 * @param staged the staged changes of a version; none if its {@code of} is {@link RingId#NONE}
 * @param support the features of any nodes
 */
public record RingDelta(
    RingIdentity identity,
    List<RingVersion> versions,
    RingProgress progress,
    AddressBook addresses,
    StagedChanges staged,
    MemberSupport support) {

  public RingDelta {
    versions = List.copyOf(versions);
  }

  /** An empty delta of a ring. */
  public static RingDelta about(RingId root) {
    return about(RingIdentity.of(root));
  }

  /** A delta that contains only the identity. */
  public static RingDelta about(RingIdentity identity) {
    return new RingDelta(
        identity,
        List.of(),
        RingProgress.none(RingId.NONE),
        AddressBook.EMPTY,
        StagedChanges.none(RingId.NONE),
        MemberSupport.EMPTY);
  }

  public RingId root() {
    return identity.root();
  }

  /** Whether it contains only the identity, as in most messages of a steady ring. */
  boolean isEmpty() {
    return versions.isEmpty()
        && progress.isEmpty()
        && addresses.entries().isEmpty()
        && support.entries().isEmpty()
        && staged.equals(StagedChanges.none(RingId.NONE));
  }

  /** Replaces the identity. */
  RingDelta with(RingIdentity identity) {
    return new RingDelta(identity, versions, progress, addresses, staged, support);
  }

  /** Replaces the versions by this one. */
  public RingDelta with(RingVersion version) {
    return new RingDelta(identity, List.of(version), progress, addresses, staged, support);
  }

  /** Replaces the transfer progress. */
  public RingDelta with(RingProgress progress) {
    return new RingDelta(identity, versions, progress, addresses, staged, support);
  }

  /** Replaces the addresses. */
  public RingDelta with(AddressBook book) {
    return new RingDelta(identity, versions, progress, book, staged, support);
  }

  /** Replaces the staged changes. */
  public RingDelta with(StagedChanges staged) {
    return new RingDelta(identity, versions, progress, addresses, staged, support);
  }

  /** Replaces the features of nodes. */
  public RingDelta with(MemberSupport support) {
    return new RingDelta(identity, versions, progress, addresses, staged, support);
  }
}
