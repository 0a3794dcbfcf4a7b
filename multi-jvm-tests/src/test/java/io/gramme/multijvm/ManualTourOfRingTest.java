package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static io.gramme.multijvm.Manual.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The steps of the tour that build on each other, and the commands of other pages that need its
 * fourth node. The last step stops the cluster.
 */
@ExtendWith(Manual.class)
@TestMethodOrder(OrderAnnotation.class)
@Tag("tools")
@Tag("long-form")
record ManualTourOfRingTest(DocumentationRun run) {

  private static final Document TOUR = Document.read(ROOT, "docs/start/tour.md");
  private static final Document RING_CHANGES = Document.read(ROOT, "docs/operate/ring.md");

  @Test
  @Order(1)
  void keepsBothConcurrentWrites() {
    String shown = last(run.typed(TOUR.block("cart=")));
    assertThat(shown).contains("300 Multiple Choices", "milk", "bread");
    assertThat(last(run.typed(TOUR.block("context=$(")))).isEqualTo("milk and bread");
  }

  @Test
  @Order(2)
  void servesRequestsWithoutOneOfThreeNodes() {
    List<Outcome> outcomes = run.typed(TOUR.block("scripts/dev-cluster kill 2"));
    assertThat(outcomes.get(1).text()).isEqualTo("milk and bread");
    assertThat(outcomes.get(2).text()).isEmpty();
    assertThat(outcomes.get(4).text()).isEqualTo("still here");
    assertThat(outcomes.get(5).text()).containsPattern("(?s)(n[123] .* ready\\s+){3}");
  }

  @Test
  @Order(3)
  void keepsWritesOfBothSidesOfPartition() {
    List<String> lines = run.markAsTyped(TOUR.block("scripts/dev-cluster partition"));
    assertThat(run.type(lines.get(0))).matches(Outcome::isDone);
    Waiting.that("the side with two replicas accepts a write")
        .untilAsserted(() -> assertThat(run.type(lines.get(1)).text()).isEmpty());
    Waiting.that("the side with one replica accepts a write with W=1")
        .untilAsserted(() -> assertThat(run.type(lines.get(2)).text()).contains("204"));
    assertThat(run.type(lines.get(3))).matches(Outcome::isDone);
    Waiting.that("both writes exist")
        .untilAsserted(() ->
            assertThat(run.type(lines.get(4)).text())
                .contains("300 Multiple Choices", "written left", "written right"));
  }

  @Test
  @Order(4)
  void fourthNodeReceivesItsPartitions() {
    List<String> lines = run.markAsTyped(TOUR.block("scripts/dev-cluster add"));
    run.markAsTyped(RING_CHANGES.block("scripts/gramme plan"));
    assertThat(run.type(lines.get(0))).matches(Outcome::isDone);
    Waiting.that("the plan can be committed")
        .untilAsserted(() -> {
          Outcome plan = run.type(lines.get(1));
          assertThat(plan.text()).as("%s", plan).contains("Moves 48 partitions", "commit");
        });
    Waiting.that("the plan is committed")
        .untilAsserted(() -> assertThat(run.type(lines.get(2))).matches(Outcome::isDone));
    assertThat(run.type(lines.get(3))).matches(Outcome::isDone);
    String ring = run.type(lines.get(4)).text();
    assertThat(ring).contains("moving      nothing").containsPattern("n4 .* 16 +16");
  }

  @Test
  @Order(5)
  void backsUpRunningNodes() {
    List<Outcome> outcomes =
        run.typed(Document.read(ROOT, "docs/operate/backup.md").block("scripts/gramme backup"));
    assertThat(run.typed("scripts/gramme backup").text())
        .contains("/backups/n1/", "writes were held up");
    assertThat(last(outcomes)).contains("/n1/", "/n2/", "/n3/", "/n4/", "The backups cover all");
  }

  @Test
  @Order(6)
  void appliesQuorumsOfRequest() {
    List<Outcome> outcomes = run.typed(TOUR.block("curl -i -X PUT"));
    assertThat(outcomes.get(0).text()).contains("204 No Content");
    assertThat(outcomes.get(1).text()).contains("200 OK", "safe");
    assertThat(outcomes.get(2).text()).contains("400 Bad Request").contains("n value of 3");
    List<Outcome> waits = run.typed(TOUR.block("keys="));
    assertThat(waits.get(2).text()).isEqualTo("mine");
    assertThat(last(waits)).contains("rings");
  }

  @Test
  @Order(7)
  void deletesValueAndReturnsClusterState() {
    assertThat(last(run.typed(TOUR.block("scripts/gramme resize")))).contains("n1, n2, n3.");
    // The tour has no earlier backups.
    run.typed("rm -rf target/dev-cluster/backups/n[4-9]");
    List<Outcome> outcomes = run.typed(TOUR.block("curl -i -X DELETE"));
    assertThat(outcomes.get(0).text()).contains("204 No Content");
    assertThat(outcomes.get(1).text()).contains("The backups cover all");
    assertThat(outcomes.get(3).text()).contains("n1", "n3");
    assertThat(outcomes.get(4).text()).contains("gramme_requests_total");
    assertThat(last(outcomes)).contains("Stopped.");
  }

  @Test
  @Order(8)
  void startsAgainAlthoughFourthNodeHasLeft() {
    assertThat(run.typed("scripts/dev-cluster start").text())
        .contains("n4 runs outside the ring")
        .containsPattern("(?s)(n[123] .* ready\\s+){3}");
    run.typed("scripts/dev-cluster stop");
  }
}
