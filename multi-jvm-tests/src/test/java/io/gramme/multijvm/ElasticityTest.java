package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members join and leave under load while nodes crash. Clients read no stale value. */
@Tag("long")
class ElasticityTest {

  /**
   * Few partitions with many pages, so that a crash during a transfer is likely to interrupt it.
   * Each engine sends and receives partitions.
   */
  @RegisterExtension
  static final Jvms JVMS =
      Jvms.growing(
              "elastic",
              5,
              "gramme.ring.partitions = 16",
              "gramme.transfers.slice-bytes = 8 KiB",
              "gramme.admission.min-slices-per-second = 25",
              "gramme.admission.max-slices-per-second = 25")
          .withLevelDbOn(2, 4);

  private static final int SOME = 300;

  @Test
  void returnsNoStaleReadsWhileMembersJoinAndLeave() {
    NodeProcess leaving = JVMS.node(2);
    NodeProcess receiver = JVMS.node(4);
    NodeProcess other = JVMS.node(5);
    Operator operator = new Operator(JVMS.node(1));
    try (Registers registers = Registers.begin("elastic", JVMS.all())) {
      registers.awaitMore(3 * SOME);
      startToJoin(operator, receiver, other);
      operator.commit();
      JVMS.addMember(receiver);
      JVMS.addMember(other);
      awaitMember(receiver, registers);
      awaitMember(other, registers);
      registers.ask(JVMS.all());
      registers.awaitMore(SOME);

      Operator.resume(receiver);
      awaitSender(receiver, registers);
      crash(receiver, other, registers);

      Operator.resume(other);
      crash(awaitSender(other, registers), other, registers);
      awaitSettled(operator, registers);
      registers.awaitMore(SOME);

      operator.stageLeave(leaving);
      operator.commit();
      awaitSettled(operator, registers);
      JVMS.removeMember(leaving);
      registers.ask(JVMS.all());
      registers.awaitMore(SOME);
      assertThat(leaving.stop()).as("exit code of %s", leaving).isZero();
      JVMS.awaitSettled();
      registers.awaitMore(SOME);
      registers.closeAndCheck(JVMS);
      assertBalanced(operator.ring());
    }
  }

  private static void startToJoin(Operator operator, NodeProcess... joining) {
    for (NodeProcess node : joining) node.start();
    for (NodeProcess node : joining) {
      operator.stageJoin(node);
      Operator.pause(node);
    }
  }

  private static void awaitMember(NodeProcess node, Registers registers) {
    node.awaitServing();
    assertThat(registers.isStrict(node)).as("%s knows the registers' bucket", node).isTrue();
  }

  /** Waits until a node has received a part of a partition. Returns the sender. */
  private static NodeProcess awaitSender(NodeProcess gaining, Registers registers) {
    AtomicReference<Object> sender = new AtomicReference<>();
    registers.awaitWithoutFailure(
        gaining + " fetches",
        () -> {
          Operator.transfers(gaining).stream()
              .filter(each -> each.get("stage").equals("fetching"))
              .filter(each -> ((Number) each.get("keys")).intValue() > 0)
              .forEach(each -> sender.set(each.get("from")));
          return sender.get() != null;
        });
    return JVMS.all().stream()
        .filter(node -> node.id().equals(sender.get()))
        .findFirst()
        .orElseThrow();
  }

  /** Kills a node during transfers, and starts it again later. */
  private static void crash(NodeProcess node, NodeProcess witness, Registers registers) {
    node.kill();
    assertThat(new Operator(witness).isSettled())
        .as("transfers continue when %s dies", node)
        .isFalse();
    registers.awaitMore(SOME);
    node.start();
    JVMS.awaitSettled();
    registers.awaitMore(SOME);
  }

  private static void awaitSettled(Operator operator, Registers registers) {
    registers.awaitWithoutFailure("all transfers are settled", operator::isSettled);
  }

  private static void assertBalanced(Map<String, Object> ring) {
    List<?> nodes = (List<?>) ring.get("nodes");
    Set<String> members = JVMS.all().stream().map(NodeProcess::id).collect(Collectors.toSet());
    assertThat(nodes).hasSize(members.size());
    for (Object each : nodes) {
      Map<?, ?> node = (Map<?, ?>) each;
      assertThat(members).contains((String) node.get("id"));
      double off =
          ((Number) node.get("partitions")).doubleValue()
              - ((Number) node.get("ideal")).doubleValue();
      assertThat(off).as("%s", node).isBetween(-1.0, 1.0);
    }
  }
}
