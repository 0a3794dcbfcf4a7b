package io.gramme.core.ring;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.claim.Claim;
import io.gramme.core.ring.claim.PlacementViolation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The members of a ring, the owner of each partition, and the layouts from which partitions move.
 * Each committed membership change creates a version (Dynamo §4.8).
 *
 * <p>Versions are ordered by epoch, then by {@link #id}. If both sides of a network partition
 * commit a change, all nodes later adopt the greater version.
 *
 * @param epoch the number of versions up to this one, from 1 to {@link #MAX_EPOCH}
 * @param parent the version that this one changes; {@link RingId#NONE} for the first
 * @param author the node that committed the version
 * @param time of the commit in milliseconds since 1970, by the author's clock; 0 for the first. It
 *     is for operators only and affects no decision
 * @param replicas N, for which the partitions are assigned; buckets may have another N
 * @param members sorted by id
 * @param owners one member per partition; their number is Q, a power of two
 * @param previousLayouts the layouts of moving partitions before the change
 * @param removed nodes of the previous layouts that the operator declared lost. A node of the
 *     previous layouts that is neither a member nor removed is leaving
 */
public record RingVersion(
    long epoch,
    RingId parent,
    NodeId author,
    long time,
    int replicas,
    List<Member> members,
    List<NodeId> owners,
    PreviousLayouts previousLayouts,
    SortedSet<NodeId> removed)
    implements Comparable<RingVersion> {

  /** The highest epoch that fits into {@link Ring#stamp}. */
  public static final long MAX_EPOCH = (Long.MAX_VALUE >> 2) - 1;

  /**
   * The format of versions in which no partition moves. Their bytes, and so their ids, never
   * change.
   */
  private static final int STILL = 1;

  /** The format of versions with previous layouts. */
  private static final int MOVING = 2;

  /** Rejects inconsistent components. */
  public RingVersion {
    members = new Claim(List.copyOf(members), owners.size(), replicas).members();
    owners = new Layout(members, owners).owners();
    removed = Collections.unmodifiableSortedSet(new TreeSet<>(removed));
    if (epoch < 1 || epoch > MAX_EPOCH)
      throw new IllegalArgumentException("epoch " + epoch + " is not from 1 to " + MAX_EPOCH);
    if (epoch == 1 != parent.equals(RingId.NONE))
      throw new IllegalArgumentException(
          "only the first version of a ring has no parent: epoch " + epoch + ", parent " + parent);
    if (previousLayouts.at().size() != owners.size())
      throw new IllegalArgumentException(
          "previous layouts of %d partitions do not fit a ring of %d"
              .formatted(previousLayouts.at().size(), owners.size()));
    for (Member member : members) {
      if (removed.contains(member.id()))
        throw new IllegalArgumentException(member.id() + " is both a member and removed");
    }
  }

  /** A version in which no partition moves. */
  public RingVersion(
      long epoch,
      RingId parent,
      NodeId author,
      long time,
      int replicas,
      List<Member> members,
      List<NodeId> owners) {
    this(
        epoch,
        parent,
        author,
        time,
        replicas,
        members,
        owners,
        PreviousLayouts.none(owners.size()),
        new TreeSet<>());
  }

  /**
   * The first version of a ring. Equal arguments give equal versions on every node: the author is
   * the member with the lowest id, and the time is 0.
   *
   * @param partitions Q, a power of two
   * @param replicas N
   */
  public static RingVersion first(Collection<Member> members, int partitions, int replicas) {
    Claim claim = new Claim(List.copyOf(members), partitions, replicas);
    NodeId lowest = claim.members().get(0).id();
    return new RingVersion(1, RingId.NONE, lowest, 0, replicas, claim.members(), claim.first());
  }

  /**
   * The version after a membership change. It moves as few partitions as possible. Former members
   * are leaving: they participate until all their partitions have settled.
   *
   * @param author the node that commits the version
   * @param time now, in milliseconds since 1970
   * @param soFar the transfer progress of this version. Settled partitions move from this version's
   *     layout, the others from their previous one
   */
  public RingVersion next(
      NodeId author, long time, Collection<Member> changed, RingProgress soFar) {
    return next(author, time, NewMembership.to(changed), soFar);
  }

  /** The same for a change that also removes or replaces nodes. */
  public RingVersion next(
      NodeId author, long time, NewMembership newMembership, RingProgress soFar) {
    return next(author, time, newMembership, soFar, replicas);
  }

  /**
   * The same for a ring whose buckets may have more replicas than its N.
   *
   * @param maxReplicas the highest {@code n_val}. A partition also moves if only its further
   *     replicas change. It is 0 while some node takes a partition for settled if its first N stay
   */
  public RingVersion next(
      NodeId author, long time, NewMembership newMembership, RingProgress soFar, int maxReplicas) {
    Claim claim = new Claim(newMembership.members(), partitions(), replicas);
    Layout target =
        new Layout(claim.members(), claim.next(claim(), newMembership.inherited(owners)));
    SortedSet<NodeId> allRemoved = new TreeSet<>(removed);
    allRemoved.addAll(newMembership.removed());
    claim.members().forEach(member -> allRemoved.remove(member.id()));
    List<Layout> layouts = new ArrayList<>(previousLayouts.layouts());
    layouts.add(layout());
    Ring now = Ring.of(this, soFar);
    List<Integer> from = new ArrayList<>(partitions());
    for (int p = 0; p < partitions(); p++) {
      from.add(
          now.stage(p) == Stage.SETTLED ? layouts.size() - 1 : previousLayouts.at().get(p) - 1);
    }
    Set<NodeId> leaving = new TreeSet<>(maxReplicas == 0 ? Set.of() : now.participants());
    leaving.removeIf(node -> target.has(node) || allRemoved.contains(node));
    PreviousLayouts next =
        PreviousLayouts.leading(
            target, layouts, from, Math.max(replicas, maxReplicas), allRemoved, leaving);
    allRemoved.removeIf(node -> next.layouts().stream().noneMatch(layout -> layout.has(node)));
    return new RingVersion(
        epoch + 1,
        id(),
        author,
        time,
        replicas,
        target.members(),
        target.owners(),
        next,
        allRemoved);
  }

  /** The members and owners of this version, as if no partition had to move. */
  public RingVersion withoutMoves() {
    return new RingVersion(epoch, parent, author, time, replicas, members, owners);
  }

  /** The members and owners, which determine the preference lists after all partitions settled. */
  public Layout layout() {
    return new Layout(members, owners);
  }

  /** Q, the number of partitions. */
  public int partitions() {
    return owners.size();
  }

  /** The assignment rules for these members and partitions. */
  public Claim claim() {
    return new Claim(members, partitions(), replicas);
  }

  /** The broken placement rules; empty if there are none. */
  public List<PlacementViolation> violations() {
    return claim().violations(owners);
  }

  /** The id of this version. Each call hashes the whole content, so callers store the result. */
  public RingId id() {
    ByteWriter out = ByteWriter.growing(64 + 48 * members.size() + 2 * owners.size());
    writeTo(out);
    return RingId.ofContent(out.toByteArray());
  }

  /** Whether this version is a direct change of {@code other}. */
  public boolean descendsFrom(RingVersion other) {
    return epoch == other.epoch + 1 && parent.equals(other.id());
  }

  /** Whether a node with version {@code other} adopts this version. */
  public boolean winsOver(RingVersion other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(RingVersion other) {
    return epoch != other.epoch ? Long.compare(epoch, other.epoch) : id().compareTo(other.id());
  }

  /**
   * Writes the format number, then the content, with owners by their position among the members. A
   * version in which no partition moves keeps the first format.
   */
  public void writeTo(ByteWriter out) {
    boolean isStill = previousLayouts.isEmpty() && removed.isEmpty();
    out.writeByte(isStill ? STILL : MOVING).writeVarLong(epoch).writeRaw(parent.bytes());
    out.writeNode(author).writeLong(time).writeVarLong(replicas);
    layout().writeTo(out);
    if (isStill) return;
    previousLayouts.writeTo(out);
    out.writeList(removed, out::writeNode);
  }

  /**
   * Reads what {@link #writeTo} wrote. Bytes that follow remain unread.
   *
   * @throws MalformedBytesException if the bytes are damaged or have a later format
   */
  public static RingVersion readFrom(ByteReader in) {
    int format = in.readByte();
    if (format != STILL && format != MOVING)
      throw new MalformedBytesException(
          "unknown format " + format + " of a ring version; known are " + STILL + " and " + MOVING);
    try {
      long epoch = in.readVarLong();
      RingId parent = RingId.readFrom(in);
      NodeId author = in.readNode();
      long time = in.readLong();
      int replicas = in.readVarInt();
      Layout layout = Layout.readFrom(in);
      PreviousLayouts previousLayouts = PreviousLayouts.none(layout.partitions());
      SortedSet<NodeId> removed = new TreeSet<>();
      if (format == MOVING) {
        previousLayouts = PreviousLayouts.readFrom(in, layout.partitions());
        removed = readRemoved(in);
        if (previousLayouts.isEmpty() && removed.isEmpty())
          throw new IllegalArgumentException("format " + MOVING + ", but no partition moves");
      }
      return new RingVersion(
          epoch,
          parent,
          author,
          time,
          replicas,
          layout.members(),
          layout.owners(),
          previousLayouts,
          removed);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("invalid ring version: " + e.getMessage());
    }
  }

  private static SortedSet<NodeId> readRemoved(ByteReader in) {
    SortedSet<NodeId> removed = new TreeSet<>();
    int count = in.readCount(2);
    for (int i = 0; i < count; i++) {
      NodeId node = in.readNode();
      if (!removed.isEmpty() && node.compareTo(removed.last()) <= 0)
        throw new IllegalArgumentException("removed nodes are not sorted at " + node);
      removed.add(node);
    }
    return removed;
  }

  /** A summary in one line, for logs. */
  public String summary() {
    return "ring "
        + id()
        + " epoch "
        + epoch
        + " by "
        + author
        + ": "
        + members.size()
        + " members, "
        + partitions()
        + " partitions, N="
        + replicas;
  }

  @Override
  public String toString() {
    return summary();
  }
}
