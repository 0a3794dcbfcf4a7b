package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A new node replaces a dead one, and then all nodes restart in turn. Clients read no stale value.
 */
@Tag("long")
class ReplacementTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.CHANGING;

  private static final int SOME = 300;

  @Test
  void returnsNoStaleReadsWhileDeadNodeIsReplacedAndAllRestart() {
    NodeProcess dead = JVMS.node(3);
    NodeProcess successor = JVMS.node(4);
    Operator operator = new Operator(JVMS.node(1));
    try (Registers registers = Registers.begin("replaced", JVMS.all())) {
      registers.awaitMore(SOME);
      dead.kill();
      JVMS.removeMember(dead);
      registers.awaitMore(SOME);
      successor.start();
      operator.stageReplacement(dead, successor);
      operator.commit();
      JVMS.addMember(successor);
      JVMS.awaitSettled();
      registers.ask(JVMS.all());
      registers.awaitWithoutFailure("all transfers are settled", operator::isSettled);
      registers.awaitMore(SOME);

      for (NodeProcess node : JVMS.all()) {
        assertThat(node.stop()).as("exit code of %s", node).isZero();
        registers.awaitMore(SOME);
        node.start();
        JVMS.awaitSettled();
        registers.awaitMore(SOME);
      }
      registers.closeAndCheck(JVMS);
    }
  }
}
