package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The page for operators shows problems of real nodes, and a new member. */
@TestMethodOrder(OrderAnnotation.class)
@Tag("console")
class ProblemsOnPageTest {

  /** Small and slow slices, so that a transfer lasts for some seconds. */
  @RegisterExtension
  static final Jvms JVMS =
      Jvms.growing(
          "problems",
          4,
          "gramme.ring.partitions = 16",
          "gramme.transfers { slice-bytes = 16 KiB, concurrent-limit = 1 }",
          "gramme.admission.min-slices-per-second = 20",
          "gramme.admission.max-slices-per-second = 20");

  private static final int INDEXED_VALUES = 60;
  private static final int VALUES = 400;
  private static final int VALUE_BYTES = 16 * 1024;
  private static final double FREE_PART = 0.75;

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private Browser browser;

  @BeforeEach
  void openPage() {
    browser = Browser.start();
    browser.resize(1280, 900);
    browser.open("http://" + first.client().address() + "/ui");
  }

  @AfterEach
  void closeBrowser() {
    if (browser != null) browser.close();
  }

  /** Each problem appears within ten seconds. */
  private void awaitSoon(String... texts) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(10))
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(browser.text()).contains(texts));
  }

  private static String[] slices(int perSecond, int entries) {
    return new String[] {
      "gramme.admission.min-slices-per-second = " + perSecond,
      "gramme.admission.max-slices-per-second = " + perSecond,
      "gramme.scrub.slice-entries = " + entries
    };
  }

  private static long fetches(NodeProcess receiver) {
    return Operator.transfers(receiver).stream()
        .filter(each -> "fetching".equals(each.get("stage")))
        .count();
  }

  @Test
  @Order(1)
  void showsFullDiskAndBuildOfIndexesAndThenWrongClock() throws IOException {
    WrongClock wrong = WrongClock.find();
    long free = Files.getFileStore(Path.of("target")).getUsableSpace();
    for (int i = 0; i < INDEXED_VALUES; i++) {
      ObjectPath path = ObjectPath.plain("indexed", "item-" + i).with("w", "all");
      assertThat(StoreClient.retrying(() -> first.client().put(path, "x")).isAcknowledged())
          .isTrue();
    }
    second.stop();
    // Without this file, the node builds its indexes again: one record in each second.
    Files.delete(second.disk().root().resolve("term-series"));
    second.configure(slices(1, 1));
    // The warning begins at twice this space, and writes are rejected below it.
    second.configure("gramme.storage.min-free-bytes = " + (long) (free * FREE_PART));
    JVMS.startAll();
    awaitSoon("The disk of n2 is almost full.", "df -h");
    browser.awaitText("n2 builds its indexes", " of 16 partitions");
    assertThat(browser.element(".build progress").getDomProperty("max")).isEqualTo("16");
    browser.savePictures("disk");

    second.stop();
    second.configure(slices(20, 256));
    second.configure("gramme.storage.min-free-bytes = 1 MiB");
    second.startBy(wrong.launcher("+5m"));
    JVMS.awaitSettled();
    String clock = "The clock of n2 differs from the others by 300.";
    awaitSoon(clock, "n2 does not use this clock", "chronyc makestep");
    Waiting.that("the page shows no other problem").until(() -> browser.count(".problems li") == 1);
    assertThat(browser.count(".build")).isZero();
    assertThat(new Operator(first).clusterStatus()).contains("WARNING: " + clock);
    browser.savePictures("clock");

    second.stop();
    JVMS.startAll();
    Waiting.that("the problem is over").until(() -> browser.count(".problems li") == 0);
  }

  @Test
  @Order(2)
  void showsTransfersToNewMemberWithTimeLeft() {
    String value = "x".repeat(VALUE_BYTES);
    for (int i = 0; i < VALUES; i++) {
      ObjectPath path = ObjectPath.plain("goods", "item-" + i);
      assertThat(StoreClient.retrying(() -> first.client().put(path, value)).isAcknowledged())
          .isTrue();
    }
    NodeProcess joining = JVMS.node(4);
    Operator operator = new Operator(first);
    joining.start();
    operator.stageJoin(joining);
    browser.awaitText("1 change of the ring is staged and not committed.", "n4 joins");
    operator.commit();
    JVMS.addMember(joining);
    browser.awaitText("being transferred to n4.", "joining", "n4 has received", " left");
    Waiting.that("the command shows the time left")
        .untilAsserted(() ->
            assertThat(operator.clusterStatus())
                .containsPattern("n4 has received .* of .*, about .* left"));
    browser.element(".transfer summary").click();
    browser.awaitText("fetching");
    browser.savePictures("joining");

    assertThat(fetches(joining)).isLessThanOrEqualTo(1);
    joining.reload("gramme.transfers.concurrent-limit = 4");
    Waiting.that("n4 fetches several partitions at once").until(() -> fetches(joining) > 1);
    for (NodeProcess node : JVMS.all())
      node.reload("gramme.admission.max-slices-per-second = 2000");
    browser.awaitText("All 4 members are up. Every key has 3 replicas.");
    Waiting.that("the page shows no transfer").until(() -> browser.count(".transfer") == 0);
  }
}
