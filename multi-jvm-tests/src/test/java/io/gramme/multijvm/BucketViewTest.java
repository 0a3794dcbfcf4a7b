package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The web console lists buckets, their keys and their changes. */
@Tag("console")
class BucketViewTest extends InBrowser {

  @Test
  void setsExpiryOfBucketAndCountsTheKeysOfEachBucket() {
    StoreClient client = JVMS.node(1).client();
    client.post("/types/page-counts", json("{'props':{}}"));
    for (String key : List.of("a/keys/1", "b/keys/1", "b/keys/2"))
      store("page-counts/buckets/" + key, JSON, "{}");
    openData("page-counts/buckets");
    browser.click("Count the keys");
    browser.awaitText("a\n1 key\nb\n2 keys");

    browser.follow("b");
    browser.awaitText("Change the expiry");
    browser.element(".expiry summary").click();
    browser.type("TTL", "90");
    browser.element("[name=Unit]").sendKeys("minutes");
    browser.click("Set the expiry");
    browser.awaitText("after 90 minutes");
    assertThat(client.send(client.request("/types/page-counts/buckets/b/props")).body())
        .contains(json("'gramme_expires_in':5400"));
  }

  @Test
  void namesKnownIndexesWhenQueryHasAnUnknownOne() {
    String bucket = "default/buckets/page-typos/";
    store(bucket + "keys/ann", JSON, "{}", "X-Riak-Index-city_bin", "Oslo");
    openData(bucket + "index?name=ctiy_bin&term=Oslo");
    browser.awaitText("No results.", "finds no index “ctiy_bin”");
    browser.follow("city_bin");
    awaitNames("ann");
    browser.type("Term", "Rome", Keys.ENTER);
    browser.awaitText("No results.");
    assertThat(browser.text()).doesNotContain("finds no index");
  }

  @Test
  void asksForTheBucketOfAKeyAndOffersNoKeyInATypeOfSets() {
    JVMS.node(1).client().post("/types/page-empty", json("{'props':{'datatype':'set'}}"));
    openData("page-empty/buckets");
    browser.awaitText("No buckets found. A bucket begins when a client updates one of its keys.");
    browser.type("Key", "ann", Keys.ENTER);
    assertThat(browser.focused()).contains("Bucket");
    assertThat(browser.element("[name=Bucket]").getDomProperty("validationMessage"))
        .isEqualTo("Enter the bucket of this key.");
    browser.type("Bucket", "shop", Keys.ENTER);
    browser.awaitText("This key does not exist.");
  }

  @Test
  void showsSixteenColumnsIn1400Pixels() {
    String keys = "default/buckets/page-wide/keys";
    String film =
        IntStream.range(0, 16)
            .mapToObj(i -> json("'Field number " + i + "':'Jun 12 1998'"))
            .collect(Collectors.joining(",", "{", "}"));
    store(keys + "/film", JSON, film);
    browser.resize(1400, 900);
    openData(keys);
    browser.awaitText("Field number 15");
    assertThat(browser.element(".records").getDomProperty("scrollWidth"))
        .isEqualTo(browser.element(".records").getDomProperty("clientWidth"));
    assertFitsOnPhone();
  }

  @Test
  void filtersKeysOfAnyBytesByPrefix() {
    String keys = "default/buckets/page-bytes/keys";
    String longKey = "x".repeat(4096);
    for (String key : List.of("b", "a%FF%FF", "a%0A", "a", "%C3%A4+%2B", ".a", "-%FF%FF", longKey))
      store(keys + "/" + key, "text/plain", "value of " + key);
    openData(keys);
    String cut = "x".repeat(60) + "…" + "x".repeat(60);
    awaitNames("-\\xFF\\xFF", ".a", "a", "a\\x0A", "a\\xFF\\xFF", "b", cut, "ä +");
    assertFitsOnPhone();
    browser.type("Prefix", "a", Keys.ENTER);
    awaitNames("a", "a\\x0A", "a\\xFF\\xFF");
    assertThat(browser.focused()).contains("Prefix");
    browser.type("Prefix", ".", Keys.ENTER);
    awaitNames(".a");
    browser.type("Prefix", "a\\xff", Keys.ENTER);
    awaitNames("a\\xFF\\xFF");
    browser.follow("a\\xFF\\xFF");
    browser.awaitText("value of a%FF%FF");
    assertIsSelfContained(JVMS.node(1));
  }

  @Test
  void showsKeysAndResultsInPagesWithAddresses() {
    String bucket = "default/buckets/page-orders/";
    String[] keys =
        IntStream.rangeClosed(100, 201).mapToObj(i -> "order-" + i).toArray(String[]::new);
    for (int i = 0; i < keys.length; i++) {
      String[] entries = {
        "X-Riak-Index-sum_int", "" + i, "X-Riak-Index-town_bin", "town " + i % 50
      };
      store(bucket + "keys/" + keys[i], JSON, "{}", entries);
    }
    openData(bucket + "keys");
    awaitNames(List.of(keys).subList(0, 100).toArray(String[]::new));
    browser.awaitText("The bucket has 102 keys.");
    browser.follow("Next page");
    awaitNames("order-200", "order-201");

    browser.follow("Index query");
    browser.follow("town 0");
    awaitNames("order-100", "order-150", "order-200");
    browser.type("Up to", "town 9");
    browser.type("Expression", "n 4+$", Keys.ENTER);
    awaitNames("order-104", "order-154", "order-144", "order-194");
    assertThat(browser.texts(".records .term"))
        .containsExactly("town 4", "town 4", "town 44", "town 44");
    assertFitsOnPhone();
    String shared = browser.address();
    assertIsSelfContained(JVMS.node(1));

    browser.type("Index", "sum_int");
    browser.type("Term", "1");
    browser.type("Up to", "1000", Keys.ENTER);
    browser.awaitText("The node rejected the request as invalid.", "an index of integers");
    browser.type("Expression", Keys.ENTER);
    browser.awaitText("100 results on this page.");
    browser.follow("Next page");
    awaitNames("order-201");
    browser.back();
    browser.awaitText("100 results on this page.");
    assertThat(browser.texts(".records .term")).containsSequence("9", "10");

    browser.open(shared);
    awaitNames("order-104", "order-154", "order-144", "order-194");
    assertThat(browser.element("[name=Expression]").getDomProperty("value")).isEqualTo("n 4+$");
    assertKeyboardReachesEveryControl();
  }

  @Test
  void showsChangesAsTheyHappenUntilUserLeaves() {
    FeedBucket bucket = new FeedBucket("siblings", "page-changes");
    String keys = "siblings/buckets/page-changes/keys/";
    NodeProcess node = JVMS.node(1);
    openData("siblings/buckets/page-changes/changes");
    browser.awaitText(
        "has no change feed", "props --type siblings page-changes gramme_changes=true");
    assertFitsOnPhone();
    browser.savePictures("no-feed");
    browser.click("Turn on the feed");
    browser.click("Yes");
    browser.awaitText("Changes appear here as they happen.");
    assertThat(browser.console()).singleElement().asString().contains("409");

    store(keys + "536365", JSON, "{\"9\":12345678901234567890,\"1\":[1.10]}");
    awaitChange("536365", "{\"9\":12345678901234567890,\"1\":[1.10]}");
    store(keys + "a%FF", "text/html", MARKUP);
    store(keys + "a%FF", "text/plain", "\0");
    awaitChange("a\\xFF", "2 siblings", MARKUP, "binary value");
    store(keys + "large", "text/plain", "x".repeat(100_000));
    awaitChange("large", "x".repeat(200) + "…");
    assertThat(bucket.delete(node.client(), "536365").status()).isEqualTo(204);
    awaitChange("536365", "deleted or expired");
    assertFitsOnPhone();
    browser.savePictures("changes");
    assertKeyboardReachesEveryControl();

    togglePause(node, 0);
    for (int i = 0; i < 101; i++) store(keys + "order-" + i, JSON, "{}");
    assertThat(browser.text()).doesNotContain("order-");
    togglePause(node, 1);
    browser.awaitText("order-100", "The latest 100 of");
    assertThat(browser.count(".changes tbody tr")).isEqualTo(100);
    assertIsSelfContained(node);

    togglePause(node, 0);
    bucket.setFeed(JVMS.clients(), false);
    bucket.setFeed(JVMS.clients(), true);
    browser.element("[name=Pause]").sendKeys(Keys.ENTER);
    browser.awaitText("Changes may be missing", "Choose “Begin again”");
    beginAgain();
    assertThat(browser.count(".changes")).isZero();

    awaitWaitingRequests(node, 1);
    browser.follow("Keys");
    awaitWaitingRequests(node, 0);
  }

  private static void beginAgain() {
    browser.element("[name='Begin again']").sendKeys(Keys.ENTER);
    browser.awaitText("Changes appear here as they happen.");
  }

  private static void togglePause(NodeProcess node, int waitingAfter) {
    awaitWaitingRequests(node, 1 - waitingAfter);
    browser.element("[name=Pause]").sendKeys(Keys.ENTER);
    awaitWaitingRequests(node, waitingAfter);
  }

  /** A request that the page does not end would wait for longer than this method. */
  private static void awaitWaitingRequests(NodeProcess node, int count) {
    awaitSoon(() -> assertThat(node.waitingRequests()).isEqualTo(count));
  }

  /** An earlier change can arrive again, so this one need not be the first in the list. */
  private static void awaitChange(String key, String... texts) {
    Waiting.that("the page shows a change of " + key)
        .untilAsserted(() ->
            assertThat(browser.texts(".changes tbody tr"))
                .anySatisfy(row -> assertThat(row).contains(key).contains(texts)));
  }
}
