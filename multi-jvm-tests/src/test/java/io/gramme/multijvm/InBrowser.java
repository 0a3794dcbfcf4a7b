package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The web console of a shared ring in a real browser. It needs Chromium and chromedriver. */
abstract class InBrowser {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  static final String MARKUP = "<img src=x onerror=alert(1)>";
  static final String JSON = "application/json";
  static final Duration NOTICED = Duration.ofSeconds(10);

  @AutoClose static Browser browser;

  @BeforeAll
  static void startBrowser() {
    browser = Browser.start();
  }

  @BeforeEach
  void resetBrowser() {
    browser.reset();
  }

  static String page(NodeProcess node) {
    return "http://" + node.client().address() + "/ui";
  }

  /** Stores a value below {@code /types}. The headers are names and texts in turn. */
  static void store(String path, String type, String value, String... headers) {
    storeBytes(path, type, value.getBytes(StandardCharsets.UTF_8), headers);
  }

  static void storeBytes(String path, String type, byte[] value, String... headers) {
    StoreClient client = JVMS.node(1).client();
    String quorum = path.contains("?") ? "" : "?w=all";
    HttpRequest.Builder request =
        client.request("/types/" + path + quorum).header("Content-Type", type);
    if (headers.length > 0) request.headers(headers);
    NodeResponse stored = client.send(request.PUT(BodyPublishers.ofByteArray(value)));
    assertThat(stored.isAcknowledged()).as("%s", stored).isTrue();
  }

  static void openData(String path) {
    browser.open(page(JVMS.node(1)) + "#/types/" + path);
  }

  /** Reads a value below {@code /types}. */
  static NodeResponse stored(String path) {
    StoreClient client = JVMS.node(2).client();
    return client.send(client.request("/types/" + path));
  }

  /** Opens the editor of a key. */
  static void edit(String path) {
    openData(path);
    browser.click("Edit");
    browser.awaitText("Your text");
  }

  static PageRequests requests() {
    return new PageRequests(browser);
  }

  static void awaitNames(String... names) {
    Waiting.that("the page lists the names")
        .untilAsserted(() -> assertThat(browser.texts(".records a")).containsExactly(names));
  }

  static void awaitSoon(Runnable assertions) {
    Awaitility.await().atMost(NOTICED).ignoreExceptions().untilAsserted(assertions::run);
  }

  /** The first line of {@code scripts/gramme status --cluster}. */
  static String headline(NodeProcess node) {
    return new Operator(node).clusterStatus().lines().findFirst().orElse("");
  }

  void assertFitsOnPhone() {
    browser.resize(390, 844);
    assertThat(browser.excessWidth()).isZero();
    browser.resize(1280, 900);
  }

  void assertIsSelfContained(NodeProcess node) {
    assertIsSelfContained("http://" + node.client().address());
  }

  void assertIsSelfContained(String origin) {
    assertThat(browser.console()).isEmpty();
    assertThat(browser.servers()).containsExactly(origin);
  }

  static String json(String withApostrophes) {
    return withApostrophes.replace('\'', '"');
  }

  static void assertKeyboardReachesEveryControl() {
    Set<String> controls = browser.controls();
    assertThat(controls).hasSizeGreaterThan(8);
    Set<String> reached = new HashSet<>();
    for (int i = 0; i < 2 * controls.size() && !reached.containsAll(controls); i++) {
      browser.press(Keys.TAB);
      assertThat(browser.isFocusVisible()).as(browser.focused()).isTrue();
      reached.add(browser.focused());
    }
    assertThat(reached).containsAll(controls);
  }
}
