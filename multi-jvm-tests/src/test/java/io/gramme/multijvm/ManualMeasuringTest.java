package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The programs of the page "Measuring" that run beside a ring of three. */
@ExtendWith(Manual.class)
@TestMethodOrder(OrderAnnotation.class)
@Tag("long")
record ManualMeasuringTest(DocumentationRun run) {

  private static final Document MEASURING = Document.read(ROOT, "docs/develop/measuring.md");

  @Test
  @Order(1)
  void benchmarksMeasureRunningCluster() {
    List<Outcome> outcomes = run.typed(MEASURING.block("scripts/bench"));
    assertThat(outcomes.get(0).text()).contains("| put-8 |", "| open-4000 |", "| put-sync |");
    assertThat(outcomes.get(1).text().lines()).contains("mixed-32", "growth");
    assertThat(outcomes.get(2).text()).contains("| connections-1 |", "| value-1m |", "| keys-1m |");
    assertThat(outcomes.get(3).text()).contains("| open-4000 |");
    assertThat(ROOT.resolve("target/plots")).isDirectoryContaining("glob:**/figure-4.svg");
    assertThat(outcomes.get(5).text()).contains("| A |");
    assertThat(outcomes.get(6).text()).contains("SiblingsBench.mergesAConcurrent", "ns/op");
  }

  @Test
  @Order(2)
  void measuresCopiesWithTheirOwnNodes() {
    assertThat(run.typed(MEASURING.command("scripts/measure-mirror")).text()).contains("| 200 |");
    // Its ring takes the ports of the development cluster, which runs here.
    Ports ports = Ports.free();
    String otherPorts =
        "GRAMME_DEV_HTTP_PORT=%d GRAMME_DEV_PB_PORT=%d GRAMME_DEV_ARTERY_PORT=%d"
            .formatted(ports.http(0), ports.pb(0), ports.artery(0));
    assertThat(run.typed(otherPorts + " scripts/measure-bulk --rows 200").text())
        .contains("| import |", "| export |", "| empty |");
  }
}
