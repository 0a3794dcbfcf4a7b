package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.model.BuildVersion;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The page for operators in a real browser. It needs Chromium and chromedriver. */
class OperatorsPageTest {

  @RegisterExtension static final Jvms JVMS = Jvms.three();

  private static final String MARKUP = "<img src=x onerror=alert(1)>";
  private static final Duration NOTICED = Duration.ofSeconds(10);

  private Browser browser;

  @BeforeEach
  void startBrowser() {
    browser = Browser.start();
    browser.resize(1280, 900);
  }

  @AfterEach
  void closeBrowser() {
    if (browser != null) browser.close();
  }

  private static String page(NodeProcess node) {
    return "http://" + node.client().address() + "/ui";
  }

  private void awaitText(String... texts) {
    Waiting.that("the page shows " + String.join(", ", texts))
        .untilAsserted(() -> assertThat(browser.text()).contains(texts));
  }

  private static void awaitSoon(Runnable assertions) {
    Awaitility.await().atMost(NOTICED).ignoreExceptions().untilAsserted(assertions::run);
  }

  /** The first line of {@code scripts/gramme status --cluster}. */
  private static String headline(NodeProcess node) {
    return new Operator(node).clusterStatus().lines().findFirst().orElse("");
  }

  private void assertFitsOnPhone() {
    browser.resize(390, 844);
    assertThat(browser.excessWidth()).isZero();
    browser.resize(1280, 900);
  }

  private void assertIsSelfContained(NodeProcess node) {
    assertIsSelfContained("http://" + node.client().address());
  }

  private void assertIsSelfContained(String origin) {
    assertThat(browser.console()).isEmpty();
    assertThat(browser.servers()).containsExactly(origin);
  }

  @Test
  void showsProblemOfKilledNodeUntilItReturns() {
    NodeProcess killed = JVMS.node(3);
    browser.open(page(JVMS.node(1)));
    awaitText("All 3 members are up.", "n1", "n2", "n3", "3 of 3");
    assertThat(browser.element("h1").getText()).isEqualTo(headline(JVMS.node(1)));
    String problem = killed.id() + " is unreachable.";
    assertThat(browser.text()).doesNotContain(problem);

    killed.kill();
    awaitSoon(
        () -> {
          assertThat(browser.text()).contains(problem, "2 of 3");
          assertThat(browser.element(".problems code").getText()).contains(" start");
        });
    assertFitsOnPhone();
    browser.savePictures("unreachable");

    JVMS.node(2).kill();
    awaitSoon(
        () -> {
          assertThat(browser.element("h1").getText())
              .startsWith("1 of 3 members is up. Requests for some keys fail.");
          assertThat(browser.count(".problems li.critical")).isEqualTo(2);
        });
    browser.savePictures("two-unreachable");

    Waiting.that("the page shows the failed requests")
        .untilAsserted(
            () -> {
              for (int i = 0; i < 3; i++)
                JVMS.node(1).client().put(ObjectPath.plain("lost", "key"), "milk");
              assertThat(browser.text())
                  .contains("Requests fail at n1: too few replicas", "bucket lost");
              assertThat(browser.element(".key:has(.errors) b").getText()).isNotEqualTo("0/s");
            });
    assertFitsOnPhone();
    browser.savePictures("errors");

    JVMS.startAll();
    awaitText("All 3 members are up.");
    assertThat(browser.text()).doesNotContain(problem);
    assertIsSelfContained(JVMS.node(1));
  }

  @Test
  void showsProcessBuildAndBackupOfEachMemberAndChartsWithAxes() {
    browser.open(page(JVMS.node(1)));
    Waiting.that("the page shows all figures")
        .untilAsserted(
            () -> {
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
  void showsStoredNamesAndValuesAsText() {
    StoreClient client = JVMS.node(1).client();
    ObjectPath path = ObjectPath.plain(MARKUP, MARKUP);
    NodeResponse stored =
        client.send(
            client
                .request(path.path())
                .header("Content-Type", "text/plain; title=\"" + MARKUP + "\"")
                .PUT(BodyPublishers.ofString(MARKUP)));
    assertThat(stored.isAcknowledged()).as("%s", stored).isTrue();

    browser.open(page(JVMS.node(2)) + "#/types/default/buckets");
    Waiting.that("the bucket is listed").until(() -> browser.count(".names a") > 0);
    browser.element(".names a[href*=onerror]").click();
    Waiting.that("the key is listed").until(() -> browser.count(".names a[href*='/keys/']") > 0);
    browser.element(".names a[href*=onerror]").click();
    awaitText("title=\"" + MARKUP);
    assertThat(browser.element("pre").getText()).isEqualTo(MARKUP);
    assertThat(browser.element("input[name=Key]").getDomProperty("value")).isEqualTo(MARKUP);
    assertThat(browser.count("img[src=x]")).isZero();
    assertFitsOnPhone();
    assertIsSelfContained(JVMS.node(2));
  }

  @Test
  void showsSiblingsAndBinaryValues() {
    ObjectPath path = ObjectPath.siblings("carts", "page");
    StoreClient client = JVMS.node(1).client();
    assertThat(client.put(path, "milk").isAcknowledged()).isTrue();
    assertThat(client.put(path, "\0\1\2").isAcknowledged()).isTrue();
    browser.open(page(JVMS.node(1)) + "#" + path.path());
    awaitText("This key has 2 siblings", "milk", "00 01 02", "Responses of the replicas");
    assertFitsOnPhone();
    browser.savePictures("siblings");
  }

  @Test
  void linksToOtherMembersWhenItsNodeStops() {
    NodeProcess stopped = JVMS.node(2);
    browser.open(page(stopped));
    awaitText("All 3 members are up.");
    stopped.kill();
    awaitText("n2 has not responded for");
    browser.savePictures("stopped");
    browser.element("a[href='" + page(JVMS.node(1)) + "']").click();
    awaitText("reported by n1");
  }

  @Test
  void refreshKeepsWhatTheOperatorTypes() {
    browser.open(page(JVMS.node(1)));
    awaitText("All 3 members are up.");
    browser.element("input[name=Bucket]").sendKeys("carts");
    browser.element("input[type=search]").sendKeys("n2");
    long before = browser.refreshes();
    assertThat(browser.count(".members tbody tr")).isEqualTo(1);
    Waiting.that("the page has new data").until(() -> browser.refreshes() > before + 1);
    assertThat(browser.element("input[name=Bucket]").getDomProperty("value")).isEqualTo("carts");
    assertThat(browser.count(".members tbody tr")).isEqualTo(1);
  }

  @Test
  void worksBehindProxyWithPrefix() throws IOException {
    ObjectPath path = ObjectPath.plain("carts", "proxied");
    assertThat(JVMS.node(1).client().put(path, "milk and bread").isAcknowledged()).isTrue();
    try (PrefixProxy proxy = PrefixProxy.start(JVMS.node(1).client())) {
      // The node redirects the path with a slash at its end.
      browser.open(proxy.address() + "/ui/#" + path.path());
      awaitText("All 3 members are up.", "milk and bread", "Responses of the replicas");
      browser.open(proxy.address() + "/ui#/types/default/buckets/carts/keys");
      awaitText("proxied");
      browser.element(".names a[href$=proxied]").click();
      awaitText("milk and bread");
      assertIsSelfContained(proxy.origin());
    }
  }

  @Test
  void keyboardReachesEveryControl() {
    assertThat(JVMS.node(1).client().put(ObjectPath.plain("carts", "tab"), "milk").isAcknowledged())
        .isTrue();
    browser.open(page(JVMS.node(1)) + "#" + ObjectPath.plain("carts", "tab").path());
    awaitText("All 3 members are up.", "Responses of the replicas");
    Set<String> controls = browser.controls();
    assertThat(controls).hasSizeGreaterThan(10);
    Set<String> reached = new HashSet<>();
    for (int i = 0; i < 2 * controls.size() && !reached.containsAll(controls); i++) {
      browser.press(Keys.TAB);
      assertThat(browser.isFocusVisible()).as(browser.focused()).isTrue();
      reached.add(browser.focused());
    }
    assertThat(reached).containsAll(controls);

    browser.element(".members tbody button").sendKeys(Keys.ENTER);
    Waiting.that("only one member has colors").until(() -> browser.count(".ring .dim") > 0);
    browser.element(".timeline summary").sendKeys(Keys.ENTER);
    Waiting.that("the events are open").until(() -> browser.count(".timeline details[open]") == 1);
  }
}
