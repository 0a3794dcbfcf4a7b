package io.gramme.multijvm;

import static io.gramme.multijvm.RollingUpgrade.install;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades a ring of the first release, which has no data types, node by node under load. Each
 * version reads the data, messages and HTTP responses of the other.
 */
@Tag("long")
class FirstReleaseUpgradeTest {

  @RegisterExtension
  static final Jvms JVMS =
      RollingUpgrade.ring("first-release").running(ReleasedVersion::classesOfFirst);

  private static final String VISITS = "/types/counters/buckets/pages/datatypes/home";

  private final NodeClasses released = ReleasedVersion.classesOfFirst();
  private final NodeClasses thisVersion = NodeClasses.ofThisBuild();
  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);
  private final RollingUpgrade upgrade = new RollingUpgrade(JVMS);

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void losesNoWriteDuringUpgradeAndDowngradeUntilDataTypesExist() {
    upgrade.fillJournals();
    upgrade.write("released", third);
    // This release stores any property. It must not become a feed, which would end the way back.
    assertThat(FollowedKey.requestFeed(third.client()).status()).isEqualTo(204);
    try (Registers registers = Registers.begin("upgrade", JVMS.all());
        ClientProgram program = ClientProgram.begin("upgraded-program", JVMS.all())) {
      replace(first, thisVersion, registers, program);
      upgrade.write("today", first);
      upgrade.write("released-beside-today", second);
      assertRefusesDataType(first, "n2, n3");
      upgrade.assertReadEverywhere();

      replace(second, thisVersion, registers, program);
      replace(third, thisVersion, registers, program);
      replace(first, released, registers, program);
      upgrade.write("released-again", first);
      upgrade.write("today-again", second);
      upgrade.assertReadEverywhere();

      program.closeAndCheck(JVMS.all());
      registers.closeAndCheck(JVMS);
    }
    assertRefusesDataType(second, "n1");
    install(first, thisVersion);
    JVMS.startAll();
    assertCounts();
    assertStaysOut(second);
    for (NodeProcess node : JVMS.all()) node.assertReadsAllMessages();
  }

  private static NodeResponse createCounters(NodeProcess node) {
    return node.client().post("/types/counters", "{\"props\":{\"datatype\":\"counter\"}}");
  }

  private static void assertRefusesDataType(NodeProcess node, String earlier) {
    NodeResponse refused = createCounters(node);
    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.body().strip()).endsWith(": " + earlier);
  }

  /** All members have this version, so data types work. */
  private void assertCounts() {
    Waiting.that("all members support data types")
        .until(() -> createCounters(first).status() == 204);
    for (NodeProcess node : JVMS.all()) increment(node);
    awaitVisits(3);
  }

  /** The released version cannot read data types: neither on its disk nor from its peers. */
  private void assertStaysOut(NodeProcess node) {
    install(node, released);
    node.start();
    assertThat(node.jvm().exitCode()).as("exit code of %s", node).isNotZero();
    assertThat(node.jvm().output()).contains("has the disk format 2");

    node.disk().wipe();
    node.start();
    Waiting.that(first + " rejects " + node)
        .until(
            () -> first.jvm().output().contains("node " + node.id() + " has an earlier version"));
    Waiting.that(first + " reaches only " + third)
        .until(() -> Jvms.reaches(first, Set.of(first.id(), third.id())));
    increment(first);

    install(node, thisVersion);
    JVMS.startAll();
    node.awaitVerified();
    awaitVisits(4);
  }

  private static void increment(NodeProcess node) {
    NodeResponse response = node.client().post(VISITS, "1");
    assertThat(response.status()).as("%s at %s", response, node).isEqualTo(204);
  }

  private static void awaitVisits(int expected) {
    Waiting.that("all nodes count " + expected)
        .until(
            () ->
                JVMS.all().stream()
                    .allMatch(node -> node.client().object(VISITS).get("value").equals(expected)));
  }

  private void replace(
      NodeProcess node, NodeClasses version, Registers registers, ClientProgram program) {
    if (version == thisVersion) program.acceptResetsBy(node);
    upgrade.replace(node, version, registers, program);
  }
}
