package io.gramme.core.ring;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What distinguishes a ring from all others, also from one with equal names and addresses. Its
 * random part comes from the ids of data directories, so nodes that act at once compute the same.
 *
 * <p>A restore of the whole ring begins a new history. Its nodes are restored apart, so they can
 * only share the root, which is a hash of the earlier one. Each adds a random founder, and the
 * identity is <em>open</em>: it accepts the founder of another open one, and the lower one wins.
 * When all members have one founder, the identity is closed, and excludes each further restore.
 *
 * @param root fixed at the creation or restore. Up to version 0.4.0 it has no random part
 * @param founders with commas between them. For a root of 0.4.0, hashes of the members' directories
 *     after their upgrade, and empty until then. Empty for a random root
 */
public record RingIdentity(RingId root, String founders) {

  /** Each probe and each gossip message contains the founders. */
  private static final int MAX_FOUNDERS = 8;

  private static final int FOUNDER_DIGITS = 16;
  private static final Pattern FOUNDERS = Pattern.compile("|[0-9a-f]{16}(,[0-9a-f]{16}){0,7}");

  /** The root itself shows that it is random, because earlier versions store nothing else. */
  private static final String END_OF_RANDOM_ROOT = "00000001";

  private static final String END_OF_RESTORED_ROOT = "00000002";

  /** The last founder of every open identity, also in journals and in version 0.6.0. */
  private static final String OPEN = ",ffffffffffffffff";

  /** Histories that more restores separate count as unrelated. */
  private static final int MAX_RESTORES = 100;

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

  /**
   * The open identity of a directory in a restore of the whole ring. The earliest restore has the
   * lowest founder, so a member that is restored later does not change the id of a running ring.
   *
   * @param random any bits
   */
  public RingIdentity restored(Instant now, int random) {
    return new RingIdentity(
        restored(root), "%08x%08x".formatted((int) now.getEpochSecond(), random) + OPEN);
  }

  private static RingId restored(RingId earlier) {
    String digits = hash(earlier.hex()).hex();
    return new RingId(digits.substring(END_OF_RESTORED_ROOT.length()) + END_OF_RESTORED_ROOT);
  }

  /** The identity that accepts no further restored directory. */
  public RingIdentity closed() {
    return new RingIdentity(root, founders.replace(OPEN, ""));
  }

  /** Whether the ring was restored, and its members have not all met since. */
  public boolean isOpen() {
    return founders.endsWith(OPEN);
  }

  /** Whether both are one ring without a restore between them, or neither is a ring. */
  public boolean isSameHistory(RingIdentity other) {
    return root.equals(other.root) && !closed().excludes(other.closed());
  }

  /** Whether the ring comes from a restore of all its members. */
  public boolean isRestored() {
    return root.hex().endsWith(END_OF_RESTORED_ROOT);
  }

  /** Whether this ring is restored, and both go back to one ring. */
  public boolean isRestoredRelativeOf(RingIdentity other) {
    return isRestored() && (leadsTo(other.root, root) || leadsTo(root, other.root));
  }

  private static boolean leadsTo(RingId earlier, RingId later) {
    return Stream.iterate(earlier, RingIdentity::restored)
        .limit(MAX_RESTORES)
        .anyMatch(later::equals);
  }

  /**
   * The remedy for operators after the name of another ring; empty unless a restore is the cause.
   */
  public String remedyBeside(RingIdentity other) {
    return isRestoredRelativeOf(other) || other.isRestoredRelativeOf(this)
        ? ". A restore has separated the two rings. To let a node join the other one, stop it, move"
            + " its data directory away, and start it with gramme.seeds"
        : "";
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

  /**
   * The id that no other ring has; empty without a random part. It stays when the identity is
   * closed. Callers store the result.
   */
  public Optional<RingId> id() {
    if (!founders.isEmpty()) return Optional.of(closed().digest());
    return Optional.of(root).filter(it -> it.hex().endsWith(END_OF_RANDOM_ROOT));
  }

  /** A summary that all versions with founders compute alike. */
  public RingId digest() {
    return founders.isEmpty() ? root : hash(root.hex() + founders);
  }

  private static RingId hash(String text) {
    return RingId.ofContent(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return id().orElse(root).toString();
  }
}
