package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.Measure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("tools")
class BenchTest {

  @AutoClose private final FakeNode node = FakeNode.holding(1024);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  @Test
  void printsRowForEachScenario() {
    assertThat(bench("put-8", "get-8")).as(err.toString()).isZero();
    assertThat(out.toString()).contains("| scenario |", "| put-8 |", "| get-8 |");
    assertThat(err.toString()).containsOnlyOnce("storing 50 keys of 1024 bytes");
  }

  @Test
  void printsRowWithErrorsOfBackground() {
    assertThat(bench("--stored", "--background", "queries-100", "get-8")).as("%s", err).isZero();
    assertThat(out.toString())
        .containsPattern("\\| get-8 .*\n\\| queries-100 .*wrong number of results");
    assertThat(node.lines()).noneMatch(line -> line.startsWith("PUT"));
  }

  @Test
  void comparesWithStoredResults() {
    String stored = directory.toString();
    assertThat(bench("--against", stored, "--save", "put-8")).as(err.toString()).isZero();
    assertThat(out.toString()).doesNotContain("against the last");
    assertThat(bench("--against", stored, "put-8", "get-8")).as(err.toString()).isZero();
    assertThat(out.toString()).contains("against the last", "×", "| new |");
  }

  @Test
  void keepsStoredResultsOfOtherScenarios() throws IOException {
    String stored = directory.toString();
    bench("--against", stored, "--save", "put-8");
    bench("--against", stored, "--save", "get-8");
    Results results = Results.read(directory.resolve(Machine.here().name() + ".json"));
    assertThat(results.measurements())
        .extracting(Measurement::scenario)
        .containsExactly("put-8", "get-8");
  }

  @Test
  void writesResultsAndPlots() throws IOException {
    Path json = directory.resolve("all/figures.json");
    Path plots = directory.resolve("plots");
    String[] options = {"--json", json.toString(), "--plot", plots.toString(), "mixed-8"};
    assertThat(bench(options)).as(err.toString()).isZero();
    Measurement it = Results.read(json).of("mixed-8").orElseThrow();
    assertThat(it.timeline()).isNotEmpty();
    assertThat(it.curve()).isNotEmpty();
    assertThat(Files.readString(plots.resolve("latency.svg"))).contains("mixed-8", "</svg>");
    assertThat(Files.readString(plots.resolve("mixed-8.svg"))).contains("writes, p99.9");
  }

  @Test
  void rejectsInvalidArguments() {
    assertThat(bench("no-such")).isEqualTo(2);
    assertThat(bench("--set", "colour=red", "put-8")).isEqualTo(2);
    assertThat(bench()).isEqualTo(2);
    assertThat(err.toString())
        .contains("unknown scenario no-such", "unknown field of a scenario: colour", "--list");
  }

  @Test
  void reportsNodeThatDoesNotAnswer() throws IOException {
    node.close();
    assertThat(bench("put-8")).isEqualTo(1);
  }

  private int bench(String... more) {
    List<String> args = new ArrayList<>();
    args.addAll(List.of("--file", "scenarios.conf", "--node", node.target().node().toString()));
    for (String field : List.of("warmup=100ms", "length=1500ms", "keys=50", "rate=200")) {
      Collections.addAll(args, "--set", field);
    }
    Collections.addAll(args, more);
    CommandLine command = Measure.command("bench");
    command.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return command.execute(args.toArray(String[]::new));
  }
}
