package io.gramme.multijvm;

import static io.gramme.multijvm.RollingUpgrade.install;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades a ring of the latest release node by node under load. Then each node goes back: one
 * under load, one with hints on its disk, and one while the ring enforces grants. Each version
 * reads the data, journals, messages and HTTP responses of the other. A query in the mixed ring is
 * complete or names the nodes without indexes, and it finds what the release has written. A change
 * feed needs all nodes upgraded, and ends the way back.
 */
class UpgradeTest {

  private static final IssuedCertificates CERTIFICATES = certificates();

  @RegisterExtension
  static final Jvms JVMS =
      RollingUpgrade.ring(
              "upgrade",
              // After this time, a released node repeats a forwarded update, which counts twice.
              "gramme.requests.replica-timeout = 5s",
              // Plain requests of the test count as those of a proxy that encrypts.
              "gramme.http.plain-from = [\"127.0.0.0/8\"]",
              "gramme.tls.dir = \"" + CERTIFICATES.folder() + "/nodes/\"${gramme.node.id}")
          .running(ReleasedVersion::classes);

  private static final String ABSENT = "/buckets/pages/keys/absent";

  private final NodeClasses released = ReleasedVersion.classes();
  private final NodeClasses thisVersion = NodeClasses.ofThisBuild();
  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);
  private final RollingUpgrade upgrade = new RollingUpgrade(JVMS);
  private final List<SampleUpdates> updates = new ArrayList<>();
  private final List<RingUser> readers = new ArrayList<>();
  private final List<RingUser> removedUsers = new ArrayList<>();
  private RingUser operator;
  private IndexedKeys indexed;

  private static IssuedCertificates certificates() {
    IssuedCertificates issued =
        IssuedCertificates.create(Path.of("target", "nodes", "upgrade-ca").toAbsolutePath());
    issued.issue("n1", "n2", "n3");
    return issued;
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void losesNothingWhileNodesAreUpgradedAndGoBack() {
    operator = RingUser.unknown(CERTIFICATES.trusted()).add(first, "ops", RingUser.OPERATOR);
    // At the level "require", only members may read single replicas.
    operator.change(first, "{\"nodes\":\"speak\"}");
    upgrade.fillJournals();
    write("released", third);
    indexed = IndexedKeys.write("indexed", third.client());
    updates.add(SampleUpdates.create("forwarded", 1, JVMS.all()));
    try (Registers registers = Registers.begin("upgrade", JVMS.all());
        ClientProgram program = ClientProgram.begin("upgraded-program", JVMS.all())) {
      program.acceptResetsBy(first);
      upgrade.replace(first, thisVersion, registers, program);
      write("today", first);
      updateEverywhere();
      upgrade.assertReadEverywhere();
      indexed.assertFoundBy(first.client(), "1");
      indexed.assertRefusedBy(first.client(), "quorum", second, third);
      assertRefusesConsistentType();
      assertRefusesFeed();
      FollowedKey.assertWatched(first.client(), second.client());

      program.acceptResetsBy(second);
      upgrade.replace(second, thisVersion, registers, program);
      program.acceptResetsBy(third);
      upgrade.replace(third, thisVersion, registers, program);
      upgrade.fillJournals();
      write("only-today", second);
      updateEverywhere();
      indexed.change(second.client());
      indexed.assertFoundBy(third.client(), "all");

      upgrade.replace(second, released, registers, program);
      write("released-again", second);
      updateEverywhere();
      indexed.change(second.client());
      indexed.assertFoundBy(first.client(), "quorum");
      indexed.assertRefusedBy(first.client(), "all", second);

      program.closeAndCheck(JVMS.all());
      registers.closeAndCheck(JVMS);
    }
    goBackWithHints();
    goBackWhileGrantsAreEnforced();
    for (NodeProcess node : JVMS.all()) node.assertReadsAllMessages();
    endWayBackWithFeed();
  }

  /** The release does not know the property, and this version names the nodes that lack it. */
  private void assertRefusesConsistentType() {
    NodeResponse refused = ConditionalClient.requestType(first, "names");
    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.body()).contains("n2, n3");
    assertThat(ConditionalClient.requestType(second, "names").status()).isEqualTo(400);
  }

  private void assertRefusesFeed() {
    NodeResponse refused = FollowedKey.requestFeed(first.client());
    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.body()).contains("n2, n3");
    assertThat(FollowedKey.requestFeed(second.client()).status()).isEqualTo(400);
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
   * entries are stale then, and no other node has indexes.
   */
  private void goBackWhileGrantsAreEnforced() {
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
    restart(third, thisVersion);
    indexed.assertFoundBy(developer.at(third), "1");
  }

  /** The first feed raises the format, because the release would store without logging. */
  private void endWayBackWithFeed() {
    RingUser consumer =
        operator.add(third, "consumer", "\"get\",\"put\",\"list_keys\",\"set_bucket\"");
    List<NodeProcess> behind = List.of(first, second);
    behind.forEach(node -> install(node, thisVersion));
    behind.forEach(NodeProcess::start);
    behind.forEach(NodeProcess::awaitServing);
    FollowedKey.assertFollowed(consumer.at(third), consumer.at(first));

    install(first, released);
    first.start();
    assertThat(first.jvm().exitCode()).as("exit code of %s", first).isNotZero();
    assertThat(first.jvm().output()).contains("has the disk format 4");
  }

  private void restart(NodeProcess node, NodeClasses version) {
    install(node, version);
    node.start();
    node.awaitServing();
    assertEnforces(node);
    StoreClient client = operator.at(node);
    Waiting.that(node + " reaches all members")
        .untilAsserted(
            () ->
                assertThat(client.list("/admin/members"))
                    .allMatch(member -> Boolean.TRUE.equals(member.get("reachable"))));
    for (SampleUpdates each : updates) each.assertReadBy(readers.get(0).at(node));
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
