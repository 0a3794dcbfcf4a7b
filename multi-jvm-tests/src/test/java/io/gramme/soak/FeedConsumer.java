package io.gramme.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Event;
import io.gramme.soak.history.Feed;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Mirror;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Span;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The consumer of one change feed. It keeps a mirror, asks another node for each page, and appends
 * its pages and beginnings to the history. Not thread-safe.
 */
final class FeedConsumer {

  private static final int MAX_KEYS = 1_000;

  private final Nodes nodes;
  private final Feed feed;
  private final HistoryFile history;
  private final Mirror mirror = new Mirror();

  /** Empty before the first beginning, and after 410. */
  private Optional<String> cursor = Optional.empty();

  private int lastNode;

  FeedConsumer(Nodes nodes, Feed feed, HistoryFile history) {
    this.nodes = nodes;
    this.feed = feed;
    this.history = history;
  }

  Feed feed() {
    return feed;
  }

  Mirror mirror() {
    return mirror;
  }

  /**
   * Applies one page, or begins if it has no cursor.
   *
   * @param targets the numbers of the nodes that it may ask, sorted
   * @return why it has not reached the end of the feed; empty after a complete page
   */
  Optional<String> advance(List<Integer> targets, int maxKeys, int waitMillis)
      throws InterruptedException {
    int node = nextNode(targets);
    if (cursor.isEmpty()) return Optional.of(begin(node));
    String query =
        "?cursor=%s&max=%d&wait=%d"
            .formatted(
                URLEncoder.encode(cursor.get(), StandardCharsets.UTF_8), maxKeys, waitMillis);
    Fetched fetched = fetch(node, query, maxKeys);
    mirror.apply(fetched.page());
    if (fetched.page().hasSucceeded()) cursor = Optional.of(fetched.cursor());
    else if (fetched.page().exchange().outcome() == Outcome.GONE) cursor = Optional.empty();
    return fetched.page().isComplete() ? Optional.empty() : Optional.of(fetched.toString());
  }

  /** Applies pages until one is complete. */
  void catchUp(List<Integer> members) throws InterruptedException {
    Deadline.await(
        "the consumer of " + path() + " received no complete page",
        () -> {
          // Most obstacles are a beginning or a full page, which need no pause.
          advance(members, MAX_KEYS, 0);
          return advance(members, MAX_KEYS, 0);
        });
  }

  /** Reads a key at the next node; empty if the read fails. */
  Optional<Content> read(List<Integer> targets, String key) throws InterruptedException {
    return read(nextNode(targets), key);
  }

  /**
   * Takes a cursor for "now", lists the bucket and reads each key. Only the success of all steps
   * replaces the mirror.
   *
   * @return the end of this attempt, in words
   */
  private String begin(int node) throws InterruptedException {
    long beginMicros = history.nowMicros();
    Fetched now = fetch(node, "", 0);
    if (!now.page().hasSucceeded()) return now.toString();
    // As the manual says: "?keys=true" reads one replica, and can miss keys.
    Response list = nodes.get(node, path() + "/index/$bucket/_?r=quorum");
    if (!list.isSuccess()) return "the list returns " + list;
    Map<String, Content> contents = new HashMap<>();
    for (JsonNode key : list.json().path("keys")) {
      Optional<Content> content = read(node, key.asText());
      if (content.isEmpty()) return "the read of " + key.asText() + " fails";
      contents.put(key.asText(), content.get());
    }
    var beginning = new Entry.Beginning(feed, history.since(beginMicros), contents);
    history.append(beginning);
    mirror.apply(beginning);
    cursor = Optional.of(now.cursor());
    return "it has just begun";
  }

  private Fetched fetch(int node, String query, int maxKeys) throws InterruptedException {
    long beginMicros = history.nowMicros();
    Response response = nodes.get(node, path() + "/changes" + query);
    Span span = history.since(beginMicros);
    JsonNode document = response.json();
    List<Event> events = events(document);
    Outcome outcome =
        switch (response.status()) {
          case 200 -> isValid(document, events, maxKeys) ? Outcome.SUCCEEDED : Outcome.INVALID;
          case 410 -> Outcome.GONE;
          default -> response.failure();
        };
    boolean hasSucceeded = outcome == Outcome.SUCCEEDED;
    var page =
        new Entry.Page(
            feed,
            response.exchange(node, span, outcome),
            hasSucceeded ? events : List.of(),
            hasSucceeded && document.path("complete").asBoolean());
    history.append(page);
    return new Fetched(page, document.path("cursor").asText());
  }

  private List<Event> events(JsonNode page) {
    List<Event> events = new ArrayList<>();
    for (JsonNode change : page.path("changes"))
      events.add(
          new Event(
              change.path("key").asText(),
              Reading.ofChange(feed.kind(), change),
              change.path("siblings").path(0).has("expires_in")));
    return events;
  }

  private static boolean isValid(JsonNode page, List<Event> events, int maxKeys) {
    return page.path("cursor").isTextual()
        && page.path("complete").isBoolean()
        && events.size() <= maxKeys
        && events.stream().map(Event::key).distinct().count() == events.size();
  }

  private Optional<Content> read(int node, String key) throws InterruptedException {
    Response response = nodes.send(new KeyRequests(nodes, node, feed.key(key)).read());
    return Reading.of(feed.kind(), response).map(Reading::content);
  }

  private int nextNode(List<Integer> targets) {
    lastNode = targets.stream().filter(node -> node > lastNode).findFirst().orElse(targets.get(0));
    return lastNode;
  }

  private String path() {
    return Buckets.path(feed.kind(), feed.replicas());
  }

  /** A page with the cursor that follows it. */
  private record Fetched(Entry.Page page, String cursor) {

    @Override
    public String toString() {
      String result = page.hasSucceeded() ? "an incomplete page" : page.exchange().error();
      return Nodes.id(page.exchange().node()) + " returns " + result;
    }
  }
}
