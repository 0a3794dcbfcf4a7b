package io.gramme.core.ring;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.claim.PreferenceOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The members of a ring and the owner of each partition. They determine all preference lists.
 *
 * @param members sorted by id, each once
 * @param owners one member per partition
 */
public record Layout(List<Member> members, List<NodeId> owners) {

  private static final int MIN_MEMBER_BYTES = 4;

  /** Rejects an owner that is not a member. */
  public Layout {
    members = members.stream().sorted(Comparator.comparing(Member::id)).toList();
    owners = List.copyOf(owners);
    Set<NodeId> ids = new HashSet<>();
    for (Member member : members) {
      if (!ids.add(member.id()))
        throw new IllegalArgumentException("member " + member.id() + " is listed twice");
    }
    for (int p = 0; p < owners.size(); p++) {
      if (!ids.contains(owners.get(p)))
        throw new IllegalArgumentException(
            "partition " + p + " is owned by " + owners.get(p) + ", which is not a member");
    }
  }

  /** Q, the number of partitions. */
  public int partitions() {
    return owners.size();
  }

  /** Whether a node is among the members. */
  public boolean has(NodeId node) {
    return members.stream().anyMatch(member -> member.id().equals(node));
  }

  /**
   * All members in the order in which they store the partition. This method computes the list each
   * time; {@link Ring} caches it.
   */
  public List<NodeId> preferenceList(int partition) {
    return order().all(partition);
  }

  PreferenceOrder order() {
    return new PreferenceOrder(members, owners);
  }

  /** Writes members by id, and owners by their position among the members. */
  public void writeTo(ByteWriter out) {
    out.writeVarLong(members.size());
    Map<NodeId, Integer> numbers = new HashMap<>();
    for (Member member : members) {
      numbers.put(member.id(), numbers.size());
      out.writeNode(member.id()).writeVarLong(member.capacity()).writeText(member.zone());
    }
    out.writeVarLong(owners.size());
    for (NodeId owner : owners) out.writeVarLong(numbers.get(owner));
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws IllegalArgumentException if the bytes are no valid layout
   */
  static Layout readFrom(ByteReader in) {
    List<Member> members = readMembers(in);
    return new Layout(members, readOwners(in, members));
  }

  private static List<Member> readMembers(ByteReader in) {
    int count = in.readCount(MIN_MEMBER_BYTES);
    List<Member> members = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      NodeId id = in.readNode();
      members.add(new Member(id, in.readVarInt(), in.readText()));
      if (i > 0 && members.get(i - 1).id().compareTo(id) >= 0)
        throw new IllegalArgumentException("members out of order at " + id);
    }
    return members;
  }

  private static List<NodeId> readOwners(ByteReader in, List<Member> members) {
    int count = in.readCount(1);
    List<NodeId> owners = new ArrayList<>(count);
    for (int p = 0; p < count; p++) {
      int number = in.readVarInt();
      if (number >= members.size())
        throw new IllegalArgumentException(
            "partition " + p + " is owned by member " + number + " of " + members.size());
      owners.add(members.get(number).id());
    }
    return owners;
  }
}
