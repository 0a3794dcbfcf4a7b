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

/**
 * Upgrades a ring of a release node by node under load. Then each node goes back: one under load,
 * one with hints on its disk, and one while the ring enforces grants. Each version reads the data,
 * journals, messages and HTTP responses of the other. A subclass checks what depends on the
 * functions of its release.
 */
abstract class UpgradeAndReturn {

  private static final String ABSENT = "/buckets/pages/keys/absent";

  final NodeClasses released;
  final NodeClasses thisVersion = NodeClasses.ofThisBuild();
  final NodeProcess first;
  final NodeProcess second;
  final NodeProcess third;

  private final Jvms jvms;
  private final IssuedCertificates certificates;
  private final RollingUpgrade upgrade;
  private final List<SampleUpdates> updates = new ArrayList<>();
  private final List<RingUser> readers = new ArrayList<>();
  private final List<RingUser> removedUsers = new ArrayList<>();
  private final DeclaredKeys declared = new DeclaredKeys();
  private RingUser operator;
  private IndexedKeys indexed;

  UpgradeAndReturn(Jvms jvms, IssuedCertificates certificates, NodeClasses released) {
    this.jvms = jvms;
    this.certificates = certificates;
    this.released = released;
    first = jvms.node(1);
    second = jvms.node(2);
    third = jvms.node(3);
    upgrade = new RollingUpgrade(jvms);
  }

  static IssuedCertificates certificates(String ring) {
    IssuedCertificates issued =
        IssuedCertificates.create(Path.of("target", "nodes", ring + "-ca").toAbsolutePath());
    issued.issue("n1", "n2", "n3");
    return issued;
  }

  static Jvms ring(String name, IssuedCertificates certificates) {
    return RollingUpgrade.ring(
        name,
        // After this time, a node of 0.1.0 repeats a forwarded update, which counts twice.
        "gramme.requests.replica-timeout = 5s",
        Jvms.QUICK_REPAIR,
        // Plain requests of the test count as those of a proxy that encrypts.
        "gramme.http.plain-from = [\"127.0.0.0/8\"]",
        "gramme.tls.dir = \"" + certificates.folder() + "/nodes/\"${gramme.node.id}");
  }

  /** Runs while only the first node has this version. */
  void checkWithFirstUpgraded(IndexedKeys indexed) {
    indexed.assertFoundBy(first.client(), "all");
    indexed.assertFoundBy(second.client(), "all");
    indexed.assertFoundInTurns(jvms.clients(), "all");
    FollowedKey.assertWatched(first.client(), second.client());
  }

  /** Runs while all nodes have this version. */
  void checkWithAllUpgraded() {}

  /** Whether the release has declared indexes. */
  abstract boolean hasDeclarations();

  /** Whether the release declares them one by one, and so reads format 5. */
  boolean hasSingleIndexes() {
    return false;
  }

  /** Runs while only the second node has the release again. */
  void checkWithSecondBack(IndexedKeys indexed) {
    indexed.assertFoundBy(first.client(), "all");
    indexed.assertFoundBy(second.client(), "all");
  }

  /** Runs after the first node has started the release on a directory with a feed. */
  void checkReturnWithFeed(StoreClient atFirst, StoreClient atThird) {
    first.awaitServing();
    FollowedKey.assertContinued(atFirst, atThird, "written by the release");
    FollowedKey.assertContinued(atThird, atFirst, "read by the release");
    for (NodeProcess node : jvms.all()) node.assertReadsAllMessages();
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void losesNothingWhileNodesAreUpgradedAndGoBack() {
    operator = RingUser.unknown(certificates.trusted()).add(first, "ops", RingUser.OPERATOR);
    // At the level "require", only members may read single replicas.
    operator.change(first, "{\"nodes\":\"speak\"}");
    upgrade.fillJournals();
    write("released", third);
    indexed = IndexedKeys.write("indexed", third.client());
    updates.add(SampleUpdates.create("forwarded", 1, jvms.all()));
    try (Registers registers = Registers.begin("upgrade", jvms.all());
        ClientProgram program = ClientProgram.begin("upgraded-program", jvms.all())) {
      program.acceptResetsBy(first);
      upgrade.replace(first, thisVersion, registers, program);
      write("today", first);
      updateEverywhere();
      upgrade.assertReadEverywhere();
      indexed.assertFoundBy(first.client(), "1");
      checkWithFirstUpgraded(indexed);
      declared.change(second.client());
      assertThat(DeclaredKeys.declare(first.client()).status())
          .isEqualTo(hasDeclarations() ? 204 : 409);
      assertFindsDeclared(second.client(), 3);
      if (!hasSingleIndexes()) DeclaredKeys.assertRefusesLaterFunctions(first.client());

      program.acceptResetsBy(second);
      upgrade.replace(second, thisVersion, registers, program);
      program.acceptResetsBy(third);
      upgrade.replace(third, thisVersion, registers, program);
      program.acceptNoResets();
      upgrade.fillJournals();
      write("only-today", second);
      updateEverywhere();
      indexed.change(second.client());
      indexed.assertFoundBy(third.client(), "all");
      // A program declares its indexes at each start. That must not end the way back.
      if (hasDeclarations())
        assertThat(DeclaredKeys.declare(first.client()).status()).isEqualTo(204);
      assertFindsDeclared(first.client(), 3);
      checkWithAllUpgraded();

      upgrade.replace(second, released, registers, program);
      write("released-again", second);
      updateEverywhere();
      indexed.change(second.client());
      indexed.assertFoundBy(first.client(), "quorum");
      declared.change(second.client());
      assertFindsDeclared(first.client(), 2);
      assertFindsDeclared(second.client(), 3);
      checkWithSecondBack(indexed);
      program.closeAndCheck(jvms.all());
      registers.closeAndCheck(jvms);
    }
    goBackWithHints();
    goBackWhileGrantsAreEnforced();
    for (NodeProcess node : jvms.all()) node.assertReadsAllMessages();
    goBackWithFeed();
    if (hasDeclarations() && !hasSingleIndexes()) endWayBack();
  }

  private void assertFindsDeclared(StoreClient client, int r) {
    if (hasDeclarations()) declared.assertFoundBy(client, r);
  }

  /** An index that is declared alone raises the format, and the earlier declaration stays. */
  private void endWayBack() {
    RingUser designer = operator.add(third, "designer", "\"index\",\"set_bucket\"");
    restart(first, thisVersion);
    assertThat(DeclaredKeys.declareNumbers(designer.at(first)).status()).isEqualTo(204);
    declared.assertFoundBy(designer.at(first), 3);
    install(first, released);
    first.start();
    assertThat(first.jvm().exitCode()).as("exit code of %s", first).isNotZero();
    assertThat(first.jvm().output()).contains("has the disk format 5");
  }

  /** Creates objects, data types and users through one node. */
  private void write(String name, NodeProcess writer) {
    upgrade.write(name, writer);
    List<NodeProcess> nodes = new ArrayList<>(jvms.all());
    Collections.swap(nodes, 0, nodes.indexOf(writer));
    updates.add(SampleUpdates.create(name, 3, nodes));
    readers.add(operator.add(writer, name + "-reader", "\"get\""));
    removedUsers.add(operator.add(writer, name + "-visitor", "\"get\""));
    operator.remove(writer, name + "-visitor");
  }

  private void updateEverywhere() {
    for (SampleUpdates each : updates) {
      each.updateAt(jvms.all());
      jvms.clients().forEach(each::assertReadBy);
    }
  }

  /** The released version delivers the hints that this version has stored. */
  private void goBackWithHints() {
    SampleUpdates missed = updates.get(updates.size() - 1);
    first.awaitNoHints();
    assertThat(third.stop()).as("exit code of %s", third).isZero();
    jvms.awaitSettled();
    missed.updateAt(List.of(first));
    Waiting.that(first + " has a hint for each key")
        .until(() -> first.metric("gramme_hints") >= SampleUpdates.VALUES);

    install(first, released);
    first.start();
    jvms.awaitSettled();
    Waiting.that(first + " has found its hints")
        .until(() -> first.metric("gramme_hints") >= SampleUpdates.VALUES);
    jvms.startAll();
    first.awaitNoHints();
    assertThat(first.metric("gramme_hints_delivered")).isGreaterThanOrEqualTo(SampleUpdates.VALUES);
    jvms.all().forEach(NodeProcess::awaitVerified);
    jvms.clients().forEach(missed::assertReadBy);
    upgrade.assertReadEverywhere();
  }

  /**
   * The last node goes back, misses nothing of the levels and users, and is upgraded again. Its
   * queries find what the release has written.
   */
  private void goBackWhileGrantsAreEnforced() {
    RingUser developer = operator.add(third, "developer", "\"get\",\"put\",\"delete\",\"index\"");
    operator.change(third, "{\"nodes\":\"require\"}");
    operator.change(third, "{\"clients\":\"require\"}");
    operator.change(third, "{\"access\":\"watch\"}");
    operator.change(third, "{\"access\":\"enforce\",\"force\":true}");
    jvms.all().forEach(this::assertEnforces);

    restart(third, released);
    RingUser leaving = readers.remove(0);
    operator.remove(third, leaving.name());
    removedUsers.add(leaving);
    indexed.change(developer.at(third));
    declared.change(developer.at(third));
    restart(third, thisVersion);
    indexed.assertFoundBy(developer.at(third), "1");
    assertFindsDeclared(developer.at(third), 1);
  }

  /** The first feed raises the format. */
  private void goBackWithFeed() {
    RingUser consumer =
        operator.add(third, "consumer", "\"get\",\"put\",\"list_keys\",\"set_bucket\"");
    List<NodeProcess> behind = List.of(first, second);
    behind.forEach(node -> install(node, thisVersion));
    behind.forEach(NodeProcess::start);
    behind.forEach(NodeProcess::awaitServing);
    FollowedKey.assertFollowed(consumer.at(third), consumer.at(first));

    install(first, released);
    first.start();
    checkReturnWithFeed(consumer.at(first), consumer.at(third));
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
