package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The web console shows and edits the value of a key. */
@Tag("console")
class KeyViewTest extends InBrowser {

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
    browser.click("Yes");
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
    browser.click("Yes");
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
    browser.awaitText("No buckets found.", "store a key");
    createTypeOfMaps("page-carts");
    browser.awaitText("A bucket type with this name exists already.");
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
    requests().repeatAndLosePosts();
    browser.click("Save");
    browser.awaitText("The change is not confirmed, and may be stored.");
    browser.click("Save");
    browser.awaitText("The console does not send a change twice.");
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
}
