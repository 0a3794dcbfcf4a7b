package io.gramme.multijvm;

import static io.gramme.multijvm.RollingUpgrade.install;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades all nodes but one of a ring of the latest release under load. Then each node goes back:
 * one under load, one with hints on its disk, and one while the ring enforces grants. Each version
 * reads the data, journals, messages and HTTP responses of the other. After the upgrade of all
 * nodes, none can go back.
 */
@Tag("upgrade")
@Tag("long-form")
class UpgradeTest {

  private static final String ABSENT = "/buckets/pages/keys/absent";
  private static final IssuedCertificates CERTIFICATES = certificates();

  @RegisterExtension
  static final Jvms JVMS =
      RollingUpgrade.ring(
              "upgrade",
              Jvms.QUICK_REPAIR,
              // Plain requests of the test count as those of a proxy that encrypts.
              "gramme.http.plain-from = [\"127.0.0.0/8\"]",
              "gramme.tls.dir = \"" + CERTIFICATES.folder() + "/nodes/\"${gramme.node.id}")
          .withRedisPort()
          .running(ReleasedVersion::classes);

  private final NodeClasses released = ReleasedVersion.classes();
  private final NodeClasses thisVersion = NodeClasses.ofThisBuild();
  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);
  private final RollingUpgrade upgrade = new RollingUpgrade(JVMS);
  private final List<SampleUpdates> updates = new ArrayList<>();
  private final List<RingUser> readers = new ArrayList<>();
  private final List<RingUser> removedUsers = new ArrayList<>();
  private final DeclaredKeys declared = new DeclaredKeys();
  private RingUser operator;
  private IndexedKeys indexed;

  @TempDir private Path folder;

  private static IssuedCertificates certificates() {
    IssuedCertificates issued =
        IssuedCertificates.create(Path.of("target", "nodes", "upgrade-ca").toAbsolutePath());
    issued.issue("n1", "n2", "n3");
    return issued;
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void losesNothingWhileNodesAreUpgradedAndGoBack() throws IOException {
    fillRelease();
    try (Registers registers = Registers.begin("upgrade", JVMS.all());
        ClientProgram program = ClientProgram.begin("upgraded-program", JVMS.all());
        var conditions = new ConditionalLoad("conditions", third.client())) {
      upgrade.replace(first, thisVersion, registers, program);
      conditions.moveTo(first.client());
      checkWithFirstUpgraded();
      upgrade.replace(second, thisVersion, registers, program);
      checkWithTwoUpgraded();
      upgrade.replace(second, released, registers, program);
      conditions.awaitMore();
      checkWithSecondBack();
      program.closeAndCheck(JVMS.all());
      registers.closeAndCheck(JVMS);
    }
    goBackWithHints();
    goBackWhileGrantsAreEnforced();
    goBackWithFeed();
    upgradeAll();
    for (NodeProcess node : JVMS.all()) node.assertReadsAllMessages();
    assertNoWayBack();
  }

  private void fillRelease() {
    operator = RingUser.unknown(CERTIFICATES.trusted()).add(first, "ops", RingUser.OPERATOR);
    allowReadsOfReplicas();
    // The release has this value by default, and must store it as a choice all the same.
    new Operator(first).run("props", "unsynced", "gramme_durability=os");
    new Operator(first).run("props", "single", "n_val=1");
    upgrade.fillJournals();
    write("released", third);
    indexed = IndexedKeys.write("indexed", third.client());
    updates.add(SampleUpdates.create("forwarded", 1, JVMS.all()));
  }

  /** At the level "require", only members may read single replicas. */
  private void allowReadsOfReplicas() {
    operator.change(first, "{\"nodes\":\"speak\"}");
  }

  private void checkWithFirstUpgraded() throws IOException {
    // This version raises the level, until an operator chooses one there.
    allowReadsOfReplicas();
    write("today", first);
    updateEverywhere();
    upgrade.assertReadEverywhere();
    indexed.assertFoundBy(first.client(), "1");
    indexed.assertFoundBy(first.client(), "all");
    indexed.assertFoundBy(second.client(), "all");
    indexed.assertFoundInTurns(JVMS.clients(), "all");
    FollowedKey.assertWatched(first.client(), second.client());
    RenewedKey.write(first.client());
    RenewedKey.assertRenewedBy(second.client());
    RenewedKey.assertRenewalReadBy(first.client());
    RedisKeys.createType(first.client());
    RedisKeys.assertCountedBeside(new RedisTools(JVMS.redisPort(1)), second.client(), 10);
    BulkKeys.awaitRangesAt(first);
    new BulkKeys(folder).assertCopiedAt(first);
    new BulkKeys(folder).assertCopiedAt(second);
    RedisKeys.assertCountedByAll(JVMS.all());
    declared.change(second.client());
    assertThat(DeclaredKeys.declare(first.client()).status()).isEqualTo(204);
    declared.assertFoundBy(second.client(), 3);
  }

  private void checkWithTwoUpgraded() {
    assertThat(first.client().properties("unsynced").get("gramme_durability")).isEqualTo("os");
    assertThat(first.client().properties("changed").get("gramme_durability")).isEqualTo("sync");
    upgrade.fillJournals();
    write("only-today", second);
    updateEverywhere();
    indexed.change(second.client());
    indexed.assertFoundBy(third.client(), "all");
    // A program declares its indexes at each start.
    assertThat(DeclaredKeys.declare(first.client()).status()).isEqualTo(204);
    declared.assertFoundBy(first.client(), 3);
    RenewedKey.assertRenewedBy(first.client());
    RedisKeys.assertCountedByAll(JVMS.all());
    BulkKeys.awaitRangesAt(first);
    assertThat(JVMS.all())
        .extracting(node -> node.self().get("ring_id"))
        .doesNotContainNull()
        .containsOnly(first.self().get("ring_id"));
  }

  private void checkWithSecondBack() {
    write("released-again", second);
    updateEverywhere();
    indexed.change(second.client());
    indexed.assertFoundBy(first.client(), "quorum");
    declared.change(second.client());
    declared.assertFoundBy(first.client(), 2);
    declared.assertFoundBy(second.client(), 3);
    indexed.assertFoundBy(first.client(), "all");
    indexed.assertFoundBy(second.client(), "all");
    RenewedKey.assertRenewalReadBy(second.client());
    RedisKeys.assertCountedBeside(new RedisTools(JVMS.redisPort(2)), first.client(), 20);
    RedisKeys.assertCountedByAll(JVMS.all());
  }

  /** Creates objects, data types and users through one node. */
  private void write(String name, NodeProcess writer) {
    upgrade.write(name, writer);
    List<NodeProcess> nodes = new ArrayList<>(JVMS.all());
    Collections.swap(nodes, 0, nodes.indexOf(writer));
    updates.add(SampleUpdates.create(name, 3, nodes));
    readers.add(operator.add(writer, name + "-reader", "\"get\""));
    removedUsers.add(operator.add(writer, name + "-visitor", "\"get\""));
    operator.remove(writer, name + "-visitor");
  }

  private void updateEverywhere() {
    for (SampleUpdates each : updates) {
      each.updateAt(JVMS.all());
      JVMS.clients().forEach(each::assertReadBy);
    }
  }

  /** The released version delivers the hints that this version has stored. */
  private void goBackWithHints() {
    SampleUpdates missed = updates.get(updates.size() - 1);
    first.awaitNoHints();
    assertThat(third.stop()).as("exit code of %s", third).isZero();
    JVMS.awaitSettled();
    missed.updateAt(List.of(first));
    Waiting.that(first + " has a hint for each key")
        .until(() -> first.metric("gramme_hints") >= SampleUpdates.VALUES);

    install(first, released);
    first.start();
    JVMS.awaitSettled();
    Waiting.that(first + " has found its hints")
        .until(() -> first.metric("gramme_hints") >= SampleUpdates.VALUES);
    JVMS.startAll();
    first.awaitNoHints();
    assertThat(first.metric("gramme_hints_delivered")).isGreaterThanOrEqualTo(SampleUpdates.VALUES);
    JVMS.all().forEach(NodeProcess::awaitVerified);
    JVMS.clients().forEach(missed::assertReadBy);
    upgrade.assertReadEverywhere();
  }

  /**
   * The last node goes back, misses nothing of the levels and users, and is upgraded again. Its
   * queries find what the release has written.
   */
  private void goBackWhileGrantsAreEnforced() {
    install(third, thisVersion);
    JVMS.startAll();
    RingUser developer = operator.add(third, "developer", "\"get\",\"put\",\"delete\",\"index\"");
    operator.change(third, "{\"nodes\":\"require\"}");
    operator.change(third, "{\"clients\":\"require\"}");
    operator.change(third, "{\"access\":\"watch\"}");
    operator.change(third, "{\"access\":\"enforce\",\"force\":true}");
    JVMS.all().forEach(this::assertEnforces);

    restart(third, released);
    RingUser leaving = readers.remove(0);
    operator.remove(third, leaving.name());
    removedUsers.add(leaving);
    indexed.change(developer.at(third));
    declared.change(developer.at(third));
    restart(third, thisVersion);
    indexed.assertFoundBy(developer.at(third), "1");
    declared.assertFoundBy(developer.at(third), 1);
  }

  /** The release continues a feed that this version has begun. */
  private void goBackWithFeed() {
    RingUser consumer =
        operator.add(third, "consumer", "\"get\",\"put\",\"list_keys\",\"set_bucket\"");
    restart(first, thisVersion);
    FollowedKey.assertFollowed(consumer.at(third), consumer.at(first));

    install(first, released);
    first.start();
    first.awaitServing();
    FollowedKey.assertContinued(consumer.at(first), consumer.at(third), "written by the release");
    FollowedKey.assertContinued(consumer.at(third), consumer.at(first), "read by the release");
  }

  /** Conditions succeed while the nodes switch to format 6, also with one replica. */
  private void upgradeAll() {
    RingUser shop = operator.add(third, "shop", "\"get\",\"put\"");
    try (var conditions = new ConditionalLoad("switching", shop.at(third))) {
      restart(first, thisVersion);
      conditions.awaitMore();
      assertThat(List.of(first, third)).extracting(this::diskFormat).containsOnly(5);
      install(second, thisVersion);
      second.start();
      second.awaitServing();
      JVMS.all().forEach(this::awaitAllMembers);
      try (var single = new ConditionalLoad("single", shop.at(first))) {
        for (NodeProcess node : JVMS.all())
          Waiting.that(node + " has format 6").until(() -> diskFormat(node).equals(6));
        single.awaitMore();
        conditions.awaitMore();
      }
    }
    for (SampleUpdates each : updates) each.assertReadBy(readers.get(0).at(second));
  }

  private Object diskFormat(NodeProcess node) {
    return ((Map<?, ?>) operator.at(node).object("/internal/self").get("formats")).get("disk");
  }

  private void assertNoWayBack() {
    install(third, released);
    third.start();
    assertThat(third.jvm().exitCode()).isNotZero();
    assertThat(third.jvm().lastLines())
        .contains("has the disk format 6", "Use the version that wrote it");
    third.install(thisVersion);
    third.start();
    third.awaitServing();
    for (SampleUpdates each : updates) each.assertReadBy(readers.get(0).at(third));
  }

  private void restart(NodeProcess node, NodeClasses version) {
    install(node, version);
    node.start();
    node.awaitServing();
    assertEnforces(node);
    awaitAllMembers(node);
    for (SampleUpdates each : updates) each.assertReadBy(readers.get(0).at(node));
  }

  private void awaitAllMembers(NodeProcess node) {
    StoreClient client = operator.at(node);
    Waiting.that(node + " reaches all members")
        .untilAsserted(() ->
            assertThat(client.list("/admin/members"))
                .allMatch(member -> Boolean.TRUE.equals(member.get("reachable"))));
  }

  private void assertEnforces(NodeProcess node) {
    assertThat(node.client().send(node.client().request(ABSENT).GET()).status()).isEqualTo(401);
    for (RingUser user : removedUsers)
      assertThat(user.get(node, ABSENT).status()).as("%s at %s", user.name(), node).isEqualTo(401);
    for (RingUser user : readers) {
      assertThat(StoreClient.retrying(() -> user.get(node, ABSENT)).status())
          .as("%s at %s", user.name(), node)
          .isEqualTo(404);
      assertThat(user.get(node, "/admin/members").status()).isEqualTo(403);
    }
  }
}
