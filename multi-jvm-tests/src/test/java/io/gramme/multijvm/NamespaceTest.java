package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.ClientGroup.RequestOptions;
import io.gramme.multijvm.RequestLog.Entry;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Repeats {@link PartitionTest} with a network namespace per node, in which the kernel loses
 * packets and retries. Skipped on machines without network namespaces.
 */
@Tag("root")
@Tag("long")
class NamespaceTest {

  @RegisterExtension
  static final NamespaceCluster HOSTS = NamespaceCluster.three("namespaces", "gramme.open = true");

  private static final RequestOptions ONE = new RequestOptions(1, 1, 3_000);
  private static final RequestOptions TWO = new RequestOptions(2, 2, 3_000);

  private final NodeProcess first = HOSTS.node(1);
  private final NodeProcess second = HOSTS.node(2);
  private final NodeProcess third = HOSTS.node(3);

  @Test
  void losesNoWriteWhenCableIsDisconnected() {
    twoAndOne("pulled-cable", () -> HOSTS.network().unplug(3));
  }

  @Test
  void losesNoWriteWhenRoutesAreMissing() {
    twoAndOne(
        "blackholes",
        () -> {
          for (int each : List.of(1, 2)) {
            HOSTS.network().blackhole(each, 3);
            HOSTS.network().blackhole(3, each);
          }
        });
  }

  @Test
  void losesNoWriteWhenOneDirectionFails() {
    try (Workload workload = new Workload("lost-one-way", HOSTS::all)) {
      ClientGroup all = workload.addClients("all, W=2", TWO, first, second, third);
      ClientGroup quick = workload.addClients("all, W=1", ONE, first, second, third);
      workload.awaitServed(30, all, quick);

      workload.begin("n2 receives nothing from n1");
      HOSTS.network().lose(1, 2);
      workload.assertServedAfterDetection(all, quick);
      Waiting.that("n2 does not reach n1").until(() -> !second.reaches(first));
      assertThat(third.reaches(first) && third.reaches(second)).as("n3 reaches both").isTrue();

      heal(workload);
      workload.awaitServed(30, all, quick);
      workload.closeAndCheck();
    }
  }

  private void twoAndOne(String name, Runnable cut) {
    Object clusterId = first.self().get("cluster_id");
    try (Workload workload = new Workload(name, HOSTS::all)) {
      ClientGroup left = workload.addClients("two nodes, W=2", TWO, first, second);
      ClientGroup quick = workload.addClients("two nodes, W=1", ONE, first, second);
      ClientGroup right = workload.addClients("one node, W=1", ONE, third);
      ClientGroup wanting = workload.addClients("one node, W=2", TWO, third);
      workload.awaitServed(30, left, quick, right, wanting);

      workload.begin("split");
      cut.run();
      workload.assertServedAfterDetection(left, quick, right);
      Waiting.that("the single node rejects W=2")
          .until(() -> !workload.requestLog().recent(wanting.name(), 3).isEmpty());
      assertThat(workload.requestLog().recent(wanting.name(), 3))
          .as("W=2 at a single node")
          .filteredOn(Entry::isServed)
          .isEmpty();

      heal(workload);
      workload.awaitServed(30, left, quick, right, wanting);
      workload.closeAndCheck();
    }
    for (NodeProcess node : HOSTS.all())
      assertThat(node.self().get("cluster_id"))
          .as("%s has removed no member", node)
          .isEqualTo(clusterId);
  }

  private void heal(Workload workload) {
    workload.begin("healed");
    HOSTS.network().heal();
    HOSTS.awaitSettled();
    System.out.printf(
        "[%s] met again after %d ms; TCP retries %s%n",
        workload.name(),
        workload.requestLog().age().toMillis(),
        HOSTS.network().retriesSoon() ? "every second" : "as late as it likes");
  }
}
