package io.gramme.cli;

import static io.gramme.cli.LocalRing.put;
import static io.gramme.cli.LocalRing.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each way to copy a ring keeps which values are a bucket's own, and says what it cannot keep. */
@Tag("copies")
class CopiedPropertiesTest {

  private static final String ORDERS = "/types/shop/buckets/orders";

  @TempDir private static Path folder;
  private static LocalRing source;

  @BeforeAll
  static void start() throws Exception {
    source = LocalRing.create(folder.resolve("source"), 2, 4);
    source.createType("shop", "'gramme_changes':true");
    for (String type : List.of("carts", "visits"))
      source.createType(type, "'datatype':'map','gramme_expires_in':60,'gramme_changes':true");
    source.configure(ORDERS, "'gramme_expires_in':0,'pw':2");
    source.change(put(ORDERS + "/keys/k", "1"));
    source.change(put(ORDERS + "/keys/short", "1").with("X-Gramme-Expires-In", "1"));
    source.backUp(Instant.now());
    until(() -> source.get(ORDERS + "/keys/short").status() == 404);
  }

  @AfterAll
  static void stop() throws Exception {
    source.stop();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export --node SOURCE -o ~/all.jsonl;import ~/all.jsonl --node TARGET --state ~/state",
        "export orders --type shop --node SOURCE -o ~/one.jsonl;import ~/one.jsonl --node TARGET --state ~/state",
        "export --from-backup BACKUPS -o ~/all.jsonl;import ~/all.jsonl --node TARGET --state ~/state",
        "restore --from BACKUPS --into TARGET",
        "mirror --from SOURCE --into TARGET --state ~/state --once"
      })
  void keepsOwnValuesAndWarns(String commands, @TempDir Path work) throws Exception {
    LocalRing target = LocalRing.create(work.resolve("target"), 1, 4);
    Map<String, String> names =
        Map.of(
            "SOURCE",
            source.address(),
            "TARGET",
            target.address(),
            "BACKUPS",
            source.backups().toString());
    try {
      StringBuilder output = new StringBuilder();
      for (String command : Splitter.on(';').split(commands)) {
        CommandRun run =
            CommandRun.at(
                "unused:1",
                "",
                Stream.of(command.split(" "))
                    .map(it -> names.getOrDefault(it, it.replace("~", work.toString())))
                    .toArray(String[]::new));
        assertThat(run.exit()).as("%s", run).isZero();
        output.append(run.out()).append(run.err());
      }
      assertThat(output).contains("Warning: writes fail", "pw=2").doesNotContain("cannot create");
      if (commands.contains("BACKUPS")) assertThat(output).contains("left out as expired: 1.");
      target.configure("/types/shop", "'gramme_expires_in':60,'notfound_ok':false");
      JsonNode properties = target.read(ORDERS + "/props").required("props");
      assertThat(properties.required("gramme_expires_in").asInt()).isZero();
      assertThat(properties.required("notfound_ok").asBoolean()).isFalse();
    } finally {
      target.stop();
    }
  }
}
