package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.ClientGroup.RequestOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All nodes restart in turn, as for an upgrade, and clients lose no write. */
@Tag("outages")
class RollingRestartTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final RequestOptions TWO = new RequestOptions(2, 2, 3_000);

  @Test
  void losesNoWriteWhileAllNodesRestartInTurn() {
    try (Workload workload = new Workload("rolling", JVMS)) {
      ClientGroup all =
          workload.addClients("all nodes, W=2", TWO, JVMS.node(1), JVMS.node(2), JVMS.node(3));
      workload.awaitServed(60, all);
      for (NodeProcess node : JVMS.all()) {
        workload.begin(node.id() + " is stopped");
        assertThat(node.stop()).as("exit code of %s", node).isZero();
        workload.awaitServed(30, all);
        workload.begin(node.id() + " starts");
        node.start();
        JVMS.awaitSettled();
      }
      workload.begin("all nodes are running again");
      workload.awaitServed(60, all);
      workload.closeAndCheck();
    }
  }
}
