package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The clients that OpenAPI Generator makes with the commands of the manual store what they are
 * given. {@code .ci/install-frameworks} installs their tools.
 */
@Tag("long")
class GeneratedClientsTest {

  @RegisterExtension static final Jvms JVMS = Jvms.three("generated");

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The names and values that a generator most likely changes, by key. */
  private static final String VALUES =
      """
      {"a b+/\\u00fc": {"city": "Oslo", "none": null, "list": [1, 2.5, null]}, "text": "t\\u00e9 \\"a\\"",
       "empty": "", "false": false, "zero": 0, "nothing": {}, "list": [], "deleted": 1}\
      """;

  /** Each script builds and runs the calls, in the folder of the generated client. */
  enum Language {
    JAVA(
        "java",
        """
        libraries=$(ls "$CALLS"/target/dependency/*.jar | grep -v generator-cli | tr '\\n' :)
        javac -d classes -cp "$libraries" -sourcepath src/main/java "$CALLS/Calls.java"
        exec java -cp "$libraries:classes" Calls "$@"
        """),
    PYTHON(
        "python",
        """
        PYTHONPATH=. exec "$ROOT/target/programs/python-client/bin/python" "$CALLS/calls.py" "$@"
        """),
    TYPESCRIPT(
        "typescript-fetch",
        """
        cp "$CALLS/calls.ts" .
        "$ROOT/api-http/node_modules/.bin/tsc" --strict --module commonjs --target es2022 --outDir out calls.ts
        exec node out/calls.js "$@"
        """);

    private final String generator;
    private final String script;

    Language(String generator, String script) {
      this.generator = generator;
      this.script = script;
    }
  }

  @BeforeEach
  void prepareBuckets() {
    StoreClient client = JVMS.node(1).client();
    client.post("/types/strict", "{\"props\":{\"gramme_consistent\":true}}");
    client.putProperties("counters", "{\"allow_mult\":true}");
    Waiting.that("each node votes")
        .until(() -> client.object("/admin/overview").toString().contains("missing_votes=0"));
  }

  @ParameterizedTest
  @EnumSource
  void storesWhatItIsGiven(Language language, @TempDir Path folder) throws IOException {
    String bucket = language.generator;
    run(language, folder, bucket);

    String keys = "/buckets/" + bucket + "/keys/";
    for (Map.Entry<String, JsonNode> each : JSON.readTree(VALUES).properties()) {
      NodeResponse stored = JVMS.node(2).client().get(ObjectPath.plain(bucket, each.getKey()));
      if (each.getKey().equals("deleted")) assertThat(stored.status()).isEqualTo(404);
      else assertThat(JSON.readTree(stored.body())).as(each.getKey()).isEqualTo(each.getValue());
    }
    for (String type : List.of("/types/default", "/types/strict")) {
      NodeResponse renewed = read(type + keys + "renewed");
      assertThat(renewed.body()).isEqualTo("[1]");
      assertThat(Long.parseLong(renewed.header("X-Gramme-Expires-In"))).isGreaterThan(100);
    }
    assertThat(read("/types/strict" + keys + "patched").body()).isEqualTo("{\"a\":1,\"c\":3}");
    assertThat(JSON.readTree(read(keys + "batched").body())).hasToString("{\"n\":null}");
    assertThat(read("/types/" + bucket + keys + "cart").body()).contains("{\"tea_counter\":2}");
    assertThat(read("/buckets/counters/counters/" + bucket).body()).isEqualTo("-3");
  }

  private static void run(Language language, Path folder, String bucket) throws IOException {
    Files.writeString(folder.resolve("openapi.json"), read("/openapi.json").body());
    String generate =
        Files.readAllLines(Path.of("../docs/use/clients.md")).stream()
            .filter(line ->
                line.startsWith("openapi-generator-cli generate -g " + language.generator + " "))
            .findFirst()
            .orElseThrow()
            .replace(
                "openapi-generator-cli",
                "java -jar \"$CALLS\"/target/dependency/*generator-cli*.jar");
    String script = generate + " >/dev/null\ncd client\n" + language.script;
    String url = "http://" + JVMS.node(1).client().address();
    var command = new ProcessBuilder("bash", "-ec", script, "calls", url, bucket, VALUES);
    command.environment().put("ROOT", Path.of("..").toAbsolutePath().toString());
    command.environment().put("CALLS", Path.of("src/test/generated").toAbsolutePath().toString());
    RedisTools.output(command.directory(folder.toFile()));
  }

  private static NodeResponse read(String path) {
    StoreClient client = JVMS.node(2).client();
    return client.send(client.request(path));
  }
}
