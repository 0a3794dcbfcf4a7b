package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The README. */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ReadmeTest(DocumentationRun run) {

  private static final Document README = Document.read(ROOT, "README.md");

  @Test
  void demoFindsEveryOrderAndServesWithoutOneNode() {
    assertThat(Manual.last(run.typed(README.block("scripts/demo"))))
        .contains(
            "200 invoices",
            "mismatches   0",
            run.shell().http(0) + "/ui",
            run.shell().http(1),
            run.shell().http(2))
        .containsPattern("ten largest orders.*\\n.*\\n(\\d+\\t\\d+\\n){10}\\n");
    List<String> lines = run.markAsTyped(README.block("scripts/gramme put"));
    List<Outcome> outcomes = lines.stream().limit(6).map(run::typed).toList();
    assertThat(outcomes.get(2).text()).contains("milk", "bread");
    assertThat(outcomes.get(5).text().strip()).isEqualTo("milk, bread");
    assertThat(run.type(lines.get(6)).exit()).isEqualTo(3);
    assertThat(run.typed(lines.get(7)).text().lines())
        .allMatch(line -> line.contains("\"customer\":\"13047\""))
        .map(Manual::keyOf)
        .containsExactly("536367", "536368", "536369");
    String greeting = "/buckets/tour/keys/greeting";
    run.typed("curl -X PUT -H 'Content-Type: text/plain' -d hello 127.0.0.1:8098" + greeting);
    assertThat(run.typed("curl -i 127.0.0.1:8100" + greeting).text())
        .contains("200 OK", "X-Riak-Vclock: ", "X-Gramme-Ring: 1", "hello");
    assertThat(run.typed("scripts/load-orders").text())
        .contains("100 invoices", "mismatches   0")
        .doesNotContain(run.shell().http(1));
    lines.stream().skip(8).forEach(run::typed);
  }

  @Test
  void ciRunsTheDocumentedTestCommands() throws IOException {
    List<String> documented = run.markAsTyped(README.block("mvn"));
    assertThat(documented).hasSize(1);
    assertThat(Files.readString(ROOT.resolve(".ci/run")))
        .contains("first) " + documented.get(0) + " ;;");
  }
}
