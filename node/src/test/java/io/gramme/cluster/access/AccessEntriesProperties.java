package io.gramme.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Network;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Nodes that change users on all sides of a partition, and exchange entries in any order. */
@CoreRule
class AccessEntriesProperties {

  private static final GrantScope CARTS = GrantScope.parse("siblings/carts").orElseThrow();
  private static final GrantScope ALL_CARTS = GrantScope.parse("siblings/carts*").orElseThrow();
  private static final Secret SECRET = Secret.of("first");
  private static final Secret OTHER_SECRET = Secret.of("second");

  private final Node ann = new Node(1);
  private final Node bob = new Node(2);
  private final Node cat = new Node(3);

  /** The entries of one node. */
  private static final class Node {
    private AccessEntries entries = AccessEntries.EMPTY;
    private long writerId;
    private long counter;

    Node(long writerId) {
      this.writerId = writerId;
    }

    /** Stores a change. Returns whether it fits the current users. */
    boolean apply(AccessChange change) {
      if (!(change.on(entries) instanceof AccessChange.Write write)) return false;
      Siblings changed =
          entries.changed(
              write.key(),
              write.payload(),
              new Dot(writerId, ++counter),
              ChangeId.NONE,
              new HybridTime(counter));
      entries = entries.merge(Map.of(write.key(), changed));
      return true;
    }

    void receive(AccessEntries others) {
      List<AccessEntry> sent = others.encoded();
      entries = entries.merge(AccessEntry.read(sent));
    }

    Set<Permission> permissions(GrantScope on) {
      Set<Permission> allowed = EnumSet.noneOf(Permission.class);
      entries
          .catalog()
          .user("shop")
          .ifPresent(user -> {
            for (Permission each : Permission.values())
              if (entries.catalog().allows(user, each, on)) allowed.add(each);
          });
      return allowed;
    }
  }

  private static AccessChange addShop(long id, Secret... secrets) {
    return new AccessChange.AddUser(
        new User("shop", id, List.of(), List.of(secrets), Password.NONE, Map.of()));
  }

  private static AccessChange grant(GrantScope on, Permission... permissions) {
    return new AccessChange.AddGrant("shop", Set.of(permissions), on);
  }

  private static AccessChange revoke(GrantScope on, Permission... permissions) {
    return new AccessChange.RemoveGrant("shop", Set.of(permissions), on);
  }

  /** All nodes have the user, who may get and put. */
  private void begin() {
    ann.apply(addShop(7, SECRET));
    ann.apply(grant(CARTS, Permission.GET, Permission.PUT));
    bob.receive(ann.entries);
    cat.receive(ann.entries);
  }

  @Property(tries = 500)
  void nodesAgreeAfterAnyChangesInAnyOrder(@ForAll long seed) {
    Random random = new Random(seed);
    List<Node> nodes = List.of(new Node(1), new Node(2), new Node(3));
    List<AccessEntries> onTheWay = new ArrayList<>();
    for (int step = 0; step < 40; step++) {
      Node node = nodes.get(random.nextInt(nodes.size()));
      if (random.nextBoolean()) {
        node.apply(any(random));
        onTheWay.add(node.entries);
      } else if (!onTheWay.isEmpty()) {
        node.receive(onTheWay.get(random.nextInt(onTheWay.size())));
      }
    }
    for (Node to : nodes) for (Node from : nodes) to.receive(from.entries);
    for (Node to : nodes) for (Node from : nodes) to.receive(from.entries);
    for (Node node : nodes) {
      assertThat(node.entries.digest()).isEqualTo(nodes.get(0).entries.digest());
      assertThat(node.entries.catalog()).isEqualTo(nodes.get(0).entries.catalog());
    }
  }

  private static AccessChange any(Random random) {
    Permission permission = Permission.values()[random.nextInt(3)];
    GrantScope on = random.nextBoolean() ? CARTS : ALL_CARTS;
    return switch (random.nextInt(8)) {
      case 0 -> addShop(random.nextLong() | 1, SECRET);
      case 1 -> new AccessChange.RemoveUser("shop");
      case 2 -> new AccessChange.AddSecret("shop", OTHER_SECRET);
      case 3 -> new AccessChange.RemoveSecret("shop");
      case 4, 5 -> grant(on, permission);
      case 6 -> revoke(on, permission);
      default ->
          new AccessChange.SetLevels(
              new SecurityLevels(ClientLevel.ACCEPT, AccessLevel.values()[random.nextInt(3)]));
    };
  }

  @Property(tries = 500)
  void allowsOnlyWhatBothSidesOfPartitionAllow(
      @ForAll Set<Permission> oneSide, @ForAll Set<Permission> otherSide) {
    Node one = new Node(1);
    Node other = new Node(2);
    one.apply(addShop(7, SECRET));
    one.apply(grant(GrantScope.ANY, Permission.GET, Permission.PUT));
    other.receive(one.entries);
    set(one, oneSide);
    set(other, otherSide);
    one.receive(other.entries);
    Set<Permission> both = EnumSet.noneOf(Permission.class);
    both.addAll(oneSide);
    both.retainAll(otherSide);
    assertThat(one.permissions(GrantScope.ANY)).isEqualTo(both);
  }

  private static void set(Node node, Set<Permission> wanted) {
    Set<Permission> superfluous = EnumSet.allOf(Permission.class);
    superfluous.removeAll(wanted);
    node.apply(new AccessChange.RemoveGrant("shop", superfluous, GrantScope.ANY));
    node.apply(new AccessChange.AddGrant("shop", wanted, GrantScope.ANY));
  }

  /** A member has the first version, and is absent during all other changes. */
  @Example
  void manyChangeIdsDisplaceOlderIdsButNoWriter() {
    AccessKey key = AccessKey.ofUser("shop");
    Siblings first =
        AccessEntries.EMPTY.changed(
            key, new Tombstone(), new Dot(1, 1), ChangeId.NONE, HybridTime.ZERO);
    AccessEntries entries = AccessEntries.EMPTY.merge(Map.of(key, first));
    for (int i = 1; i <= 100; i++) {
      Siblings next =
          entries.changed(
              key, new Tombstone(), new Dot(2, i), new ChangeId(1_000 + i), HybridTime.ZERO);
      entries = entries.merge(Map.of(key, next));
    }
    assertThat(entries.merge(Map.of(key, first)).at(key).versions()).hasSize(1);
    int oldest = 1_101 - AccessEntries.MAX_CHANGE_IDS;
    assertThat(entries.hasSeen(key, new ChangeId(oldest))).isTrue();
    assertThat(entries.hasSeen(key, new ChangeId(oldest - 1))).isFalse();
  }

  @Example
  void threeChangesThatArriveInDifferentOrdersLeaveTheSame() {
    begin();
    ann.apply(grant(CARTS, Permission.DELETE));
    bob.apply(revoke(CARTS, Permission.PUT));
    cat.apply(grant(CARTS, Permission.LIST_KEYS));
    AccessEntries fromAnn = ann.entries;
    AccessEntries fromBob = bob.entries;
    AccessEntries fromCat = cat.entries;
    ann.receive(fromBob);
    ann.receive(fromCat);
    bob.receive(fromCat);
    bob.receive(fromAnn);
    cat.receive(fromAnn);
    cat.receive(fromBob);
    for (Node node : List.of(ann, bob, cat)) {
      assertThat(node.permissions(CARTS)).containsExactly(Permission.GET);
      assertThat(node.entries.digest()).isEqualTo(ann.entries.digest());
    }
  }

  @Example
  void nextChangeReplacesConcurrentVersions() {
    begin();
    ann.apply(revoke(CARTS, Permission.PUT));
    bob.apply(grant(CARTS, Permission.DELETE));
    ann.receive(bob.entries);
    ann.apply(grant(CARTS, Permission.PUT));
    bob.receive(ann.entries);
    assertThat(bob.permissions(CARTS)).containsExactly(Permission.GET, Permission.PUT);
  }

  @Example
  void oldDataDoesNotBringBackRemovedUser() {
    begin();
    AccessEntries backup = bob.entries;
    ann.apply(new AccessChange.RemoveUser("shop"));
    ann.receive(backup);
    assertThat(ann.entries.catalog().users()).isEmpty();
    Node restored = new Node(9);
    restored.receive(backup);
    restored.receive(ann.entries);
    assertThat(restored.entries.catalog().users()).isEmpty();
  }

  /** A grant on one side must not outlive the removal of its user on the other. */
  @Example
  void newUserWithSameNameHasNoGrants() {
    begin();
    ann.apply(new AccessChange.RemoveUser("shop"));
    ann.apply(addShop(8, OTHER_SECRET));
    bob.apply(grant(ALL_CARTS, Permission.GET));
    ann.receive(bob.entries);
    User shop = ann.entries.catalog().user("shop").orElseThrow();
    assertThat(shop.accepts("second")).isTrue();
    assertThat(shop.accepts("first")).isFalse();
    assertThat(shop.grants()).isEmpty();
  }

  @Example
  void userRemovedOnOneSideStaysRemovedWhenOtherSideChangesIt() {
    begin();
    ann.apply(new AccessChange.RemoveUser("shop"));
    bob.apply(new AccessChange.AddSecret("shop", OTHER_SECRET));
    bob.receive(ann.entries);
    assertThat(bob.entries.catalog().users()).isEmpty();
    assertThat(bob.apply(addShop(8, OTHER_SECRET))).isTrue();
    ann.receive(bob.entries);
    assertThat(ann.entries.catalog().user("shop").orElseThrow().secrets())
        .containsExactly(OTHER_SECRET);
  }

  @Example
  void nameAddedOnBothSidesHasNoCredentialsUntilItIsAddedAgain() {
    ann.apply(addShop(7, SECRET));
    bob.apply(addShop(8, OTHER_SECRET));
    ann.receive(bob.entries);
    User shop = ann.entries.catalog().user("shop").orElseThrow();
    assertThat(shop.accepts("first") || shop.accepts("second")).isFalse();
    assertThat(ann.apply(grant(CARTS, Permission.GET))).isFalse();
    assertThat(ann.apply(new AccessChange.RemoveUser("shop"))).isTrue();
    assertThat(ann.apply(addShop(9, SECRET))).isTrue();
    assertThat(ann.entries.catalog().user("shop").orElseThrow().accepts("first")).isTrue();
  }

  @Example
  void stricterOfConcurrentLevelsApplies() {
    SecurityLevels watched = new SecurityLevels(ClientLevel.ACCEPT, AccessLevel.WATCH);
    SecurityLevels encrypted = new SecurityLevels(ClientLevel.REQUIRE, AccessLevel.OFF);
    ann.apply(new AccessChange.SetLevels(watched));
    bob.apply(new AccessChange.SetLevels(encrypted));
    ann.receive(bob.entries);
    assertThat(ann.entries.catalog().levels())
        .isEqualTo(new SecurityLevels(ClientLevel.REQUIRE, AccessLevel.WATCH));
    long version = ann.entries.catalog().levelsVersion();
    ann.apply(new AccessChange.SetLevels(SecurityLevels.NONE));
    assertThat(ann.entries.catalog().levels()).isEqualTo(SecurityLevels.NONE);
    assertThat(ann.entries.catalog().levelsVersion()).isGreaterThan(version);
  }

  @Example
  void userHasAtMostTwoSecrets() {
    begin();
    assertThat(ann.apply(new AccessChange.RemoveSecret("shop"))).isFalse();
    assertThat(ann.apply(new AccessChange.AddSecret("shop", OTHER_SECRET))).isTrue();
    assertThat(ann.apply(new AccessChange.AddSecret("shop", Secret.of("third")))).isFalse();
    assertThat(ann.apply(new AccessChange.RemoveSecret("shop"))).isTrue();
    User shop = ann.entries.catalog().user("shop").orElseThrow();
    assertThat(shop.secrets()).containsExactly(OTHER_SECRET);
  }

  @Property
  void equalAdditionsMergeAndInheritNoGrant(@ForAll boolean hasPassword) {
    AccessChange addition =
        new AccessChange.AddUser(
            hasPassword
                ? User.of("shop", List.of(), List.of(), Password.of("word", Blob.utf8("salt"), 1))
                : User.of("shop", List.of(), List.of(SECRET), Password.NONE));
    AccessEntries entries = AccessEntries.EMPTY;
    for (int life = 0; life < 3; life++) {
      entries = twice(entries, addition, 3 * life + 1);
      assertThat(entries.catalog().user("shop").orElseThrow().grants()).isEmpty();
      assertThat(addition.on(entries)).isInstanceOf(AccessChange.Write.class);
      entries = twice(entries, grant(CARTS, Permission.GET), 3 * life + 2);
      assertThat(entries.permissions("shop", CARTS)).containsExactly(Permission.GET);
      entries = twice(entries, new AccessChange.RemoveUser("shop"), 3 * life + 3);
    }
  }

  @Example
  void differentSecretsDoNotMerge() {
    User one = User.of("shop", List.of(), List.of(SECRET), Password.NONE);
    assertThat(one.both(User.of("shop", List.of(), List.of(OTHER_SECRET), Password.NONE)))
        .isEqualTo(User.conflicting("shop"));
  }

  /** The entries after two nodes have made a change at the same time. */
  private static AccessEntries twice(AccessEntries before, AccessChange change, long counter) {
    Payload payload = ((AccessChange.Write) change.on(before)).payload();
    AccessEntries after = before;
    for (int node = 1; node <= 2; node++)
      after =
          after.merge(
              Map.of(
                  change.key(),
                  before.changed(
                      change.key(),
                      payload,
                      new Dot(node, counter),
                      ChangeId.NONE,
                      HybridTime.ZERO)));
    return after;
  }

  /** Journals contain these bytes. */
  @Example
  void storedBytesAreStable() {
    ann.apply(
        new AccessChange.AddUser(
            new User(
                "shop",
                7,
                List.of(Network.parse("10.1.0.0/16").orElseThrow()),
                List.of(new Secret(Blob.wrap(new byte[] {1, 2}))),
                new Password(3, Blob.wrap(new byte[] {4}), Blob.wrap(new byte[] {5})),
                Map.of())));
    ann.apply(grant(CARTS, Permission.LIST_KEYS, Permission.SEARCH_QUERY));
    List<AccessEntry> stored = ann.entries.encoded();
    assertThat(stored.get(0).scope()).isEqualTo("siblings/carts");
    assertThat(text(stored.get(0).versions()))
        .endsWith(
            "<03><04>user<10>0000000000000007<0a>permission<09>list_keys"
                + "<0a>permission<0c>search.query<00>");
    assertThat(text(stored.get(1).versions()))
        .endsWith(
            "<04><02>id<10>0000000000000007<04>from<0b>10.1.0.0/16<06>secret<04>0102"
                + "<08>password<07>3:04:05<00>");
  }

  /** Shows bytes that are not printable as hexadecimal digits. */
  private static String text(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (byte b : bytes) text.append(b > ' ' && b < 0x7f ? "" + (char) b : "<%02x>".formatted(b));
    return text.toString();
  }

  @Example
  void limitAppliesToUsersThatAreNotRemoved() {
    Map<AccessKey, Siblings> all = new HashMap<>();
    for (int i = 0; i <= AccessEntries.MAX_ENTRIES; i++) {
      User user = new User("u" + i, 1, List.of(), List.of(), Password.NONE, Map.of());
      AccessKey key = AccessKey.ofUser(user.name());
      all.put(key, only(key, EntryValue.of(user), i + 1));
    }
    AccessEntries full = AccessEntries.EMPTY.merge(all);
    assertThat(full.isFull()).isTrue();
    AccessKey first = AccessKey.ofUser("u0");
    Siblings removed =
        full.changed(first, new Tombstone(), new Dot(2, 1), ChangeId.NONE, HybridTime.ZERO);
    assertThat(full.merge(Map.of(first, removed)).isFull()).isFalse();
  }

  /** Otherwise their limit would be reached for ever. */
  @Example
  void limitIgnoresGrantsOfRemovedUsers() {
    Map<AccessKey, Siblings> all = new HashMap<>();
    Grant grant = new Grant(1, Set.of(Permission.GET));
    for (int i = 0; i <= AccessEntries.MAX_ENTRIES; i++) {
      AccessKey key = AccessKey.ofGrant("removed" + i, GrantScope.ANY);
      all.put(key, only(key, EntryValue.of(grant), i + 1));
    }
    assertThat(AccessEntries.EMPTY.merge(all).isFull()).isFalse();
  }

  @Example
  void acceptsNamesOfRemovedUsersWhenTheirLimitIsReached() {
    Map<AccessKey, Siblings> all = new HashMap<>();
    for (int i = 0; i < 30_000; i++) {
      AccessKey user = AccessKey.ofUser("removed" + i);
      AccessKey grant = AccessKey.ofGrant("removed" + i, GrantScope.ANY);
      all.put(user, only(user, new Tombstone(), 2 * i + 1));
      all.put(grant, only(grant, EntryValue.of(new Grant(1, Set.of(Permission.GET))), 2 * i + 2));
    }
    AccessEntries full = AccessEntries.EMPTY.merge(all);
    assertThat(full.isFull()).isFalse();
    assertThat(decision(full, "new"))
        .isInstanceOfSatisfying(
            AccessChange.Refused.class,
            refused ->
                assertThat(refused.reason()).contains("a removal frees its room after a day"));
    assertThat(decision(full, "removed0")).isInstanceOf(AccessChange.Write.class);
  }

  private static AccessChange.Decision decision(AccessEntries entries, String name) {
    User user = new User(name, 1, List.of(), List.of(SECRET), Password.NONE, Map.of());
    return new AccessChange.AddUser(user).on(entries);
  }

  private static Siblings only(AccessKey key, Payload payload, long counter) {
    return AccessEntries.EMPTY.changed(
        key, payload, new Dot(1, counter), ChangeId.NONE, HybridTime.ZERO);
  }
}
