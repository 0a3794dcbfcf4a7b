package io.gramme.multijvm;

import io.gramme.multijvm.Network.Delivery;
import io.gramme.soak.Machine;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * With the shipped settings, conditions in the type {@code default} are atomic under all faults.
 */
@Tag("histories")
class RivalConditionsTest {

  @RegisterExtension static final Jvms JVMS = Jvms.fiveAndSpare("rivals").onMachines();

  private static final ObjectPath PATH = ObjectPath.plain("lists", "numbers");

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void eachAcknowledgedNumberIsThereOnce() {
    List<NodeProcess> primaries = new Replicas(JVMS.all()).primaries(PATH);
    NodeProcess first = primaries.get(0);
    Appenders appenders = new Appenders(PATH, JVMS.clients());
    try (appenders) {
      appenders.awaitMore("in a healthy ring");
      first.pause();
      appenders.awaitMore("while the first primary is paused");
      first.resume();
      appenders.awaitMore("after the pause");
      cutOff(first);
      appenders.awaitMore("in a split");
      JVMS.network().heal();
      primaries.get(1).kill();
      appenders.awaitMore("after a kill");
      JVMS.startAll();
      join(JVMS.node(6));
      appenders.awaitMore("after a join");
      losePower();
      appenders.awaitMore("after a loss of power");
    }
    appenders.assertExactAt(first.client());
  }

  /** A node without a replica stays with it, so that the minority has a read quorum. */
  private static void cutOff(NodeProcess primary) {
    List<NodeProcess> primaries = new Replicas(JVMS.all()).primaries(PATH);
    NodeProcess fallback =
        JVMS.all().stream().filter(it -> !primaries.contains(it)).findFirst().orElseThrow();
    Set<Integer> minority =
        Set.of(JVMS.all().indexOf(primary) + 1, JVMS.all().indexOf(fallback) + 1);
    Set<Integer> others = new HashSet<>(Set.of(1, 2, 3, 4, 5));
    others.removeAll(minority);
    JVMS.network().split(Delivery.LATE, minority, others);
  }

  private static void join(NodeProcess node) {
    Operator operator = new Operator(JVMS.node(1));
    node.start();
    operator.stageJoin(node);
    operator.commit();
    JVMS.addMember(node);
    JVMS.awaitSettled();
    Waiting.that("the partitions have moved").until(operator::isSettled);
  }

  private static void losePower() {
    JVMS.all().forEach(NodeProcess::end);
    SplittableRandom random = new SplittableRandom(1);
    for (NodeProcess node : JVMS.all()) {
      node.jvm().exitCode();
      node.machine().losePower(Machine.End.TORN, random);
    }
    JVMS.startAll();
  }
}
