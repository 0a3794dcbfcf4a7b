package io.gramme.core.ring;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What distinguishes a ring from all others, also from one with equal names and addresses. Its
 * random part comes from the ids of data directories, so nodes that act at once compute the same.
 *
 * @param root fixed at the creation. Up to version 0.4.0 it has no random part
 * @param founders for such a root: hashes of the members' directories after their upgrade, with
 *     commas between them. Empty until then, and for a random root
 */
public record RingIdentity(RingId root, String founders) {

  /** Each probe and each gossip message contains the founders. */
  private static final int MAX_FOUNDERS = 8;

  private static final int FOUNDER_DIGITS = 16;
  private static final Pattern FOUNDERS = Pattern.compile("|[0-9a-f]{16}(,[0-9a-f]{16}){0,7}");

  /** The root itself shows that it is random, because earlier versions store nothing else. */
  private static final String END_OF_RANDOM_ROOT = "00000001";

  /** The value of a node without a ring. */
  public static final RingIdentity NONE = of(RingId.NONE);

  /** Rejects malformed founders. */
  public RingIdentity {
    if (!FOUNDERS.matcher(founders).matches())
      throw new IllegalArgumentException("the founders of a ring are malformed");
  }

  /** The identity without founders. */
  public static RingIdentity of(RingId root) {
    return new RingIdentity(root, "");
  }

  /**
   * The identity of a new ring.
   *
   * @param starts for each member, a text with the id of its directory; in any order
   */
  public static RingIdentity ofNew(RingVersion first, Collection<String> starts) {
    String random = hash(first.id().hex() + starts.stream().sorted().toList()).hex();
    return of(new RingId(random.substring(END_OF_RANDOM_ROOT.length()) + END_OF_RANDOM_ROOT));
  }

  /** Replaces the founders. It keeps the lowest hashes, so similar sets still overlap. */
  public RingIdentity foundedBy(Collection<String> directoryIds) {
    return new RingIdentity(
        root,
        directoryIds.stream()
            .map(id -> hash(id).hex().substring(0, FOUNDER_DIGITS))
            .sorted()
            .limit(MAX_FOUNDERS)
            .collect(Collectors.joining(",")));
  }

  /** The value that all nodes of a ring select, in any order. It ignores another ring. */
  public RingIdentity merge(RingIdentity other) {
    if (isNone()) return other;
    if (other.founders.isEmpty() || excludes(other)) return this;
    return founders.isEmpty() || other.founders.compareTo(founders) < 0 ? other : this;
  }

  /**
   * Whether both name a ring, and these differ. Concurrent proposals share a founder, and older
   * disks have none, so neither splits a ring.
   */
  public boolean excludes(RingIdentity other) {
    if (isNone() || other.isNone() || equals(other)) return false;
    if (!root.equals(other.root)) return true;
    return !founders.isEmpty()
        && !other.founders.isEmpty()
        && Stream.of(founders.split(",", -1)).noneMatch(other.founders::contains);
  }

  /** Whether there is no ring. */
  public boolean isNone() {
    return root.equals(RingId.NONE);
  }

  /** The id that no other ring has; empty without a random part. Callers store the result. */
  public Optional<RingId> id() {
    if (!founders.isEmpty()) return Optional.of(hash(root.hex() + founders));
    return Optional.of(root).filter(it -> it.hex().endsWith(END_OF_RANDOM_ROOT));
  }

  private static RingId hash(String text) {
    return RingId.ofContent(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return id().orElse(root).toString();
  }
}
