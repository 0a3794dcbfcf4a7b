package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.JAVA;
import static io.gramme.multijvm.Manual.ROOT;
import static io.gramme.multijvm.Manual.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Document.Block;
import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Change feed", and the consumer of the page "Java client". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualChangeFeedTest(DocumentationRun run) {

  private static final Document CLIENT = Document.read(ROOT, "docs/use/java-client.md");

  @BeforeAll
  static void loadOrders(DocumentationRun run) {
    if (!run.scripts().contains("scripts/demo")) run.typed("scripts/demo");
  }

  @Test
  void consumersOfFeedEndWithContentOfBucket() throws IOException {
    Document page = Document.read(ROOT, "docs/use/change-feed.md");

    assertThat(last(run.typedIn("feed", page.block("scripts/gramme props"))))
        .contains("{\"key\":\"600001\",\"deleted\":false,", "\"price\":2.50}");

    Path examples = Files.createDirectories(run.folder("feed").resolve("examples/clients"));
    for (String name : List.of("gramme.py", "mirror.py"))
      Files.copy(ROOT.resolve("examples/clients/" + name), examples.resolve(name));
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
}
