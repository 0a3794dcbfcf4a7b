package io.gramme.multijvm;

import static io.gramme.multijvm.RollingUpgrade.install;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node of this version rejects peers of 0.5.0, and their ring upgrades by a full stop. */
@Tag("long")
class FullStopUpgradeTest {

  private static final String VERSION_0_5_0 = "3f048fb6";
  private static final String REFUSAL =
      "node n2 has version 0.5.0, but this node needs peers of 0.6.0 or later: stop all nodes";

  @RegisterExtension
  static final Jvms JVMS =
      RollingUpgrade.ring("full-stop", Jvms.QUICK_REPAIR)
          .running(() -> ReleasedVersion.at(VERSION_0_5_0));

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final RollingUpgrade upgrade = new RollingUpgrade(JVMS);

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void rejectsOldPeersAndLosesNothingInFullStop() {
    upgrade.write("released", first);
    install(first, NodeClasses.ofThisBuild());
    first.start();

    Waiting.that(first + " logs the refusal").until(() -> first.jvm().output().contains(REFUSAL));
    Waiting.that(first + " shows the refusal")
        .untilAsserted(() ->
            assertThat(first.client().list("/admin/members"))
                .anyMatch(member -> String.valueOf(member.get("remark")).contains(REFUSAL)));
    assertThat(first.reaches(second)).isFalse();

    JVMS.all().forEach(node -> install(node, NodeClasses.ofThisBuild()));
    JVMS.startAll();
    JVMS.all().forEach(NodeProcess::awaitVerified);
    upgrade.write("today", second);
    upgrade.assertReadEverywhere();
    JVMS.all().forEach(NodeProcess::assertReadsAllMessages);
  }
}
