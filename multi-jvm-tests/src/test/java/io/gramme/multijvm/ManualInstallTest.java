package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The pages "Install" and "Upgrade". {@link SecureStartTest} runs the sample for three hosts. */
@ExtendWith(Manual.class)
@TestMethodOrder(OrderAnnotation.class)
@Tag("tools")
@Tag("long-form")
record ManualInstallTest(DocumentationRun run) {

  private static final Document RING_CHANGES = Document.read(ROOT, "docs/operate/ring.md");
  private static final Document INSTALL = Document.read(ROOT, "docs/operate/install.md");

  @BeforeAll
  static void freePortsOfCluster(DocumentationRun run) {
    run.typed("scripts/dev-cluster stop");
  }

  @Test
  @Order(1)
  void threeHostsCreateRing() {
    for (int i = 0; i < 3; i++) run.typed("scripts/gramme start --no-wait" + host(i));
    List<String> found = run.markAsTyped(RING_CHANGES.block("scripts/gramme create"));
    // The ring can exist although the response came too late.
    String already = "is in a ring already";
    Waiting.that("all nodes respond and form one ring")
        .until(() -> run.type(found.get(0)).isDoneOrSays(already));
    assertThat(run.type(found.get(0)).text()).contains(already);
    assertThat(run.typed("scripts/gramme members --node " + run.shell().http(0)).text())
        .contains(run.shell().http(0), run.shell().http(1), run.shell().http(2));
    Waiting.that("all nodes are ready")
        .untilAsserted(() ->
            assertThat(run.type("scripts/gramme status" + runOption(0))).matches(Outcome::isDone));
    run.shell().endAll();
  }

  @Test
  @Order(2)
  void singleNodeCreatesItsOwnRingAndConvertsToRocksDb() {
    String engine = " -Dgramme.storage.engine=";
    run.typed(INSTALL.command("scripts/gramme start --alone") + host(3) + engine + "leveldb-jni");
    assertThat(run.typed("scripts/gramme status" + runOption(3)).text()).contains("ready    yes");
    run.typed("scripts/gramme put notes/first bread --node " + run.shell().http(3));
    for (String line :
        run.markAsTyped(
            Document.read(ROOT, "docs/operate/upgrade.md").block("scripts/gramme stop")))
      run.typed(line.endsWith("stop") ? line + runOption(3) : line + host(3) + engine + "auto");
    assertThat(run.shell().room().resolve("hosts/n3/data/db/engine")).hasContent("ROCKSDB");
    assertThat(run.typed("scripts/gramme get notes/first --node " + run.shell().http(3)).text())
        .contains("bread");
    assertThat(run.typed("scripts/gramme stop" + runOption(3)).text()).contains("Stopped.");
  }

  /** The options that distinguish several nodes on this machine. */
  private String host(int node) {
    DocumentationShell shell = run.shell();
    return runOption(node)
        + (runOption(node) + "/data --http ").replace("--run", "--data")
        + run.shell().http(node)
        + " -Dgramme.node.id=n"
        + node
        + " -Dgramme.artery.host=127.0.0.1 -Dgramme.artery.base-port="
        + shell.ports().artery(node);
  }

  private String runOption(int node) {
    return " --run " + run.shell().room().resolve("hosts/n" + node);
  }
}
