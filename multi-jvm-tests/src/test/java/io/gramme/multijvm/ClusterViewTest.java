package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.BuildVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The Cluster view of the web console, and what holds for all its views. */
@Tag("console")
class ClusterViewTest extends InBrowser {

  @Test
  void showsProblemOfKilledNodeUntilItReturns() {
    NodeProcess killed = JVMS.node(3);
    FeedBucket.plain("lost").setFeed(JVMS.clients(), true);
    browser.open(page(JVMS.node(1)));
    browser.awaitText("All 3 members are up.", "n1", "n2", "n3", "3 of 3");
    browser.awaitText("Partitions owned", "Each member stores all");
    assertThat(browser.element("h1").getText()).isEqualTo(headline(JVMS.node(1)));
    String problem = killed.id() + " is unreachable.";
    assertThat(browser.text()).doesNotContain(problem);

    killed.kill();
    awaitSoon(() -> {
      assertThat(browser.text()).contains(problem, "2 of 3");
      assertThat(browser.element(".problems code").getText()).contains(" start");
    });
    assertFitsOnPhone();
    browser.savePictures("unreachable");

    JVMS.node(2).kill();
    awaitSoon(() -> {
      assertThat(browser.element("h1").getText())
          .startsWith("1 of 3 members is up. All requests fail");
      assertThat(browser.count(".problems li.critical")).isEqualTo(2);
    });
    browser.savePictures("two-unreachable");

    Waiting.that("the page shows the failed requests")
        .untilAsserted(() -> {
          for (int i = 0; i < 3; i++)
            JVMS.node(1).client().put(ObjectPath.plain("lost", "key"), "milk");
          assertThat(browser.text())
              .contains("Requests fail at n1: too few replicas", "bucket lost");
          assertThat(browser.element(".key:has(.errors) b").getText()).isNotEqualTo("0/s");
        });
    assertFitsOnPhone();
    browser.savePictures("errors");
    assertIsSelfContained(JVMS.node(1));

    openData("default/buckets/lost/index?name=age_int&term=7");
    browser.awaitText("Too few replicas can respond", "unreachable");
    assertFitsOnPhone();
    browser.follow("Ask only one replica of each key");
    browser.awaitText("No results. This query has r = 1");
    assertThat(browser.console()).singleElement().asString().contains("503");
    browser.follow("Changes");
    browser.awaitText("Too few members respond", "n2, n3", "The console tries again");

    JVMS.startAll();
    browser.awaitText("Changes appear here as they happen.");
    assertThat(browser.console()).isNotEmpty().allMatch(line -> line.contains("503"));
    browser.follow("Cluster");
    browser.awaitText("All 3 members are up.");
    assertThat(browser.text()).doesNotContain(problem);
    assertIsSelfContained(JVMS.node(1));
  }

  @Test
  void showsProcessBuildAndBackupOfEachMemberAndChartsWithAxes() {
    browser.open(page(JVMS.node(1)));
    Waiting.that("the page shows all figures")
        .untilAsserted(() -> {
          assertThat(figureOfLastMember("CPU")).matches("\\d+% of \\d+00%");
          assertThat(figureOfLastMember("Heap")).matches("\\d.* MB of \\d.* [MG]B");
          assertThat(figureOfLastMember("Version")).isEqualTo(BuildVersion.OURS.toString());
          assertThat(figureOfLastMember("Backup")).matches("never|\\d+ \\w+ ago");
          assertThat(browser.count(".charts .axes")).isEqualTo(3);
          assertThat(browser.element(".axes").getText()).contains("/s", " ago", "now");
        });
    assertThat(browser.excessWidth()).isZero();
    assertIsSelfContained(JVMS.node(1));
  }

  private String figureOfLastMember(String label) {
    String cell = ".members tbody tr:last-child [data-label=" + label + "]";
    return browser.element(cell).getText().replace('\n', ' ');
  }

  @Test
  void showsImportedKeysInTheChartOfWrites(@TempDir Path folder) throws IOException {
    List<String> rows = IntStream.range(0, 500).mapToObj(i -> json("{'id':" + i + "}")).toList();
    String file = Files.write(folder.resolve("rows.jsonl"), rows).toString();
    browser.open(page(JVMS.node(1)));
    awaitWrites("0/s");
    String state = folder.resolve("state").toString();
    new Operator(JVMS.node(1))
        .run("import", file, "--bucket", "page-import", "--key", "id", "--state", state);
    awaitWrites("\\d{2,3}/s");
  }

  private static void awaitWrites(String rate) {
    Waiting.that("the chart shows writes at " + rate)
        .untilAsserted(() ->
            assertThat(browser.texts(".key:has(.dashed) b")).anyMatch(it -> it.matches(rate)));
  }

  @Test
  void linksToOtherMembersWhenItsNodeStops() {
    NodeProcess stopped = JVMS.node(2);
    browser.open(page(stopped));
    browser.awaitText("All 3 members are up.");
    stopped.kill();
    browser.awaitText("n2 has not responded for");
    browser.savePictures("stopped");
    browser.element("a[href='" + page(JVMS.node(1)) + "']").click();
    browser.awaitText("reported by n1");
  }

  @Test
  void refreshKeepsWhatTheOperatorTypes() {
    browser.open(page(JVMS.node(1)));
    browser.awaitText("All 3 members are up.");
    browser.element("input[type=search]").sendKeys("n2");
    assertThat(browser.count(".members tbody tr")).isEqualTo(1);
    browser.follow("Data");
    browser.awaitText("Go to");
    browser.type("Bucket", "carts");
    long before = browser.refreshes();
    Waiting.that("the page has new data").until(() -> browser.refreshes() > before + 1);
    assertThat(browser.element("input[name=Bucket]").getDomProperty("value")).isEqualTo("carts");
    browser.back();
    browser.awaitText("reported by n1");
    assertThat(browser.count(".members tbody tr")).isEqualTo(1);
  }

  @Test
  void worksBehindProxyWithPrefix() throws IOException {
    ObjectPath path = ObjectPath.plain("carts", "proxied");
    assertThat(JVMS.node(1).client().put(path, "milk and bread").isAcknowledged()).isTrue();
    try (PrefixProxy proxy = PrefixProxy.start(JVMS.node(1).client())) {
      // The node redirects the path with a slash at its end.
      browser.open(proxy.address() + "/ui/#" + path.path());
      browser.awaitText("All 3 members are up.", "milk and bread", "Responses of the replicas");
      browser.open(proxy.address() + "/ui#/types/default/buckets/carts/keys");
      // The table reads its values by POST, whose Origin must match the Host that this proxy
      // replaces.
      browser.awaitText("proxied", "The values are missing");
      assertThat(browser.console()).singleElement().asString().contains("/batch", "403");
      browser.element(".records a[href$=proxied]").click();
      browser.awaitText("milk and bread");
      assertIsSelfContained(proxy.origin());
    }
  }

  @Test
  void keyboardReachesEveryControl() {
    assertThat(JVMS.node(1).client().put(ObjectPath.plain("carts", "tab"), "milk").isAcknowledged())
        .isTrue();
    browser.open(page(JVMS.node(1)) + "#" + ObjectPath.plain("carts", "tab").path());
    browser.awaitText("All 3 members are up.", "Responses of the replicas");
    assertKeyboardReachesEveryControl();
    browser.element(".timeline summary").sendKeys(Keys.ENTER);
    Waiting.that("the events are open").until(() -> browser.count(".timeline details[open]") == 1);
    browser.element(".trail a:last-child").sendKeys(Keys.ENTER);
    Waiting.that("the title has the focus").until(() -> browser.focused().startsWith("H1 carts"));

    browser.follow("Cluster");
    browser.awaitText("reported by n1");
    assertKeyboardReachesEveryControl();
    browser.element(".members tbody button").sendKeys(Keys.ENTER);
    Waiting.that("only one member has colors").until(() -> browser.count(".ring .dim") > 0);
  }
}
