package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A turn without a length reads one page. */
@Tag("tools")
class BacklogTest {

  @Test
  void countsRepeatedKeyOnlyAfterItReturnsToTheFirstCursor() throws IOException {
    try (FakeNode node = new FakeNode(BacklogTest::twoPages)) {
      Backlog backlog = backlog(node);
      assertThat(backlog.read(2, Duration.ZERO).eventsPerKey()).isEqualTo(1);
      assertThat(backlog.read(2, Duration.ZERO).eventsPerKey()).isEqualTo(2);
      assertThat(backlog.read(2, Duration.ZERO).eventsPerKey()).isEqualTo(1);
    }
  }

  @Test
  void failsWhenAPageFails() throws IOException {
    try (FakeNode node = new FakeNode((number, line) -> FakeNode.status("410 Gone"))) {
      assertThatIOException()
          .isThrownBy(() -> backlog(node).read(2, Duration.ZERO))
          .withMessageContaining("/buckets/b/changes returns 410");
    }
  }

  private static Backlog backlog(FakeNode node) {
    List<LoadedNode> nodes = List.of(node.target());
    return new Backlog(nodes, new FeedBucket(nodes, "/buckets/b"), "first");
  }

  private static String twoPages(int number, String line) {
    boolean isLast = !line.contains("cursor=first");
    String page =
        """
        {"changes":[{"key":"%s"},{"key":"b"}],"cursor":"next","complete":%b}\
        """
            .formatted(isLast ? "c" : "a", isLast);
    return "HTTP/1.1 200 OK\r\nContent-Length: " + page.length() + "\r\n\r\n" + page;
  }
}
