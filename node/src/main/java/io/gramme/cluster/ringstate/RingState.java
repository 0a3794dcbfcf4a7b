package io.gramme.cluster.ringstate;

import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingHistory;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingVersion;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The data about the ring that all its nodes share: ring versions, transfer progress, node
 * addresses, staged changes and the features of nodes. Immutable and thread-safe.
 *
 * <p>Nodes {@link #merge} each other's states, whole or in parts. Nodes that received the same data
 * in any order have the same current version, and the same other parts. If two versions were
 * committed concurrently, the greater one wins everywhere. States of different rings never mix.
 */
public final class RingState {

  /** The state of a node without a ring. */
  public static final RingState BLANK =
      new RingState(
          RingIdentity.NONE,
          List.of(),
          Optional.empty(),
          AddressBook.EMPTY,
          StagedChanges.none(RingId.NONE),
          MemberSupport.EMPTY);

  private final RingIdentity identity;
  private final Optional<String> id;
  private final List<RingVersion> versions;
  private final Optional<Ring> ring;
  private final AddressBook addresses;
  private final StagedChanges staged;
  private final MemberSupport support;

  /** Computed once, because each message contains it. Threads may compute it at the same time. */
  private volatile RingDigest digest;

  private RingState(
      RingIdentity identity,
      List<RingVersion> versions,
      Optional<Ring> ring,
      AddressBook addresses,
      StagedChanges staged,
      MemberSupport support) {
    this.identity = identity;
    this.id = identity.id().map(RingId::hex);
    this.versions = versions;
    this.ring = ring;
    this.addresses = addresses;
    this.staged = staged;
    this.support = support;
  }

  /** Whether there is no ring. */
  public boolean isBlank() {
    return versions.isEmpty();
  }

  /** Two copies of an empty directory have the same id, but their start counts follow the clock. */
  static RingIdentity identityOfNew(RingVersion first, AddressBook addresses) {
    return RingIdentity.ofNew(
        first,
        first.members().stream()
            .flatMap(member -> addresses.of(member.id()).stream())
            .map(it -> it.directoryId() + "@" + it.startCount())
            .toList());
  }

  /** Whether the ring has its first version, and no member has restarted since its creation. */
  public boolean isAsCreated() {
    return versions.size() == 1 && identity.equals(identityOfNew(versions.get(0), addresses));
  }

  public RingIdentity identity() {
    return identity;
  }

  /** The {@link RingIdentity#id} as text. It is computed once, because requests compare it. */
  public Optional<String> id() {
    return id;
  }

  /** The part of the identity that all versions store. */
  public RingId root() {
    return identity.root();
  }

  /** The current ring with its transfer progress; empty if there is none. */
  public Optional<Ring> ring() {
    return ring;
  }

  /** The versions that this node has adopted, oldest first, as in {@link RingHistory}. */
  public List<RingVersion> versions() {
    return versions;
  }

  /** The adopted versions that lost against another. */
  public List<RingVersion> superseded() {
    return isBlank() ? List.of() : new RingHistory(versions).superseded();
  }

  /** The superseded versions that {@code before} does not have. */
  List<RingVersion> supersededSince(RingState before) {
    List<RingVersion> known = before.superseded();
    return superseded().stream().filter(version -> !known.contains(version)).toList();
  }

  /** The addresses of all participants and of nodes with a staged change. */
  public AddressBook addresses() {
    return addresses;
  }

  /** The staged changes of the current version. */
  public StagedChanges staged() {
    return staged;
  }

  /** The features of the nodes that have an address, as far as any node has asked them. */
  public MemberSupport support() {
    return support;
  }

  /**
   * The number of replicas that the next change fences; 0 while a node of 0.6.0 could own a
   * partition.
   *
   * @param maxReplicas the highest {@code n_val} of any bucket
   */
  int fencedReplicas(NodeId self, int maxReplicas) {
    Set<NodeId> nodes = new TreeSet<>(addresses().entries().keySet());
    nodes.addAll(ring().orElseThrow().participants());
    nodes.remove(self);
    return support().lacking(Feature.FURTHER_REPLICAS, nodes).isEmpty() ? maxReplicas : 0;
  }

  /**
   * This state merged with a delta. The merge ignores data of another ring, transfer progress and
   * staged changes of other versions, and addresses and features of unrelated nodes.
   */
  public RingState merge(RingDelta delta) {
    RingIdentity agreed = identity.merge(delta.identity());
    if (identity.excludes(delta.identity()) || delta.isEmpty() && agreed.equals(identity))
      return this;
    RingState adopted = this;
    for (RingVersion version : delta.versions()) adopted = adopted.adopt(version);
    if (adopted.isBlank()) return this;
    Ring before = adopted.ring.orElseThrow();
    Ring after = before.with(before.progress().merge(delta.progress()));
    StagedChanges changes = adopted.staged.merge(delta.staged());
    Set<NodeId> relevant = relevant(after, changes);
    AddressBook book = adopted.addresses.merge(delta.addresses()).only(relevant::contains);
    MemberSupport features = adopted.support.merge(delta.support()).only(relevant::contains);
    RingState merged =
        new RingState(agreed, adopted.versions, Optional.of(after), book, changes, features);
    return merged.equals(this) ? this : merged;
  }

  private RingState adopt(RingVersion version) {
    RingHistory after =
        isBlank() ? RingHistory.of(version) : new RingHistory(versions).adopt(version);
    if (after.versions().equals(versions)) return this;
    Ring next = Ring.of(version);
    return new RingState(
        identity,
        after.versions(),
        Optional.of(next),
        addresses,
        StagedChanges.none(next.id()),
        support);
  }

  /** The nodes whose addresses are stored: participants and nodes that staged changes add. */
  private static Set<NodeId> relevant(Ring ring, StagedChanges staged) {
    Set<NodeId> relevant = new HashSet<>(ring.participants());
    for (StagedChanges.Entry each : staged.changes().values()) {
      StagedChanges.newcomerOf(each.change()).ifPresent(relevant::add);
    }
    return relevant;
  }

  /** The whole state for other nodes, with the current version only. */
  public RingDelta everything() {
    RingDelta delta = RingDelta.about(identity);
    if (isBlank()) return delta;
    Ring now = ring.orElseThrow();
    return delta
        .with(now.version())
        .with(now.progress())
        .with(addresses)
        .with(staged)
        .with(support);
  }

  /** The transfer progress only. */
  RingDelta progress() {
    RingDelta delta = RingDelta.about(identity);
    return ring.map(now -> delta.with(now.progress())).orElse(delta);
  }

  /** The whole state with all versions. */
  RingDelta history() {
    RingDelta delta = everything();
    return new RingDelta(identity, versions, delta.progress(), addresses, staged, support);
  }

  /**
   * The whole state with which a restored directory begins a new history. The nodes of staged
   * changes belong to the earlier one.
   *
   * @param random any bits
   */
  public RingDelta afterRestore(Instant now, int random) {
    return history()
        .with(identity.restored(now, random))
        .with(addresses.inherited())
        .with(support.inherited())
        .with(StagedChanges.none(RingId.NONE));
  }

  /** This state without the addresses from before a restore. */
  RingState withoutInheritedAddresses() {
    AddressBook seen = addresses.only(id -> !addresses.entries().get(id).isInherited());
    return new RingState(identity, versions, ring, seen, staged, support);
  }

  /** A summary of this state, for comparison with another node. */
  public RingDigest digest() {
    if (digest == null) digest = isBlank() ? RingDigest.BLANK : computeDigest();
    return digest;
  }

  private RingDigest computeDigest() {
    Ring now = ring.orElseThrow();
    return new RingDigest(
        root(),
        now.id(),
        now.version().epoch(),
        now.progress().digest(),
        addresses.digest(),
        staged.digest(),
        support.digest(),
        identity.founders());
  }

  /** The parts that a node with this digest lacks. Empty if that node has the later version. */
  public RingDelta deltaFor(RingDigest other) {
    RingDigest own = digest();
    RingDelta delta = RingDelta.about(identity);
    if (isBlank() || !own.isSameRing(other)) return delta;
    if (!own.version().equals(other.version()))
      return own.hasLaterVersionThan(other) ? everything() : delta;
    if (own.progress() != other.progress()) delta = delta.with(ring.orElseThrow().progress());
    if (own.addresses() != other.addresses()) delta = delta.with(addresses);
    if (own.staging() != other.staging()) delta = delta.with(staged);
    if (own.support() != other.support()) delta = delta.with(support);
    return delta;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RingState state
        && identity.equals(state.identity)
        && ring.equals(state.ring)
        && versions.equals(state.versions)
        && addresses.equals(state.addresses)
        && staged.equals(state.staged)
        && support.equals(state.support);
  }

  @Override
  public int hashCode() {
    return Objects.hash(identity, ring, addresses, staged, support);
  }

  @Override
  public String toString() {
    return ring.map(now -> now + ", " + addresses.entries().keySet()).orElse("no ring");
  }
}
