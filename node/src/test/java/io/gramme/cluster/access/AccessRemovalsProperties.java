package io.gramme.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gramme.cluster.catalog.Histories;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Payload;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** What is removed takes no room for good, never returns, and slows no change. */
class AccessRemovalsProperties implements Histories.Operations<AccessEntries> {

  private long millis;

  @Property(tries = 200)
  void horizonsChangeNoUser(@ForAll long seed) {
    List<Histories.Pair<AccessEntries>> nodes =
        new Histories<>(AccessEntries.EMPTY).run(seed, this);
    for (Histories.Pair<AccessEntries> node : nodes) {
      assertThat(node.real().digest()).isEqualTo(nodes.get(0).real().digest());
      assertThat(AccessEntries.EMPTY.with(node.real().encoded())).isEqualTo(node.real());
      assertThat(node.real().userNames()).isEqualTo(node.twin().userNames());
      for (User expected : node.twin().users().values()) {
        User user = node.real().user(expected.name()).orElseThrow();
        assertThat(user.secrets()).isEqualTo(expected.secrets());
        assertThat(user.grants()).isEqualTo(expected.grants());
      }
    }
  }

  @Override
  public UnaryOperator<AccessEntries> anyChange(Random random, HybridTime now) {
    String name = "user" + random.nextInt(2);
    Set<Permission> permissions = Set.of(Permission.values()[random.nextInt(2)]);
    GrantScope on = scope(random.nextInt(2));
    AccessChange change =
        switch (random.nextInt(7)) {
          case 0, 1 -> add(name, "secret" + now);
          case 2 -> new AccessChange.RemoveUser(name);
          case 3 -> new AccessChange.AddSecret(name, Secret.of("second"));
          case 4 -> new AccessChange.RemoveGrant(name, permissions, on);
          default -> new AccessChange.AddGrant(name, permissions, on);
        };
    // A removal of what is removed finds a tombstone only without a horizon.
    return it -> isRepeatedRemoval(change, it) ? it : applied(it, change, now);
  }

  private static boolean isRepeatedRemoval(AccessChange change, AccessEntries entries) {
    if (change instanceof AccessChange.RemoveGrant grant)
      return entries.permissions(grant.name(), grant.on()).isEmpty();
    return change instanceof AccessChange.RemoveUser user && entries.user(user.name()).isEmpty();
  }

  @Override
  public AccessEntries withHorizon(AccessEntries entries, HybridTime settled, HybridTime now) {
    return entries
        .horizonAt(settled, 1)
        .map(it -> written(entries, AccessKey.HORIZON, it, now))
        .orElse(entries);
  }

  @Example
  void userWithFormerLoginGetsNoGrantFromBackup() {
    AccessEntries backup = applied(AccessEntries.EMPTY, add("shop", "same"), grant("shop", 0));
    AccessEntries ring = applied(backup, new AccessChange.RemoveUser("shop"));
    ring = withHorizon(ring, next(), next());
    assertThat(ring.encoded()).extracting(AccessEntry::user).containsExactly("");
    assertThat(ring.with(backup.encoded()).users()).isEmpty();
    assertThat(backup.with(ring.encoded()).users()).isEmpty();

    ring =
        applied(ring, add("shop", "same"), add("other", "x"), new AccessChange.RemoveUser("other"));
    ring = withHorizon(ring, next(), next());
    assertThat(ring.with(backup.encoded()).user("shop").orElseThrow().grants()).isEmpty();
  }

  /** The second node has the new user from its single message, and lacks the first horizon. */
  @Example
  void concurrentHorizonDoesNotRemoveUserThatWasAddedAgain() {
    AccessEntries both = AccessEntries.EMPTY;
    for (String name : List.of("shop", "other"))
      both = applied(both, add(name, "first"), new AccessChange.RemoveUser(name));
    HybridTime settled = next();
    AccessEntries ann = applied(withHorizon(both, settled, next()), add("shop", "second"));
    AccessKey key = AccessKey.ofUser("shop");
    AccessEntries bob = withHorizon(both.merge(Map.of(key, ann.at(key))), settled, next());
    assertThat(ann.with(bob.encoded()).userNames()).containsExactly("shop");
    assertThat(bob.with(ann.encoded()).userNames()).containsExactly("shop");
  }

  @Example
  void changeAllocatesLittleMoreBesideManyUsersAndGrants() {
    assertThat(bytesOfChangesBeside(3_000)).isLessThan(2 * bytesOfChangesBeside(100));
  }

  private long bytesOfChangesBeside(int users) {
    AccessEntries entries = AccessEntries.EMPTY;
    for (int i = 0; i < users; i++)
      entries = applied(entries, add("user" + i, "secret"), grant("user0", i));
    long start = allocated();
    for (int i = 0; i < 50; i++) {
      entries =
          applied(
              entries,
              new AccessChange.RemoveGrant("user0", Set.of(Permission.GET), scope(0)),
              grant("user0", 0),
              new AccessChange.AddSecret("user0", Secret.of("secret" + i)),
              new AccessChange.RemoveSecret("user0"),
              add("new" + i, "secret"));
      assertThat(entries.isFull()).isFalse();
      assertThat(entries.catalog().user("user0").orElseThrow().grants().size()).isEqualTo(users);
    }
    return allocated() - start;
  }

  private HybridTime next() {
    return HybridTime.ofMillis(++millis);
  }

  private AccessEntries applied(AccessEntries before, AccessChange... changes) {
    AccessEntries entries = before;
    for (AccessChange change : changes) entries = applied(entries, change, next());
    return entries;
  }

  private static AccessEntries applied(AccessEntries entries, AccessChange change, HybridTime now) {
    return change.on(entries) instanceof AccessChange.Write write
        ? written(entries, write.key(), write.payload(), now)
        : entries;
  }

  private static AccessEntries written(
      AccessEntries entries, AccessKey key, Payload payload, HybridTime now) {
    Dot dot = new Dot(now.millis(), 1);
    return entries.merge(Map.of(key, entries.changed(key, payload, dot, ChangeId.NONE, now)));
  }

  private static AccessChange add(String name, String secret) {
    return new AccessChange.AddUser(
        User.of(name, List.of(), List.of(Secret.of(secret)), Password.NONE));
  }

  private static AccessChange grant(String name, int bucket) {
    return new AccessChange.AddGrant(name, Set.of(Permission.GET), scope(bucket));
  }

  private static GrantScope scope(int bucket) {
    return GrantScope.parse("default/b" + bucket).orElseThrow();
  }

  private static long allocated() {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
  }
}
