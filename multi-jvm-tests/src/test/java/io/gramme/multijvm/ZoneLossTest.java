package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.ClientGroup.RequestOptions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Replicas of a key are in different zones, so the loss of one zone stops no request. */
@Tag("long")
class ZoneLossTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.FIVE;

  private static final RequestOptions TWO = new RequestOptions(2, 2, 3_000);

  @Test
  void servesRequestsWithoutOneZone() {
    NodeProcess lost = JVMS.node(1);
    NodeProcess lostToo = JVMS.node(2);
    try (Workload workload = new Workload("zones", JVMS)) {
      ClientGroup others =
          workload.addClients("in other zones, W=2", TWO, JVMS.node(3), JVMS.node(4));
      workload.awaitServed(60, others);
      assertThat(new Operator(lost).ring().get("violations")).isEqualTo(List.of());
      for (ObjectPath path : workload.history().paths())
        assertThat(new Replicas(JVMS.all()).primaries(path).containsAll(List.of(lost, lostToo)))
            .as("%s is kept twice in one zone", path)
            .isFalse();

      workload.begin("a zone is down");
      lost.jvm().process().destroyForcibly();
      lostToo.kill();
      workload.assertServedAfterDetection(others);
      AcknowledgedWrites before = workload.copyOfHistory();
      assertThat(before.missingFor(JVMS.node(3).client(), 2)).isEmpty();

      workload.begin("it is running again");
      JVMS.startAll();
      workload.awaitServed(60, others);
      workload.closeAndCheck();
    }
  }
}
