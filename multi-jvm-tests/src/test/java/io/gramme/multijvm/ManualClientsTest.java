package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Clients". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualClientsTest(DocumentationRun run) {

  @Test
  void programsInPythonAndJavaScriptReplaceSiblingsByTheirUnion() {
    Document page = Document.read(ROOT, "docs/use/clients.md");
    assertThat(run.typed(page.block("curl")).get(4).text()).isEqualTo("bread, jam, milk, tea\n");

    for (String program :
        List.of("python3 examples/clients/cart.py", "node examples/clients/cart.mjs")) {
      String key = program.substring(0, 4);
      String cart = " http://127.0.0.1:8098/types/siblings/buckets/carts/keys/%2B" + key;
      String add = program + " +" + key;
      assertThat(run.typed("! " + add + " tea jam 2>&1").text()).startsWith("Usage: GRAMME_NODE");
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
  void clientsOfRiakForJavaAndJavaScriptAddToOneCart() throws IOException {
    assertThat(add("jam", "node", "basho.js")).contains("jam\n");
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
  private String add(String article, String runtime, String name) throws IOException {
    String source =
        Files.readString(ROOT.resolve("examples/riak/" + name))
            .replace("8087", Integer.toString(run.shell().ports().pb(0)));
    Path file = Files.writeString(run.shell().room().resolve(name), source);
    return run.typed(runtime + " " + file + " " + article).text();
  }
}
