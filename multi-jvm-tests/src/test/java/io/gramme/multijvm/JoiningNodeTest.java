package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** New nodes join the ring. Duplicate ids and copied data directories are rejected. */
@Tag("ring")
class JoiningNodeTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.CHANGING;

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess rejected = JVMS.node(6);

  @Test
  void keepsTransfersPausedAcrossRestartUntilResumed() {
    Operator operator = new Operator(first);
    NodeProcess joining = JVMS.node(5);
    AcknowledgedWrites history;
    try (Writer writer = Writer.begin("held-up", 2, JVMS.clients())) {
      writer.awaitMore(200);
      joining.start();
      operator.stageJoin(joining);
      Operator.pause(joining);
      operator.commit();
      JVMS.addMember(joining);
      JVMS.awaitSettled();

      assertThat(joining.stop()).as("exit code of %s", joining).isZero();
      JVMS.startAll();
      writer.awaitMore(200);
      Map<String, Object> transfers = joining.client().object("/admin/transfers");
      assertThat(transfers).containsEntry("paused", true);
      Map<?, ?> stages = (Map<?, ?>) operator.ring().get("stages");
      assertThat(stages.get("pending")).as("%s", stages).isNotEqualTo(0);
      assertThat(stages.get("joint")).as("%s", stages).isEqualTo(0);

      Operator.resume(joining);
      Waiting.that("all transfers are settled").until(operator::isSettled);
      history = writer.history();
    }
    new Replicas(JVMS.all()).awaitEqual(history.paths());
    for (NodeProcess node : JVMS.all())
      assertThat(history.missingFor(node.client(), 2)).as("missing at %s", node).isEmpty();
  }

  @Test
  void rejectsSecondProcessWithSameId() {
    rejected.disk().wipe();
    rejected.startAs(second, first);
    assertRefused("runs already at " + second.client().address());
  }

  @Test
  void rejectsCopyOfDataDirectory() {
    assertThat(second.stop()).as("exit code of %s", second).isZero();
    rejected.disk().copy(second.disk());
    JVMS.startAll();
    rejected.startAs(second, first);
    assertRefused("copy of the data directory");
  }

  /** The rejected node is not ready, and the members ignore it. */
  private void assertRefused(String why) {
    ObjectPath path = ObjectPath.plain("pages", why);
    try {
      Waiting.that(rejected + " reports why it is rejected")
          .untilAsserted(() -> assertThat(rejected.health()).contains(why));
      assertThat(rejected.client().put(path, "here").isAcknowledged()).isFalse();
      assertThat(rejected.client().get(path).status()).isEqualTo(503);
    } finally {
      rejected.kill();
    }
    JVMS.awaitSettled();
    assertThat(second.client().put(path.with("w", 3), "there").isAcknowledged()).isTrue();
    for (NodeProcess node : JVMS.all())
      assertThat(node.client().get(path.with("r", 3)).values()).containsExactly("there");
  }
}
