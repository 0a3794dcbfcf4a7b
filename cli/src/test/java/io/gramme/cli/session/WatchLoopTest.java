package io.gramme.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressBar;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("cluster")
class WatchLoopTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  /** The remaining work of each query. A negative number is a failure. */
  private final Queue<Integer> queries = new ArrayDeque<>();

  private final WatchLoop loop = new WatchLoop(tree -> tree.path("left").asLong(), "partitions");

  private Console console(Console.Screen screen) {
    return new Console(
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        new ByteArrayOutputStream(),
        new ByteArrayInputStream(new byte[0]),
        screen);
  }

  private NodeResponse repeat(Console.Screen screen) throws NodeUnreachableException {
    return loop.repeat(
        () -> {
          int left = queries.remove();
          if (left < 0) return NodeResponse.text(503, "away");
          return NodeResponse.of(NodeSession.document().put("left", left));
        },
        tree -> List.of("left: " + tree.path("left")),
        console(screen),
        false);
  }

  @Test
  void endsWhenNoWorkRemains() throws NodeUnreachableException {
    queries.addAll(List.of(0, 5));
    assertThat(repeat(Console.Screen.NONE).isDone()).isTrue();
    assertThat(out.toString()).isEqualTo("left: 0\n");
    assertThat(queries).containsExactly(5);
  }

  @Test
  void printsOnlyChangesWithoutTerminal() throws NodeUnreachableException {
    queries.addAll(List.of(2, 2, 0));
    repeat(Console.Screen.NONE);
    assertThat(out.toString()).isEqualTo("left: 2\nleft: 0\n");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void showsProgressBarOnTerminal() throws NodeUnreachableException {
    queries.addAll(List.of(4, 1, 0));
    repeat(new Console.Screen(true, true));
    assertThat(err.toString()).contains("  0 %  0 of 4 partitions", " 75 %  3 of 4 partitions");
    assertThat(out.toString()).contains("\033[2J");
  }

  @Test
  void endsWhenQueryFails() throws NodeUnreachableException {
    queries.addAll(List.of(-1, 0));
    assertThat(repeat(Console.Screen.NONE).exit()).isEqualTo(NodeResponse.Exit.UNREACHABLE);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 30, 100", "0, 7, 0, 0", "3, 4, 22, 75", "7, 7, 30, 100"})
  void fillsProgressBarInProportion(long done, long total, int filled, int percent) {
    String line = new ProgressBar(done, total, "keys").line();
    assertThat(line).startsWith("[" + "#".repeat(filled) + ".".repeat(30 - filled) + "]");
    assertThat(line).endsWith("%3d %%  %d of %d keys".formatted(percent, done, total));
  }

  @Test
  void waitsOnlyForMemberThatIsNotReady() throws NodeUnreachableException {
    assertThat(watchAfter("not_ready").isDone()).isTrue();
    assertThat(watchAfter("timeout").isDone()).isFalse();
  }

  private static NodeResponse watchAfter(String reason) throws NodeUnreachableException {
    ObjectNode partial = NodeSession.document();
    partial.putArray("nodes").addObject().put("error", "no answer").put("reason", reason);
    Iterator<NodeResponse> responses =
        List.of(new NodeResponse(503, partial, ""), NodeResponse.of(NodeSession.document()))
            .iterator();
    return new WatchLoop(tree -> 0, "partitions")
        .repeat(responses::next, tree -> List.of(), Console.silent(), false);
  }
}
