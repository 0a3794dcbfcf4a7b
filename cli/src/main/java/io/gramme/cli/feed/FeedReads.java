package io.gramme.cli.feed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.keys.ObjectPath;
import io.gramme.cli.records.OrderedWork;
import io.gramme.cli.records.StoppedException;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The requests for the changes and the keys of one bucket. Each method throws a {@link
 * StoppedException} if its request fails.
 */
final class FeedReads {

  /** The number of keys of the greatest length that fit into the response to a query. */
  private static final int PAGE_SIZE = 1_000;

  private static final int MAX_READS = 20;
  private static final String TIMEOUT = "&timeout=" + FailoverSession.TIMEOUT.toMillis();
  private static final String MAJORITY = "?r=quorum&pr=quorum" + TIMEOUT;

  /** The response to a cursor. */
  sealed interface Result {}

  record Read(FeedPage page) implements Result {}

  /** Changes after the cursor may be missing. */
  record Gone(String reason) implements Result {}

  /** A page of percent-encoded keys. The last page has an empty continuation. */
  record Keys(List<String> keys, String continuation) {}

  private final FailoverSession ring;
  private final ObjectPath bucket;
  private volatile boolean mayHaveDataType;

  FeedReads(FailoverSession ring, ObjectPath bucket) {
    this.ring = ring;
    this.bucket = bucket;
    this.mayHaveDataType = !bucket.type().equals(ObjectPath.DEFAULT_TYPE);
  }

  /** Returns a cursor for the current end of the feed. */
  String now() {
    return page(changes("")).cursor();
  }

  Result after(String cursor, boolean waits) {
    long sent = System.nanoTime();
    String wait = waits ? "&wait=" + FailoverSession.WAIT.toMillis() : "";
    ObjectResponse response = changes("&max=" + PAGE_SIZE + "&cursor=" + encoded(cursor) + wait);
    if (response.status() == HttpStatus.SC_GONE) {
      ring.pauseSince(sent);
      return new Gone(response.text().strip());
    }
    FeedPage page = page(response);
    if (waits && page.changes().isEmpty()) ring.pauseSince(sent);
    return new Read(page);
  }

  private ObjectResponse changes(String parameters) {
    return ring.read(get(bucket.changesPath() + "?encoded=true" + TIMEOUT + parameters));
  }

  private FeedPage page(ObjectResponse response) {
    if (response.isNotFound())
      throw new StoppedException(Exit.REFUSED, "The version of the node has no change feeds.");
    if (!response.isDone())
      throw StoppedException.of("The feed of " + bucket + " cannot be read", response.refusal());
    return FeedPage.parse(response.text());
  }

  /** Unlike a list of keys, the query reads a majority of each partition or fails. */
  Keys keys(String continuation) {
    String path =
        bucket.indexesPath()
            + "/%24bucket/_?encoded=true&r=quorum&max_results="
            + PAGE_SIZE
            + TIMEOUT
            + (continuation.isEmpty() ? "" : "&continuation=" + encoded(continuation));
    NodeResponse page = NodeResponse.of(ring.read(get(path)));
    if (!page.isDone() || !page.tree().path("keys").isArray())
      throw StoppedException.of("The keys of " + bucket + " cannot be listed", page);
    List<String> keys = new ArrayList<>();
    for (JsonNode key : page.tree().path("keys")) keys.add(key.asText());
    return new Keys(keys, page.tree().path("continuation").asText(""));
  }

  /** Passes on the keys of this page and all later ones that have a value, as changes. */
  void forEachKey(Keys first, Consumer<ObjectNode> consumer) {
    try (var work = new OrderedWork<Optional<ObjectNode>>(read -> read.ifPresent(consumer))) {
      for (Keys page = first; ; page = keys(page.continuation())) {
        for (String key : page.keys()) work.submit(() -> read(key));
        if (page.continuation().isEmpty()) break;
      }
      work.finish();
    }
  }

  private Optional<ObjectNode> read(String key) {
    // A path treats these two names as directories.
    ObjectPath path =
        new ObjectPath(
            bucket.type(), bucket.bucket(), key.matches("\\.\\.?") ? key.replace(".", "%2E") : key);
    if (mayHaveDataType) {
      ObjectResponse read = ring.read(get(path.dataTypePath() + MAJORITY));
      if (read.isDone()) return Optional.of(ListedKey.ofDocument(key, read));
      if (read.status() == HttpStatus.SC_NOT_FOUND && NodeResponse.of(read).tree().has("type"))
        return Optional.empty();
      if (!read.text().contains("has no datatype")) throw unreadable(path, read);
      mayHaveDataType = false;
    }
    return readValues(key, path);
  }

  /**
   * No request accepts both any single value and the document of siblings. A key can lose its
   * siblings between the two requests.
   */
  private Optional<ObjectNode> readValues(String key, ObjectPath path) {
    ObjectRequest request = get(path.keyPath() + MAJORITY);
    ObjectResponse read;
    int attempts = 0;
    do {
      read = ring.read(request);
      if (read.status() == HttpStatus.SC_MULTIPLE_CHOICES)
        read = ring.read(request.with("Accept", "application/json"));
    } while (read.status() == HttpStatus.SC_NOT_ACCEPTABLE && ++attempts < MAX_READS);
    if (read.isNotFound()) return Optional.empty();
    if (read.isDone()) return Optional.of(ListedKey.ofValue(key, read));
    if (read.status() != HttpStatus.SC_MULTIPLE_CHOICES) throw unreadable(path, read);
    return Optional.of(ListedKey.ofDocument(key, read));
  }

  private static StoppedException unreadable(ObjectPath path, ObjectResponse read) {
    return StoppedException.of(path + " cannot be read", read.refusal());
  }

  private static ObjectRequest get(String path) {
    return ObjectRequest.of("GET", path);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
