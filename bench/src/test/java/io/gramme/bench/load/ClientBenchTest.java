package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.Measure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("tools")
class ClientBenchTest {

  @AutoClose private final FakeNode node = FakeNode.holding(1024);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void printsRowForEachPartOfTheTime() {
    assertThat(bench("--turns", "2", "client-mixed")).as(err.toString()).isZero();
    assertThat(out.toString().lines().filter(line -> line.startsWith("| client-mixed |")))
        .hasSize(4)
        .last()
        .asString()
        .doesNotContain("NaN", "Infinity");
  }

  @Test
  void rejectsInvalidArguments() {
    assertThat(bench("no-such")).isEqualTo(2);
    assertThat(bench("--turns", "1", "client-get")).isEqualTo(2);
  }

  private int bench(String... more) {
    List<String> args = new ArrayList<>();
    args.addAll(List.of("--file", "scenarios.conf", "--node", node.target().node().toString()));
    for (String field : List.of("length=2s", "keys=50", "connections=2"))
      Collections.addAll(args, "--set", field);
    Collections.addAll(args, more);
    CommandLine command = Measure.command("client-bench");
    command.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return command.execute(args.toArray(String[]::new));
  }
}
