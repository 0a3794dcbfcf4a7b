package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.BuildVersion;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page in a real browser. It needs Chromium and chromedriver. */
@Tag("ring")
class OperatorsPageTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final String MARKUP = "<img src=x onerror=alert(1)>";
  private static final String JSON = "application/json";
  private static final Duration NOTICED = Duration.ofSeconds(10);

  @AutoClose private static Browser browser;

  @BeforeAll
  static void startBrowser() {
    browser = Browser.start();
  }

  @BeforeEach
  void resetBrowser() {
    browser.reset();
  }

  private static String page(NodeProcess node) {
    return "http://" + node.client().address() + "/ui";
  }

  /** Stores a value below {@code /types}. The headers are names and texts in turn. */
  private static void store(String path, String type, String value, String... headers) {
    StoreClient client = JVMS.node(1).client();
    HttpRequest.Builder request =
        client.request("/types/" + path + "?w=all").header("Content-Type", type);
    if (headers.length > 0) request.headers(headers);
    NodeResponse stored = client.send(request.PUT(BodyPublishers.ofString(value)));
    assertThat(stored.isAcknowledged()).as("%s", stored).isTrue();
  }

  private static void openData(String path) {
    browser.open(page(JVMS.node(1)) + "#/types/" + path);
  }

  private static void awaitNames(String... names) {
    Waiting.that("the page lists the names")
        .untilAsserted(() -> assertThat(browser.texts(".records a")).containsExactly(names));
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
    FeedBucket.plain("lost").setFeed(JVMS.clients(), true);
    browser.open(page(JVMS.node(1)));
    browser.awaitText("All 3 members are up.", "n1", "n2", "n3", "3 of 3");
    browser.awaitText("Partitions owned", "Each member stores all");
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
    assertIsSelfContained(JVMS.node(1));

    openData("default/buckets/lost/index?name=age_int&term=7");
    browser.awaitText("Too few replicas can respond", "unreachable");
    assertFitsOnPhone();
    browser.follow("Ask only one replica of each key");
    browser.awaitText("No results. This query has r = 1");
    assertThat(browser.console()).singleElement().asString().contains("503");
    browser.follow("Changes");
    browser.awaitText("Too few members respond", "n2, n3", "The page tries again");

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
    ObjectPath path = ObjectPath.plain(MARKUP, MARKUP).with("w", "all");
    NodeResponse stored =
        client.send(
            client
                .request(path.path())
                .header("Content-Type", "text/html; title=\"" + MARKUP + "\"")
                .headers("X-Riak-Meta-Note", MARKUP, "X-Riak-Index-Note_bin", MARKUP)
                .PUT(BodyPublishers.ofString(MARKUP)));
    assertThat(stored.isAcknowledged()).as("%s", stored).isTrue();

    browser.open(page(JVMS.node(2)) + "#/types/default/buckets");
    Waiting.that("the bucket is listed").until(() -> browser.count(".names a") > 0);
    browser.element(".names a[href*=onerror]").click();
    Waiting.that("the key is listed").until(() -> browser.count(".records a") > 0);
    assertThat(browser.texts(".records td")).containsExactly(MARKUP);
    browser.element(".records a[href*=onerror]").click();
    browser.awaitText("title=\"" + MARKUP);
    assertThat(browser.element("pre").getText()).isEqualTo(MARKUP);
    assertThat(browser.element("input[name=Key]").getDomProperty("value")).isEqualTo(MARKUP);
    assertThat(browser.texts("h1, figure dd")).containsExactly(MARKUP, MARKUP, MARKUP);
    assertThat(browser.count("img[src=x]")).isZero();
    assertFitsOnPhone();
    browser.element(".terms a").click();
    awaitNames(MARKUP);
    assertThat(browser.count("img[src=x]")).isZero();
    assertIsSelfContained(JVMS.node(2));
  }

  @Test
  void showsHashesAndSetsOfRedisAndSavesNothingOverThem() {
    String keys = "default/buckets/page-redis/keys";
    String hashType = "application/vnd.gramme.redis-hash";
    String hash = "\1\4city\4Oslo\4note\3a\nb";
    store(keys + "/ann", hashType, hash);
    store(keys + "/tags", "application/vnd.gramme.redis-set", "\1\3jam\3tea");
    store(
        keys + "/hits",
        "application/vnd.gramme.redis-sorted-set",
        "\1\1a\10@\10\0\0\0\0\0\0\1b\10@\0\0\0\0\0\0\0");
    store(keys + "/torn", hashType, "\1\4city\11Oslo");
    store(keys + "/word", "text/plain", "tea");
    openData(keys);
    browser.awaitText("hash city: Oslo, note: a\\x0Ab", "set jam, tea", "sorted set b: 2, a: 3");
    openData(keys + "/torn");
    browser.awaitText("The value is not text");
    openData(keys + "/ann");
    browser.awaitText("A Redis hash with 2 fields", "city: Oslo");
    assertThat(browser.count("[name=Edit]")).isZero();

    openData(keys + "/word");
    browser.click("Edit");
    browser.awaitText("Your text");
    store(keys + "/word", hashType, hash);
    browser.click("Save");
    browser.awaitText("Your text is not saved", "(a Redis hash)");
    browser.click("Replace it with my text");
    browser.awaitText("does not write or replace hashes");
    assertThat(JVMS.node(2).client().get(ObjectPath.plain("page-redis", "word")).body())
        .isEqualTo(hash);
  }

  @Test
  void losesNeitherChangeWhenAnotherClientWritesDuringEdit() {
    String key = "default/buckets/page-edits/keys/ann";
    Supplier<NodeResponse> stored =
        () -> JVMS.node(2).client().get(ObjectPath.plain("page-edits", "ann"));
    store(key, JSON, "{\"id\":12345678901234567890,\"city\":\"Oslo\"}");
    openData(key);
    browser.click("Edit");
    browser.awaitText("Your text");
    String edited = browser.element("textarea").getDomProperty("value").replace("Oslo", "Rome");
    browser.type("Value", edited);
    store(
        key,
        JSON,
        "{\"city\":\"Bern\"}",
        "X-Riak-Meta-By",
        "bob",
        "X-Riak-Index-n_int",
        "7",
        "X-Gramme-Expires-In",
        "900");

    browser.click("Save");
    browser.awaitText("Your text is not saved", "Bern");
    assertThat(browser.element("textarea").getDomProperty("value")).isEqualTo(edited);
    assertThat(stored.get().body()).contains("Bern");
    assertFitsOnPhone();
    browser.savePictures("conflict");

    browser.click("Replace it with my text");
    browser.awaitText("Rome", "Index entries");
    NodeResponse saved = stored.get();
    assertThat(saved.body()).contains("12345678901234567890", "Rome");
    assertThat(saved.header("X-Riak-Meta-By") + saved.header("X-Riak-Index-n_int"))
        .isEqualTo("bob7");
    assertThat(Integer.parseInt(saved.header("X-Gramme-Expires-In"))).isBetween(1, 900);
    assertIsSelfContained(JVMS.node(1));
  }

  @Test
  void createsResolvesIndexesAndDeletesRecord() {
    String keys = "siblings/buckets/page-records/keys";
    openData(keys);
    browser.click("New key");
    browser.awaitText("Your text");
    browser.type("Name", "ann");
    browser.type("Value", "{\"age\":34,\"city\":\"Oslo\"}");
    browser.click("Save");
    browser.awaitText("Download");

    store(keys + "/ann", JSON, "{\"age\":34,\"city\":\"Rome\"}");
    openData(keys + "/ann");
    browser.click("Keep this one");
    browser.click("Yes");
    Waiting.that("one sibling is left").until(() -> browser.count("figure") == 1);

    openData(keys);
    awaitNames("ann");
    assertThat(browser.texts(".records thead th")).containsExactly("Key", "age", "city");
    browser.element(".records button").click();
    browser.savePictures("declaration");
    browser.click("Declare the index");
    browser.awaitText("/age, built");
    assertFitsOnPhone();
    browser.savePictures("records");
    browser.follow("age_num");
    browser.awaitText("Up to");
    browser.type("Term", "34", Keys.ENTER);
    awaitNames("ann");

    browser.follow("ann");
    browser.click("Delete");
    browser.click("Yes");
    browser.awaitText("This key is deleted");
  }

  @Test
  void showsSiblingsAndBinaryValues() {
    ObjectPath path = ObjectPath.siblings("carts", "page");
    StoreClient client = JVMS.node(1).client();
    assertThat(client.put(path, "milk").isAcknowledged()).isTrue();
    assertThat(client.put(path, "\0\1\2").isAcknowledged()).isTrue();
    browser.open(page(JVMS.node(1)) + "#" + path.path());
    browser.awaitText("This key has 2 siblings", "milk", "00 01 02", "Responses of the replicas");
    assertFitsOnPhone();
    browser.savePictures("siblings");
  }

  @Test
  void marksLinesInWhichSiblingsDiffer() {
    String key = "siblings/buckets/carts/keys/marked";
    store(key, JSON, "{\"owner\":\"ann\",\"milk\":1}");
    store(key, JSON, "{\"owner\":\"ann\",\"milk\":1,\"tea\":2}");
    openData(key);
    browser.awaitText("This key has 2 siblings");
    assertThat(browser.texts("pre mark")).containsExactly("  \"tea\": 2\n");
    assertThat(browser.element("figure").getLocation().y)
        .isEqualTo(browser.element("figure + figure").getLocation().y);
  }

  @Test
  void formatsJsonWithoutChangingItAndCutsLargeValues() {
    String keys = "default/buckets/page-values/keys/";
    store(keys + "json", JSON, "{\"9\":12345678901234567890,\"1\":[1.10,{}],\"1\":\"\\\",{\"}");
    openData(keys + "json");
    browser.awaitText("Download");
    assertThat(browser.texts("pre"))
        .containsExactly(
            """
            {
              "9": 12345678901234567890,
              "1": [
                1.10,
                {}
              ],
              "1": "\\",{"
            }\
            """);

    store(keys + "deep", JSON, "[".repeat(100_000) + "]".repeat(100_000));
    browser.type("Key", "deep", Keys.ENTER);
    browser.awaitText("200 kB", "This is only the beginning.");
    assertThat(browser.texts("pre").get(0)).hasSize(64_000);
    assertFitsOnPhone();
  }

  @Test
  void showsTypesAndTheValuesOfDataTypes() {
    update("counter", "9007199254740993");
    update("hll", "{\"add_all\":[\"a\",\"b\"]}");
    update("gset", "{\"add\":\"%s\"}".formatted(MARKUP));
    update(
        "map",
        """
        {"update":{"paid_flag":"enable","tags_set":{"add_all":["new","gift"]},
          "owner_map":{"update":{"name_register":"Ann","visits_counter":9007199254740993}}}}\
        """);
    browser.open(page(JVMS.node(1)));
    browser.follow("Data");
    browser.awaitText("page-map\tmap\tmerged\t3\tnever", "siblings\tvalues\tkept as siblings");
    assertFitsOnPhone();
    for (String link : List.of("page-map", "shop", "ann")) browser.follow(link);
    browser.awaitText("Download");
    assertThat(browser.element(".datatype").getText().replaceAll("\\s+", " "))
        .isEqualTo(
            "owner map name register Ann visits counter 9007199254740993"
                + " paid flag enabled tags set gift new 2 elements");
    assertFitsOnPhone();
    browser.element(".properties summary").click();
    browser.awaitText("datatype\nmap");

    browser.type("Type", "page-counter", Keys.ENTER);
    browser.awaitText("data type counter", "9007199254740993");
    browser.type("Type", "page-hll", Keys.ENTER);
    browser.awaitText("about 2 distinct elements");
    browser.type("Type", "page-gset", Keys.ENTER);
    browser.awaitText(MARKUP, "1 element");
    assertIsSelfContained(JVMS.node(1));
  }

  /** Creates a bucket type with a data type, and updates one key in it. */
  private static void update(String dataType, String operation) {
    StoreClient client = JVMS.node(1).client();
    String type = "/types/page-" + dataType;
    String properties = "{\"props\":{\"datatype\":\"" + dataType + "\"}}";
    assertThat(client.post(type, properties).status()).isEqualTo(204);
    assertThat(client.post(type + "/buckets/shop/datatypes/ann?w=all", operation).status())
        .isEqualTo(204);
  }

  @Test
  void createsTypeAndMapAndSendsOnlyTheDifferencesOfAnEdit() {
    createTypeOfMaps("page-carts");
    browser.awaitText("No buckets found.");
    createTypeOfMaps("page-carts");
    browser.awaitText("the bucket type exists");
    openData("page-carts/buckets/shop/keys/ann");
    browser.awaitText("This key does not exist.");
    edit("Create", "{'n':1}");
    browser.click("Save");
    browser.awaitText("The name “n” must end with _counter");
    browser.type("Value", json("{'n_counter':5,'tags_set':['a','b'],'old_flag':true}"));
    browser.click("Save");

    edit("Edit", "{'n_counter':9007199254740998,'tags_set':['c'],'of_map':{'id_register':'7'}}");
    StoreClient client = JVMS.node(1).client();
    String map = "/types/page-carts/buckets/shop/datatypes/ann";
    String concurrent = json("{'update':{'n_counter':1,'tags_set':{'add':'a'}}}");
    assertThat(client.post(map + "?w=all", concurrent).status()).isEqualTo(204);
    assertFitsOnPhone();
    browser.click("Save");
    browser.awaitText("9007199254740999");
    assertThat(client.send(client.request(map)).body())
        .contains(json("'of_map':{'id_register':'7'},'tags_set':['a','c']"))
        .doesNotContain("_flag");
  }

  @Test
  void countsOnceAndKeepsExpiryWhenTheResponseToAnEditOfAMapIsLost() {
    StoreClient client = JVMS.node(1).client();
    client.post("/types/page-visits", json("{'props':{'datatype':'map'}}"));
    String map = "/types/page-visits/buckets/shop/datatypes/ann";
    client.send(
        client
            .request(map + "?w=all")
            .headers("Content-Type", JSON, "X-Gramme-Expires-In", "900")
            .POST(BodyPublishers.ofString(json("{'update':{'n_counter':5}}"))));
    openData("page-visits/buckets/shop/keys/ann");
    edit("Edit", "{'n_counter':7}");
    browser.repeatAndLosePosts();
    browser.click("Save");
    browser.awaitText("The change is not confirmed, and may be stored.");
    browser.click("Save");
    browser.awaitText("The page does not send a change twice.");
    NodeResponse stored = client.send(client.request(map));
    assertThat(stored.body()).contains(json("{'n_counter':7}"));
    assertThat(Integer.parseInt(stored.header("X-Gramme-Expires-In"))).isBetween(1, 902);
  }

  private static void createTypeOfMaps(String name) {
    browser.open(page(JVMS.node(1)) + "#/types");
    browser.awaitText("New type");
    browser.element(".new-type summary").click();
    browser.type("Name", name);
    browser.element("[name=Content]").sendKeys("maps");
    browser.click("Create the type");
    browser.click("Yes");
  }

  private static void edit(String button, String text) {
    browser.click(button);
    browser.awaitText("Your text");
    browser.type("Value", json(text));
  }

  private static String json(String withApostrophes) {
    return withApostrophes.replace('\'', '"');
  }

  @Test
  void colorsJsonAndNamesTheLineOfAFault() {
    openData("default/buckets/page-faults/keys/ann");
    edit("Create", "{\n'city': 'Oslo'\n  'age': 34\n}");
    browser.click("Save");
    browser.awaitText("line 3, column 3 needs a comma or }");
    assertThat(browser.texts(".faulty")).containsExactly(json("  'age': 34"));
    assertThat(List.of(".name", ".string", ".literal"))
        .map(part -> browser.element(".lines " + part).getCssValue("color"))
        .doesNotHaveDuplicates();
  }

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
    browser.type("Lifetime", "90");
    browser.element("[name=Unit]").sendKeys("minutes");
    browser.click("Set the expiry");
    browser.awaitText("after 90 minutes");
    assertThat(client.send(client.request("/types/page-counts/buckets/b/props")).body())
        .contains(json("'gramme_expires_in':5400"));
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
        .untilAsserted(
            () ->
                assertThat(browser.texts(".key:has(.dashed) b")).anyMatch(it -> it.matches(rate)));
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
        .untilAsserted(
            () ->
                assertThat(browser.texts(".changes tbody tr"))
                    .anySatisfy(row -> assertThat(row).contains(key).contains(texts)));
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

  private static void assertKeyboardReachesEveryControl() {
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
