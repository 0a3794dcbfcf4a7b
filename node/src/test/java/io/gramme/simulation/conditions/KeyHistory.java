package io.gramme.simulation.conditions;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The writes and the versions of one key, and the checks that both kinds of bucket share. {@link
 * RankOrder} and {@link SiblingOrder} have the others.
 */
final class KeyHistory {

  /**
   * A response of success.
   *
   * @param hasMajority whether a majority of the primaries has stored the version
   */
  record Success(Write write, Dot dot, long endMillis, boolean hasMajority) {}

  final Key key;
  final Reconciliation rule;
  final List<Write> writes = new ArrayList<>();

  /** The records that a replica has reaped. */
  final Set<Dot> reaped = new LinkedHashSet<>();

  boolean hasLostDisk;
  boolean hasChangedReplicas;

  private final List<Success> successes = new ArrayList<>();
  private final Map<Dot, Version> versions = new LinkedHashMap<>();
  private final Map<Dot, Write> authors = new HashMap<>();

  /** Since when each version is a tombstone, or a value that some node has taken for expired. */
  private final Map<Dot, Long> absentSinceMillis = new HashMap<>();

  /** Row "any write": what follows the loss of a majority need not meet an earlier success. */
  private final Set<Dot> afterLostMajority = new HashSet<>();

  private final World world;

  KeyHistory(World world, Key key, Reconciliation rule) {
    this.world = world;
    this.key = key;
    this.rule = rule;
  }

  /** Records versions that a node has. Returns their dots. */
  List<Dot> see(Siblings siblings) {
    for (Version version : siblings.versions()) {
      if (version.isTombstone()) absentSinceMillis.putIfAbsent(version.dot(), world.now());
      versions.putIfAbsent(version.dot(), version);
      if (!authors.containsKey(version.dot()))
        findAuthor(version).ifPresent(it -> attribute(version.dot(), it));
    }
    return siblings.versions().stream().map(Version::dot).toList();
  }

  /** A node acts on the key at its own time. Row "a value before its TTL ends". */
  void expire(long wallMillis) {
    for (Version version : versions.values())
      if (version.hasExpired(wallMillis)) absentSinceMillis.putIfAbsent(version.dot(), world.now());
  }

  /** Records the form in which the replicas receive a proposal. */
  void arrives(Version proposal) {
    versions.put(proposal.dot(), proposal);
  }

  /** A tombstone that is proposed again is a new object, but names the earlier proposal. */
  private Optional<Write> findAuthor(Version version) {
    String text = version.payload() instanceof Value value ? value.data().text() : "";
    Stream<Write> byPayload =
        writes.stream().filter(it -> it.payload == version.payload() || it.name.equals(text));
    Stream<Write> byAttempt =
        version.lineage().attempts().stream()
            .flatMap(counter -> authorOf(new Dot(version.dot().writerId(), counter)).stream());
    return Stream.concat(byPayload, byAttempt).findFirst();
  }

  private void attribute(Dot dot, Write author) {
    if (authors.putIfAbsent(dot, author) == null && world.members.haveLostMajority())
      afterLostMajority.add(dot);
    author.dots.add(dot);
  }

  void succeed(Success success) {
    successes.add(success);
    attribute(success.dot(), success.write());
  }

  Version version(Dot dot) {
    return versions.get(dot);
  }

  Collection<Version> versions() {
    return versions.values();
  }

  Optional<Write> authorOf(Dot dot) {
    return Optional.ofNullable(authors.get(dot));
  }

  boolean mayBeAbsent(Dot dot, long atMillis) {
    return absentSinceMillis.containsKey(dot) && absentSinceMillis.get(dot) <= atMillis;
  }

  /** Row "any write": a lost disk may take a plain write that no majority of three has. */
  List<Success> promised() {
    return successes.stream().filter(it -> !hasLostDisk || meetsRounds(it)).toList();
  }

  /** Whether each later round finds a write. Limit "Changes of n_val" concerns plain ones. */
  boolean meetsRounds(Success it) {
    return it.write().isConditional() || it.hasMajority() && !hasChangedReplicas;
  }

  /** The versions that a write may have found and accepted. */
  Stream<Dot> checkedBy(Write write) {
    Stream<Dot> read = write.read.versions().stream().map(Version::dot);
    return switch (write.kind) {
      case PLAIN, SAME_TAG, SAME_CONTEXT -> read;
      case NO_VALUE, COVERED ->
          Stream.concat(
              read, write.reported.stream().filter(it -> mayBeAbsent(it, write.endMillis)));
      case ANY_VALUE -> write.reported.stream();
    };
  }

  /**
   * Checks the history.
   *
   * @param end the merged records of the healed ring; empty if they are not known
   */
  void check(Optional<Siblings> end) {
    for (Write write : writes)
      if (write.isRefused && !write.dots.isEmpty())
        throw broken(write + " is refused, and a read can return it");
    List<Success> named = successes.stream().filter(it -> it.write().namesVersions()).toList();
    for (Success one : named)
      for (Success other : named)
        if (one.write().isRivalOf(other.write()))
          throw broken(one.write() + " and " + other.write() + " succeed with one precondition");
    named.forEach(this::checkDefeatsRivals);
    if (rule == Reconciliation.LAST_WRITE_WINS) new RankOrder(this, end).check();
    else new SiblingOrder(this, end).check();
  }

  /** Repair can bring the proposal of a rival to any replica. */
  private void checkDefeatsRivals(Success winner) {
    Siblings own = Siblings.of(version(winner.dot()));
    for (Write rival : writes) {
      if (!rival.isRivalOf(winner.write())) continue;
      for (Dot dot : rival.dots) {
        if (afterLostMajority.contains(dot)) continue;
        if (!rule.merge(own, Siblings.of(version(dot))).hasSameVersionsAs(own)
            || outranks(dot, own))
          throw broken("the failed rival " + rival + " stays after " + winner.write());
      }
    }
  }

  /** The order of the merges would decide about a plain write with a rank between the two. */
  private boolean outranks(Dot rival, Siblings winner) {
    return rule == Reconciliation.LAST_WRITE_WINS
        && version(rival).rank().compareTo(winner.rank()) > 0;
  }

  String text(Dot dot) {
    return authorOf(dot).map(Write::toString).orElse("a plain delete");
  }

  ViolationException broken(String what) {
    return new ViolationException(key, "condition at " + key.name().text() + ": " + what);
  }
}
