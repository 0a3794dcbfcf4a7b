package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Document.Block;
import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs the documented commands on one development cluster, and compares their results. Commands
 * that take minutes run in a short form. The measuring programs belong to the long tests.
 */
@TestMethodOrder(OrderAnnotation.class)
@Tag("tools")
@Tag("long-form")
class ReadmeTest {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Document README = Document.read(ROOT, "README.md");
  private static final Document EXAMPLES = Document.read(ROOT, "docs/start/tour.md");
  private static final Document CLIENT = Document.read(ROOT, "docs/use/java-client.md");
  private static final Document RING_CHANGES = Document.read(ROOT, "docs/operate/ring.md");
  private static final Document INSTALL = Document.read(ROOT, "docs/operate/install.md");
  private static final Document MEASURING = Document.read(ROOT, "docs/develop/measuring.md");
  private static final Document THREE_HOSTS =
      Document.read(ROOT, "conf/sample-three-hosts/README.md");

  private static final Set<String> MEASURING_PAGES =
      Set.of("docs/develop/measuring.md", "docs/develop/ring-lab.md");
  private static final Pattern MEASURING_SCRIPT =
      Pattern.compile("scripts/(bench|compare|fuzz|measure-.*|ring-lab|ycsb)");

  private static final String JAVA =
      "java -XX:TieredStopAtLevel=1 -cp 'api-http/target/gramme-0.4.0/lib/*'";

  private static DocumentationRun run;

  @BeforeAll
  static void begin() throws IOException {
    run = DocumentationRun.begin(ROOT);
  }

  @AfterAll
  static void end() {
    run.end();
  }

  @Test
  @Order(1)
  void demoFindsEveryOrderAndServesWithoutOneNode() {
    List<String> lines = run.markAsTyped(README.block("scripts/demo"));
    List<Outcome> outcomes = lines.stream().limit(3).map(run::typed).toList();
    assertThat(outcomes.get(0).text())
        .contains("200 invoices", "mismatches   0", address(0) + "/ui", address(1), address(2))
        .containsPattern("ten largest orders.*\\n.*\\n(\\d+\\t\\d+\\n){10}\\n");
    assertThat(outcomes.get(2).text().lines())
        .allMatch(line -> line.contains("\"customer\":\"13047\""))
        .map(ReadmeTest::keyOf)
        .containsExactly("536367", "536368", "536369");
    String greeting = "/buckets/tour/keys/greeting";
    run.typed("curl -X PUT -H 'Content-Type: text/plain' -d hello 127.0.0.1:8098" + greeting);
    assertThat(run.typed("curl -i 127.0.0.1:8100" + greeting).text())
        .contains("200 OK", "X-Riak-Vclock: ", "X-Gramme-Ring: 1", "hello");
    assertThat(run.typed("scripts/load-orders").text())
        .contains("100 invoices", "mismatches   0")
        .doesNotContain(address(1));
    lines.stream().skip(3).forEach(run::typed);
  }

  @Test
  @Order(2)
  void programsInPythonAndJavaScriptReplaceSiblingsByTheirUnion() throws IOException {
    Document page = Document.read(ROOT, "docs/use/clients.md");
    Files.writeString(ROOT.resolve("target/cart.py"), page.block("import json").text());
    Files.writeString(ROOT.resolve("target/cart.mjs"), page.block("/** Returns").text());
    List<String> lines =
        run.markAsTyped(page.block("curl")).stream().map(line -> "cd target && " + line).toList();
    assertThat(last(lines.stream().map(run::typed).toList())).isEqualTo("bread, jam, milk, tea\n");

    for (String program : List.of("python3 target/cart.py", "node target/cart.mjs")) {
      String key = program.substring(0, 4);
      String cart = " http://127.0.0.1:8098/types/siblings/buckets/carts/keys/%2B" + key;
      String add = program + " 127.0.0.1:8098 +" + key;
      assertThat(run.typed(add + " tea").text()).isEqualTo("tea\n");
      // The delete has not seen the second value, so that the siblings include a tombstone.
      run.typed("context=$(curl -I" + cart + " | tr -d '\\r' | grep X-Riak-Vclock)");
      run.typed("curl -X PUT -H 'Content-Type: application/json' -d '[\"milk\"]'" + cart);
      run.typed("curl -X DELETE -H \"$context\"" + cart);
      assertThat(run.typed(add + " jam").text()).isEqualTo("jam, milk\n");
      assertThat(run.typed("curl -i" + cart).text()).contains("200 OK");
      assertThat(run.typed(add + " salt").text()).isEqualTo("jam, milk, salt\n");
    }
  }

  @Test
  @Order(2)
  void clientsOfRiakForJavaAndJavaScriptAddToOneCart() throws IOException {

    run.typed("curl -X PUT -d jam http://127.0.0.1:8098/types/siblings/buckets/carts/keys/fay");
    run.typed("curl -X PUT -d tea http://127.0.0.1:8098/types/siblings/buckets/carts/keys/fay");
    String java =
        "java -XX:TieredStopAtLevel=1 --add-opens java.base/java.nio=ALL-UNNAMED"
            + " --add-opens java.base/sun.nio.ch=ALL-UNNAMED -cp "
            + System.getProperty("java.class.path");

    assertThat(add("milk", java, "Cart.java")).contains("[jam, milk, tea]");
    assertThat(add("salt", "node", "basho.js")).contains("jam,milk,salt,tea\n");
    assertThat(add("bread", "node", "no-riak.js")).isEqualTo("bread,jam,milk,salt,tea\n");
    assertThat(run.typed("scripts/gramme get --type siblings carts/fay").text())
        .isEqualTo("bread,jam,milk,salt,tea");
  }

  /** Runs an example in this module, where Maven has installed the packages from npm. */
  private static String add(String article, String runtime, String name) throws IOException {
    String source =
        Files.readString(ROOT.resolve("examples/riak/" + name))
            .replace("8087", Integer.toString(run.shell().ports().pb(0)));
    Path file = Files.writeString(run.shell().room().resolve(name), source);
    return run.typed(runtime + " " + file + " " + article).text();
  }

  @Test
  @Order(2)
  void declaredIndexFindsEarlierValue() {
    List<Outcome> outcomes =
        run.typed(Document.read(ROOT, "docs/use/indexes.md").block("scripts/gramme put"));
    assertThat(outcomes.get(2).text()).contains("\"key\":\"ann\"", "Oslo");
    assertThat(last(outcomes)).isEqualTo("{\"count\":1}");
  }

  @Test
  @Order(2)
  void queriesFindKeysByTermAndRange() {
    List<Outcome> outcomes =
        run.typed(Document.read(ROOT, "docs/use/indexes.md").block("curl -X PUT -d tea"));
    assertThat(outcomes.get(2).text()).isEqualTo("{\"keys\":[\"ann\",\"bob\"]}");
    assertThat(last(outcomes)).isEqualTo("{\"results\":[{\"9\":\"bob\"},{\"34\":\"ann\"}]}");
  }

  @Test
  @Order(3)
  void keepsBothConcurrentWrites() {
    String shown = last(run.typed(EXAMPLES.block("cart=")));
    assertThat(shown).contains("300 Multiple Choices", "milk", "bread");
    assertThat(last(run.typed(EXAMPLES.block("context=$(")))).isEqualTo("milk and bread");
  }

  @Test
  @Order(4)
  void commandLineResolvesSiblings() {
    List<Outcome> outcomes =
        run.typedIn("keys", Document.read(ROOT, "docs/use/keys.md").block("scripts/gramme put"));
    run.typed(Document.read(ROOT, "docs/use/page.md").block("scripts/gramme put"));
    assertThat(outcomes.get(2).text()).containsPattern("(?s)--- .*milk.*--- .*bread");
    assertThat(outcomes.get(4).text()).isEqualTo("milk and bread");
    assertThat(outcomes.get(5).text().lines()).contains("ann", "bob");
  }

  @Test
  @Order(4)
  void importsTableAndExportsItAgain() {
    Document page = Document.read(ROOT, "docs/use/import-export.md");

    List<Outcome> imported = run.typedIn("import", page.block("printf"));
    assertThat(imported.get(2).text())
        .isEqualTo("{\"id\":\"2\",\"name\":\"Bob\",\"city\":\"Rome\",\"born\":\"1979\"}");
    assertThat(last(imported).lines()).map(ReadmeTest::keyOf).containsExactly("1", "3");
    assertThat(run.typedIn("import", page.block("scripts/gramme export")).get(1).text())
        .contains("\"born_int\":\"/born\"", "{\"end\":true,\"keys\":3}");
    List<Outcome> table =
        run.typedIn("import", page.block("scripts/gramme export people --format"));
    assertThat(table.get(1).text().lines())
        .containsExactly(
            "id,name,city,born", "1,Ann,Oslo,1984", "2,Bob,Rome,1979", "3,Cat,Oslo,1991");
    assertThat(last(table).lines()).contains(imported.get(2).text());
  }

  @Test
  @Order(5)
  void tourShowsRecordsFeedCounterAndLease() {
    List<Outcome> records = run.typedIn("tour", EXAMPLES.block("printf"));
    assertThat(records.get(2).text().lines()).map(ReadmeTest::keyOf).containsExactly("ann");
    assertThat(last(records).lines()).contains("ann,Oslo", "bob,Rome");
    assertThat(last(run.typedIn("tour", EXAMPLES.block("scripts/gramme props"))))
        .contains("\"ann\",\"deleted\":true", "\"bob\",\"deleted\":true");
    assertThat(last(run.typed(EXAMPLES.block("scripts/gramme types"))))
        .containsPattern("(?m)^[0-9]+$");
  }

  @Test
  @Order(6)
  void javaClientExamplesReturnDocumentedResults() throws IOException {
    Block first = CLIENT.block("try (GrammeClient");
    Block update = CLIENT.block("Bucket<ShoppingCart> carts");
    Block conditional = CLIENT.block("Bucket<String> pages");
    run.markAsTyped(first);
    run.markAsTyped(update);
    run.markAsTyped(conditional);
    Block secured = CLIENT.block("ClientSettings settings");
    run.markAsTyped(secured);
    Block dataType = CLIENT.block("RemoteSet cart");
    run.markAsTyped(dataType);
    Block indexed = CLIENT.block("Bucket<String> recipes");
    run.markAsTyped(indexed);
    Block many = CLIENT.block("Bucket<String> prices");
    run.markAsTyped(many);
    Document dataTypes = Document.read(ROOT, "docs/use/data-types.md");
    String set = last(run.typed(dataTypes.block("curl -X POST")));
    assertThat(set).contains("{\"type\":\"set\",\"value\":[\"bread\"],\"context\":");
    Block expiring = dataTypes.block("curl -X POST -H 'Content-Type: application/json' -H");
    assertThat(last(run.typed(expiring))).as("a successful update has no body").isBlank();
    String cart =
        Files.readString(
                ROOT.resolve("client/src/test/java/io/gramme/client/samples/ShoppingCart.java"))
            .replaceFirst("package [^;]+;", "")
            .replace("public record", "record");
    String program =
        "import io.gramme.client.*;\nimport java.nio.file.Path;\nimport java.util.Map;\n"
            + "import java.util.List;\nimport java.util.stream.Stream;\nclass Examples {\n"
            + "  static ClientSettings secured(String secret) {\n"
            + secured.text()
            + "    return settings;\n  }\n"
            + "  public static void main(String[] nodes) {\n"
            + first.text().replace("127.0.0.1:8098", address(0))
            + "    try (GrammeClient client = GrammeClient.connect(nodes)) {\n"
            + update.text().replace("\"ann\"", "\"dora\"")
            + conditional.text()
            + dataType.text()
            + indexed.text()
            + many.text()
            + "      System.out.println(prices.get(\"tea\").value() + \" \" + prices.get(\"jam\").value());\n"
            + "      System.out.println(withMilk);\n"
            + "      System.out.println(cart.read().values());\n"
            + "      System.out.println(isSaved + \" \" + pages.get(\"start\").value());\n"
            + "      var notes = client.bucket(\"notes\", Codec.text());\n"
            + "      System.out.println(notes.get(\"monday\").value());\n"
            + "      System.out.println(carts.get(\"dora\").value());\n"
            + "    }\n  }\n}\n";
    // The imports come first: those of the cart, then those of the program.
    int types = cart.indexOf("/**");
    String source = cart.substring(0, types) + program + cart.substring(types);
    Files.writeString(ROOT.resolve("target/Examples.java"), source);
    Outcome outcomes = run.type(JAVA + " target/Examples.java 127.0.0.1:8098");
    assertThat(outcomes).matches(Outcome::isDone);
    assertThat(outcomes.text())
        .contains(
            "[bread]",
            "[pancakes]",
            "Optional[3.40] Optional.empty",
            "true Optional[Welcome back]",
            "Optional[bread, milk]",
            "Optional[ShoppingCart[pieces={bread=1}]]");
  }

  @Test
  @Order(6)
  void requestsOfSessionsAndCartsReturnDocumentedResults() {
    Document page = Document.read(ROOT, "docs/use/sessions.md");
    // RecipesTest in the module api-http runs the programs.
    page.blocks().stream().filter(block -> !block.isCommands()).forEach(run::markAsTyped);
    List<String> printed =
        page.blocks().stream()
            .filter(Block::isCommands)
            .flatMap(block -> run.typed(block).stream())
            .map(outcome -> outcome.text().strip())
            .toList();
    assertThat(printed)
        .containsSubsequence(
            "{\"user\":\"ann\"}",
            "{\"user\":\"ann\",\"language\":\"de\"}",
            "not found",
            "1",
            "7c1e")
        .anyMatch(text -> text.contains("\"value\":{\"tea_register\":\"2\"}"));
  }

  @Test
  @Order(6)
  void consistentTypeKeepsNameUniqueCountsStockAndFencesLease() throws IOException {
    Document page = Document.read(ROOT, "docs/use/consistent-types.md");
    run.typed(page.block("scripts/gramme types create"));
    List<Block> examples =
        Stream.of("Bucket<String> users", "Bucket<Integer> stock", "class Printer")
            .map(page::block)
            .toList();
    examples.forEach(run::markAsTyped);
    String program =
        """
        import io.gramme.client.*;
        import java.time.Duration;
        import java.util.Optional;
        class Consistent {
          public static void main(String[] nodes) {
            try (GrammeClient client = GrammeClient.connect(nodes)) {
        %s
              System.out.println("name " + isMine + " " + isYours + ", stock " + left);
              long next = locks.createAtomically("printer", "host 2").get().revision();
              System.out.println("next holder " + printer.print("second", next));
              System.out.println("first holder " + printer.print("late", lease.get().revision()));
            }
          }
        }
        """
            .formatted(examples.stream().map(Block::text).collect(Collectors.joining()));
    Files.writeString(ROOT.resolve("target/Consistent.java"), program);

    Outcome outcome = run.type(JAVA + " target/Consistent.java 127.0.0.1:8098");

    assertThat(outcome).matches(Outcome::isDone);
    assertThat(outcome.text())
        .contains(
            "the daily report",
            "name true false, stock 2",
            "next holder true",
            "first holder false");
  }

  @Test
  @Order(6)
  void consumersOfFeedEndWithContentOfBucket() throws IOException {
    Document page = Document.read(ROOT, "docs/use/change-feed.md");

    assertThat(last(run.typedIn("feed", page.block("scripts/gramme props"))))
        .contains("{\"key\":\"600001\",\"deleted\":false,", "\"price\":2.50}");

    Files.writeString(
        run.folder("feed").resolve("mirror.py"), page.block("import argparse").text());
    Block calls = page.block("python3");
    List<Outcome> outcomes = run.typedIn("feed", calls);
    assertThat(outcomes.get(0).text()).endsWith("201 orders\n");
    assertThat(last(outcomes)).endsWith("200 orders\n").doesNotContain("again");

    // The delete is in no log, so only a new beginning can find it.
    String feed = "curl -f -X PUT -H 'Content-Type: application/json' -d '{\"props\":%s}' %s/props";
    String orders = "http://127.0.0.1:8098/buckets/orders";
    run.typed(feed.formatted("{\"gramme_changes\":false}", orders));
    run.typed("curl -f -X DELETE " + orders + "/keys/536366");
    run.typed(feed.formatted("{\"gramme_changes\":true}", orders));
    assertThat(run.typedIn("feed", calls.lines().get(0)).text())
        .contains("again")
        .endsWith("199 orders\n");
    String query =
        "import sqlite3; print(sqlite3.connect('orders.db')"
            + ".execute('SELECT * FROM orders WHERE key = 536367').fetchall())";
    assertThat(run.typedIn("feed", "python3 -c \"" + query + "\"").text())
        .isEqualTo("[('536367', '13047', 'United Kingdom', 83, 4.8533)]\n");

    Block follower = CLIENT.block("Map<Name, String> mirror");
    run.markAsTyped(follower);
    String program =
        """
        import io.gramme.client.*;
        import java.util.Map;
        import java.util.concurrent.ConcurrentHashMap;
        class Mirror {
          public static void main(String[] nodes) throws InterruptedException {
            try (GrammeClient client = GrammeClient.connect(nodes)) {
        %s
              while (thread.isAlive() && mirror.size() < 199) Thread.sleep(10);
              client.bucket("orders", Codec.text()).delete("536365");
              while (thread.isAlive() && mirror.size() > 198) Thread.sleep(10);
              thread.interrupt();
              thread.join();
              System.out.println(mirror.size() + " orders");
            }
          }
        }
        """
            .formatted(follower.text());
    Files.writeString(ROOT.resolve("target/Mirror.java"), program);
    assertThat(run.typed(JAVA + " target/Mirror.java 127.0.0.1:8098").text())
        .endsWith("198 orders\n");
    run.typed(feed.formatted("{\"gramme_changes\":false}", orders));
  }

  @Test
  @Order(7)
  @Tag("long")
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
  @Order(8)
  @Tag("long")
  void benchmarksMeasureListingAndCoordination() {
    assertThat(run.typed(MEASURING.command("scripts/measure-listing")).text())
        .contains("| 300 | 300 |");
    assertThat(run.typed(MEASURING.command("scripts/measure-coordination")).text())
        .contains("| server-driven |", "| client-driven |");
  }

  @Test
  @Order(8)
  @Tag("long")
  void respondsToRandomRequestsWithoutError() throws IOException {
    Document testing = Document.read(ROOT, "docs/develop/testing.md");
    assertThat(run.typed(testing.command("scripts/fuzz")).text()).contains(" 0 lost");
  }

  @Test
  @Order(9)
  void servesRequestsWithoutOneOfThreeNodes() {
    List<Outcome> outcomes = run.typed(EXAMPLES.block("scripts/dev-cluster kill 2"));
    assertThat(outcomes.get(1).text()).isEqualTo("milk and bread");
    assertThat(outcomes.get(2).text()).isEmpty();
    assertThat(outcomes.get(4).text()).isEqualTo("still here");
    assertThat(outcomes.get(5).text()).containsPattern("(?s)(n[123] .* ready\\s+){3}");
  }

  @Test
  @Order(10)
  void keepsWritesOfBothSidesOfPartition() {
    List<String> lines = run.markAsTyped(EXAMPLES.block("scripts/dev-cluster partition"));
    assertThat(run.type(lines.get(0))).matches(Outcome::isDone);
    Waiting.that("the side with two replicas accepts a write")
        .untilAsserted(() -> assertThat(run.type(lines.get(1)).text()).isEmpty());
    Waiting.that("the side with one replica accepts a write with W=1")
        .untilAsserted(() -> assertThat(run.type(lines.get(2)).text()).contains("204"));
    assertThat(run.type(lines.get(3))).matches(Outcome::isDone);
    Waiting.that("both writes exist")
        .untilAsserted(
            () ->
                assertThat(run.type(lines.get(4)).text())
                    .contains("300 Multiple Choices", "written left", "written right"));
  }

  @Test
  @Order(11)
  @Tag("long")
  void repairsReplicasThatDiffer() {
    assertThat(run.typed(MEASURING.command("scripts/measure-healing")).text())
        .contains("200 keys of 1024 bytes")
        .containsPattern("(?m)^ +20 +20 ");
  }

  @Test
  @Order(12)
  void fourthNodeReceivesItsPartitions() {
    List<String> lines = run.markAsTyped(EXAMPLES.block("scripts/dev-cluster add"));
    run.markAsTyped(RING_CHANGES.block("scripts/gramme plan"));
    assertThat(run.type(lines.get(0))).matches(Outcome::isDone);
    Waiting.that("the plan can be committed")
        .untilAsserted(
            () -> {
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
  @Order(13)
  void backsUpRunningNodes() {
    List<Outcome> outcomes =
        run.typed(Document.read(ROOT, "docs/operate/backup.md").block("scripts/gramme backup"));
    assertThat(run.typed("scripts/gramme backup").text())
        .contains("/backups/n1/", "writes were held up");
    assertThat(last(outcomes)).contains("/n1/", "/n2/", "/n3/", "/n4/", "The backups cover all");
  }

  @Test
  @Order(14)
  void appliesQuorumsOfRequest() {
    List<Outcome> outcomes = run.typed(EXAMPLES.block("curl -i -X PUT"));
    assertThat(outcomes.get(0).text()).contains("204 No Content");
    assertThat(outcomes.get(1).text()).contains("200 OK", "safe");
    assertThat(outcomes.get(2).text()).contains("400 Bad Request").contains("n value of 3");
    List<Outcome> waits = run.typed(EXAMPLES.block("keys="));
    assertThat(waits.get(2).text()).isEqualTo("mine");
    assertThat(last(waits)).contains("rings");
  }

  @Test
  @Order(15)
  @Tag("long")
  void benchmarkMeasuresJoinUnderLoad() {
    assertThat(last(run.typed(MEASURING.block("GRAMME_JVM_OPTIONS="))))
        .contains("5th node joins", "partitions and", "| nothing moves |", "| partitions move |");
  }

  @Test
  @Order(16)
  void deletesValueAndReturnsClusterState() {
    assertThat(last(run.typed(EXAMPLES.block("scripts/gramme resize")))).contains("n1, n2, n3.");
    // The tour has no earlier backups.
    run.typed("rm -rf target/dev-cluster/backups/n[4-9]");
    List<Outcome> outcomes = run.typed(EXAMPLES.block("curl -i -X DELETE"));
    assertThat(outcomes.get(0).text()).contains("204 No Content");
    assertThat(outcomes.get(1).text()).contains("The backups cover all");
    assertThat(outcomes.get(3).text()).contains("n1", "n3");
    assertThat(outcomes.get(4).text()).contains("gramme_requests_total");
    assertThat(last(outcomes)).contains("Stopped.");
  }

  @Test
  @Order(17)
  void threeHostsCreateRing() {
    String start = THREE_HOSTS.command("scripts/gramme start");
    for (int i = 0; i < 3; i++)
      run.typed(
          start.replace("node1", "node" + (i + 1)) + host(i) + " -Dgramme.ring.partitions=64");
    List<String> found = run.markAsTyped(RING_CHANGES.block("scripts/gramme create"));
    // The ring can exist although the response came too late.
    String already = "is in a ring already";
    Waiting.that("all nodes respond and form one ring")
        .until(() -> run.type(found.get(0)).isDoneOrSays(already));
    assertThat(run.type(THREE_HOSTS.command("scripts/gramme create")).text()).contains(already);
    assertThat(run.typed(THREE_HOSTS.command("scripts/gramme members")).text())
        .contains("n1", "n2", "n3", "rack-a");
    Waiting.that("all nodes are ready")
        .untilAsserted(
            () ->
                assertThat(run.type(THREE_HOSTS.command("scripts/gramme status") + run(0)))
                    .matches(Outcome::isDone));
    run.shell().endAll();
  }

  @Test
  @Order(18)
  void singleNodeCreatesItsOwnRingAndConvertsToRocksDb() {
    String engine = " -Dgramme.storage.engine=";
    run.typed(INSTALL.command("scripts/gramme start --alone") + host(3) + engine + "leveldb-jni");
    assertThat(run.typed("scripts/gramme status" + run(3)).text()).contains("ready    yes");
    run.typed("scripts/gramme put notes/first bread --node " + address(3));
    for (String line :
        run.markAsTyped(
            Document.read(ROOT, "docs/operate/upgrade.md").block("scripts/gramme stop")))
      run.typed(line.endsWith("stop") ? line + run(3) : line + host(3) + engine + "auto");
    assertThat(run.shell().room().resolve("hosts/n3/data/db/engine")).hasContent("ROCKSDB");
    assertThat(run.typed("scripts/gramme get notes/first --node " + address(3)).text())
        .contains("bread");
    assertThat(run.typed("scripts/gramme stop" + run(3)).text()).contains("Stopped.");
  }

  @Test
  @Order(19)
  @Tag("long")
  void benchmarksRunWithoutCluster() {
    for (Outcome table : run.typed(MEASURING.block("scripts/measure-engines")))
      assertThat(table.text()).contains("| leveldb-jni |", "| rocksdb |");
    for (Outcome lab :
        run.typed(Document.read(ROOT, "docs/develop/ring-lab.md").block("scripts/ring-lab")))
      assertThat(lab.text()).contains("figure 6: largest deviation", ": within 0.03");
    assertThat(ROOT.resolve("target/ring-lab")).isDirectoryContaining("glob:**/figure-8.svg");
  }

  @Test
  @Order(19)
  void simulationFindsPlantedFault() {
    Document testing = Document.read(ROOT, "docs/develop/testing.md");
    run.typed(testing.command("scripts/simulate"));
    Outcome found = run.type(testing.command("scripts/simulate --fault"));
    assertThat(found.exit()).as("%s", found).isEqualTo(1);
    assertThat(found.text()).contains("seed 1: I1: ", "acknowledged");
  }

  @Test
  @Order(20)
  void ciRunsTheDocumentedTestCommands() throws IOException {
    List<String> documented = run.markAsTyped(README.block("mvn"));
    assertThat(documented).hasSize(1);
    assertThat(Files.readString(ROOT.resolve(".ci/run")))
        .contains("first) " + documented.get(0) + " ;;");
  }

  @Test
  @Order(21)
  void runsEveryDocumentedCommandThatMeasuresNothing() {
    // SoakTest runs the soak itself.
    run.typed("scripts/soak --help");
    List<Document> pages =
        Document.all(ROOT).stream().filter(page -> !MEASURING_PAGES.contains(page.name())).toList();
    assertThat(run.scripts())
        .containsAll(
            scriptsOf(pages).stream()
                .filter(MEASURING_SCRIPT.asMatchPredicate().negate())
                .toList());
    assertRanBlocksOf(pages);
  }

  @Test
  @Order(22)
  @Tag("long")
  void runsEveryDocumentedCommand() {
    // The comparison itself downloads another store and takes half an hour.
    run.type("scripts/compare --help");
    List<Document> pages = Document.all(ROOT);
    assertThat(run.scripts()).containsAll(scriptsOf(pages));
    assertRanBlocksOf(pages);
    assertThat(run.unusedShortForms()).as("short forms without a documented command").isEmpty();
  }

  private static Set<String> scriptsOf(List<Document> pages) {
    return DocumentationRun.scripts(
        pages.stream().flatMap(page -> page.commands().stream()).toList());
  }

  private static void assertRanBlocksOf(List<Document> pages) {
    assertThat(run.blocks())
        .as("blocks of commands; all other blocks state their language")
        .containsAll(
            pages.stream()
                .flatMap(page -> page.blocks().stream())
                .filter(block -> block.isCommands() || block.language().equals("java"))
                .map(Block::name)
                .toList());
  }

  private static String address(int node) {
    return run.shell().http(node);
  }

  /** The options that distinguish several nodes on this machine. */
  private static String host(int node) {
    DocumentationShell shell = run.shell();
    return run(node)
        + (run(node) + "/data --http ").replace("--run", "--data")
        + address(node)
        + " -Dgramme.artery.host=127.0.0.1 -Dgramme.artery.base-port="
        + shell.ports().artery(node);
  }

  private static String run(int node) {
    return " --run " + run.shell().room().resolve("hosts/n" + node);
  }

  /** The first field in a line of {@code query --values}. */
  private static String keyOf(String line) {
    return line.replaceFirst("^\\{\"key\":\"([^\"]*).*", "$1");
  }

  private static String last(List<Outcome> outcomes) {
    return outcomes.get(outcomes.size() - 1).text();
  }
}
