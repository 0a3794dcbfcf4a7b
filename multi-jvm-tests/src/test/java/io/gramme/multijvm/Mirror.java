package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A consumer that keeps a copy of a bucket. It asks another node for each page. One thread at a
 * time reads pages; any thread may inspect the result.
 */
final class Mirror {

  private static final Duration WAIT = Duration.ofMillis(500);

  private final FeedBucket bucket;
  private final Jvms ring;
  private final Map<String, Set<String>> copy = new ConcurrentHashMap<>();
  private final List<JsonNode> changes = new CopyOnWriteArrayList<>();
  private final List<String> gaps = new CopyOnWriteArrayList<>();
  private final AtomicInteger completePages = new AtomicInteger();
  private volatile String lastFailure = "none";
  private volatile boolean isAtEnd;
  private volatile String cursor = "";
  private int turn;

  private Mirror(FeedBucket bucket, Jvms ring) {
    this.bucket = bucket;
    this.ring = ring;
  }

  /** A consumer that has copied the bucket, and whose cursor has a position in every log. */
  static Mirror of(FeedBucket bucket, Jvms ring) {
    Mirror mirror = new Mirror(bucket, ring);
    mirror.readUntil("is at the end of the logs", mirror::isAtEnd);
    return mirror;
  }

  /** Reads one page, or begins again. Returns false if a later attempt is needed. */
  boolean read() {
    List<NodeProcess> serving = ring.all().stream().filter(NodeProcess::isServing).toList();
    if (serving.isEmpty()) return false;
    StoreClient node = serving.get(turn++ % serving.size()).client();
    try {
      if (cursor.isEmpty()) begin(node);
      else apply(bucket.page(node, cursor, WAIT));
      return true;
    } catch (UncheckedIOException | IllegalStateException e) {
      lastFailure = node.address() + ": " + e.getMessage();
      return false;
    }
  }

  /** Reads pages until a condition holds. */
  void readUntil(String what, Waiting.Condition condition) {
    Repetition following = Repetition.following(this);
    try (following) {
      Waiting.that("the mirror " + what)
          .untilAsserted(() -> assertThat(condition.holds()).as("%s", this).isTrue());
    }
  }

  private void begin(StoreClient node) {
    String now = FeedBucket.parse(successful(bucket.now(node))).get("cursor").textValue();
    Map<String, Set<String>> all = bucket.read(node, Listing.keys(successful(bucket.list(node))));
    copy.clear();
    copy.putAll(all);
    cursor = now;
  }

  private void apply(NodeResponse response) {
    if (response.status() == 410) {
      gaps.add(response.body());
      cursor = "";
      return;
    }
    JsonNode page = FeedBucket.parse(successful(response));
    List<String> keys = new ArrayList<>();
    for (JsonNode change : page.get("changes")) {
      String key = change.get("key").textValue();
      if (change.get("deleted").booleanValue()) copy.remove(key);
      else copy.put(key, FeedBucket.contentOf(change));
      keys.add(key);
    }
    assertThat(keys).as("keys of a page").doesNotHaveDuplicates().hasSizeLessThanOrEqualTo(100);
    changes.addAll(page.get("changes").valueStream().toList());
    cursor = page.get("cursor").textValue();
    boolean isComplete = page.get("complete").booleanValue();
    isAtEnd = isComplete && keys.isEmpty();
    if (isComplete) completePages.incrementAndGet();
  }

  private static NodeResponse successful(NodeResponse response) {
    if (response.status() == 503) throw new IllegalStateException(response.body());
    assertThat(response.status()).as("%s", response).isEqualTo(200);
    return response;
  }

  /** The content of each key. */
  Map<String, Set<String>> copy() {
    return Map.copyOf(copy);
  }

  String cursor() {
    return cursor;
  }

  /** Whether the last page was complete and had no changes. */
  boolean isAtEnd() {
    return isAtEnd;
  }

  /** All changes that the pages have contained. */
  List<JsonNode> changes() {
    return List.copyOf(changes);
  }

  List<JsonNode> changesOf(ObjectPath path) {
    return changes.stream().filter(it -> it.get("key").textValue().equals(path.key())).toList();
  }

  /** The body of each response with 410. */
  List<String> gaps() {
    return List.copyOf(gaps);
  }

  /** Waits until another thread has read a complete page that it has requested after this call. */
  void awaitCompletePage() {
    int inProgress = completePages.get() + 1;
    Waiting.that("a page is complete")
        .untilAsserted(
            () -> assertThat(completePages).as("%s", this).hasValueGreaterThan(inProgress));
  }

  /** Waits until the copy equals the bucket, which has no other keys than these. */
  void awaitEqual(StoreClient node, Collection<String> keys) {
    Waiting.that("the mirror equals the bucket")
        .untilAsserted(() -> {
          Map<String, Set<String>> stored = bucket.read(node, keys);
          assertThat(copy()).as("%s", this).containsExactlyInAnyOrderEntriesOf(stored);
        });
  }

  @Override
  public String toString() {
    return "mirror of %s with %d keys after %d changes; last failure: %s"
        .formatted(bucket, copy.size(), changes.size(), lastFailure);
  }
}
