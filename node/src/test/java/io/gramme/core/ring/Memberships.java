package io.gramme.core.ring;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A random membership for tests, to which members join and leave. */
public final class Memberships {

  private final Random random;
  private final int zones;
  private final boolean equal;
  private int named;
  private List<Member> members = new ArrayList<>();

  /**
   * @param zones the highest number of zones
   * @param equal whether all members have the same capacity
   */
  public Memberships(long seed, int count, int zones, boolean equal) {
    this.random = new Random(seed);
    this.zones = zones;
    this.equal = equal;
    for (int i = 0; i < count; i++) members.add(newMember());
  }

  public static List<Member> of(String... ids) {
    List<Member> members = new ArrayList<>();
    for (String id : ids) members.add(Member.of(new NodeId(id)));
    return members;
  }

  /** Members n000, n001, ... in alternating zones a, b, ... */
  public static List<Member> numbered(int count, int zones) {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      NodeId id = new NodeId(String.format("n%03d", i));
      members.add(Member.of(id).inZone(String.valueOf((char) ('a' + i % zones))));
    }
    return members;
  }

  /** The version after a change during which no partition has settled. */
  static RingVersion next(RingVersion version, NodeId author, long time, List<Member> changed) {
    return version.next(author, time, changed, RingProgress.none(version.id()));
  }

  public List<Member> now() {
    return List.copyOf(members);
  }

  /** Adds or removes one member; between 1 and {@code max} remain. */
  public List<Member> change(int max) {
    members = new ArrayList<>(members);
    boolean leaves = members.size() >= max || members.size() > 1 && random.nextBoolean();
    if (leaves && members.size() > 1) members.remove(random.nextInt(members.size()));
    else if (members.size() < max) members.add(newMember());
    return now();
  }

  private Member newMember() {
    int capacity = equal ? Member.ORDINARY_CAPACITY : 1 + random.nextInt(300);
    return new Member(new NodeId("n" + named++), capacity, "z" + random.nextInt(zones));
  }
}
