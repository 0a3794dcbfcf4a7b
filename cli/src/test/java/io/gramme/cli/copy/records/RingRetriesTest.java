package io.gramme.cli.copy.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.terminal.Console;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class RingRetriesTest {

  private static final NodeResponse DONE = NodeResponse.text(200, "");

  private final StringWriter err = new StringWriter();
  private final RingRetries retries =
      new RingRetries(
          new Console(
              new PrintWriter(new StringWriter()),
              new PrintWriter(err),
              OutputStream.nullOutputStream(),
              InputStream.nullInputStream(),
              Console.Screen.NONE));

  private NodeResponse request(NodeResponse... responses) {
    Iterator<NodeResponse> next = List.of(responses).iterator();
    return retries.of(next::next, each -> !each.isDone(), each -> each);
  }

  @Test
  void saysOnceWhyTheCommandWaits() {
    request(DONE);
    assertThat(err.toString()).isEmpty();
    assertThat(request(NodeResponse.text(503, "no quorum"), DONE)).isEqualTo(DONE);
    assertThat(request(NodeResponse.text(503, "overloaded"), DONE)).isEqualTo(DONE);
    assertThat(err.toString().lines()).containsExactly("Waiting for the ring: no quorum");
  }
}
