package io.gramme.cli.copy.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.index.Continuation;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.backup.RecordPage;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Reads the buckets, keys and records of a ring, with bounded memory. Each method retries while the
 * ring is unavailable, and then throws {@link StoppedException}. Thread-safe.
 */
public final class RingRecords {

  private static final String CONFIRM = "confirm=true";
  private static final int NAMES_PER_PAGE = 10_000;

  /** The names of a request and its bucket are encoded in its target, which has at most 32 KiB. */
  private static final int MAX_NAME_BYTES = 12 << 10;

  private static final int MAX_POSTED_NAME_BYTES = 128 << 10;

  /**
   * A part of a list of keys.
   *
   * @param continuation where any node continues the list; empty at its end
   */
  public record KeyPage(List<Key> keys, String continuation) {}

  /** Some keys, and the first page of their records. */
  private record Begun(List<Key> keys, RecordPage page) {}

  private final NodeSession session;
  private final RingRetries retries;
  private final BatchSize batchSize = new BatchSize(System::nanoTime);

  /** For a command that sends no other requests that wait. */
  public RingRecords(NodeSession session) {
    this(session, new RingRetries(session.console()));
  }

  public RingRecords(NodeSession session, RingRetries retries) {
    this.session = session;
    this.retries = retries;
  }

  /**
   * Passes on each bucket of a type that has keys. It reads quorums, because one replica can lack a
   * whole bucket.
   */
  public void forEachBucket(String type, Consumer<Bucket> action) {
    Scope scope = Scope.ofType(type);
    String path = RingProperties.path(scope).bucketsPath() + "?buckets=true&quorum=true&max=";
    forEachPage(
        scope,
        path,
        "",
        page -> {
          if (!page.path("complete").asBoolean())
            throw new StoppedException(
                Exit.UNREACHABLE,
                cannot("list", scope)
                    + ": some partitions have too few verified replicas that respond");
          names(page.path("buckets")).forEach(name -> action.accept(new Bucket(type, name)));
        });
  }

  /** Passes on the keys of a bucket in their order, page by page. */
  public void forEachKey(Bucket bucket, Consumer<List<Key>> action) {
    forEachKey(bucket, Optional.empty(), action);
  }

  private void forEachKey(Bucket bucket, Optional<Blob> after, Consumer<List<Key>> action) {
    forEachPage(
        Scope.of(bucket),
        keysPath(bucket),
        after.map(name -> new Continuation(TermEntry.ofKey(name)).text()).orElse(""),
        page -> action.accept(keysIn(page, bucket)));
  }

  /**
   * Reads one page of the keys of a bucket.
   *
   * @param continuation empty for the first page
   * @param max at least 1; a page can have fewer
   */
  public KeyPage keys(Bucket bucket, String continuation, int max) {
    JsonNode page =
        page(Scope.of(bucket), keysPath(bucket) + Math.min(max, NAMES_PER_PAGE), continuation);
    return new KeyPage(keysIn(page, bucket), page.path("continuation").asText(""));
  }

  private static String keysPath(Bucket bucket) {
    return path(bucket) + "/index/$bucket/_?" + ObjectPath.AT_LEAST_QUORUM + "&max_results=";
  }

  private static List<Key> keysIn(JsonNode page, Bucket bucket) {
    return names(page.path("keys")).map(name -> new Key(bucket, name)).toList();
  }

  /**
   * Passes on the keys of a bucket with their content, in their order and on this thread.
   *
   * @param after the name of the last key to leave out; empty for all keys
   */
  public void forEach(Bucket bucket, Optional<Blob> after, BiConsumer<Key, Content> action) {
    AtomicReference<Optional<Blob>> last = new AtomicReference<>(after);
    Consumer<RangeEntry> passOn =
        entry -> {
          Key key = new Key(bucket, entry.name());
          passOn(
              key,
              entry.isOmitted() ? read(bucket, List.of(key)).records().get(0) : entry.siblings(),
              action);
          last.set(Optional.of(entry.name()));
        };
    try (MergedRanges ranges = new MergedRanges(ranges(bucket))) {
      if (ranges.forEach(after.orElse(Blob.EMPTY), passOn)) return;
    }
    forEachListed(bucket, last.get(), action);
  }

  /** Passes on the listed keys of a bucket that have a content, in their order. */
  public void forEach(SmallBuckets.Listed listed, BiConsumer<Key, Content> action) {
    for (List<Key> keys : Lists.partition(listed.keys(), RecordBatch.SLICE_ITEMS))
      passOn(new Begun(keys, read(keys.get(0).bucket(), keys)), action);
  }

  /** The small ones among some buckets, for one pass. */
  public SmallBuckets smallOf(Collection<Bucket> buckets) {
    return new SmallBuckets(this::exchange, buckets);
  }

  /** The size of the batches that a command copies into this ring. */
  public BatchSize batchSize() {
    return batchSize;
  }

  /** The ranges of a bucket, for one pass. */
  public RingRanges ranges(Bucket bucket) {
    return new RingRanges(session::exchange, RingProperties.path(Scope.of(bucket)));
  }

  private static void passOn(Key key, Siblings siblings, BiConsumer<Key, Content> action) {
    Content content = Content.of(siblings);
    if (!content.equals(Content.ABSENT)) action.accept(key, content);
  }

  private void forEachListed(Bucket bucket, Optional<Blob> after, BiConsumer<Key, Content> action) {
    try (OrderedWork<Begun> work = new OrderedWork<>(begun -> passOn(begun, action))) {
      forEachKey(
          bucket,
          after,
          page -> {
            for (int from = 0; from < page.size(); from += RecordBatch.SLICE_ITEMS) {
              List<Key> keys =
                  page.subList(from, Math.min(page.size(), from + RecordBatch.SLICE_ITEMS));
              work.submit(() -> new Begun(keys, read(bucket, keys)));
            }
          });
      work.finish();
    }
  }

  private void passOn(Begun begun, BiConsumer<Key, Content> action) {
    List<Key> keys = begun.keys();
    RecordPage page = begun.page();
    for (int done = 0; ; ) {
      for (Siblings siblings : page.records()) passOn(keys.get(done++), siblings, action);
      if (done == keys.size()) return;
      // The node reads more records than it returns, so large ones are requested a few at a time.
      int end = Math.min(keys.size(), done + 2 * page.records().size());
      page = read(keys.get(0).bucket(), keys.subList(done, end));
    }
  }

  /**
   * Reads the first of some keys: at least one, if there is any. A large request has one attempt,
   * and a small one follows if it fails.
   */
  public RecordPage read(Bucket bucket, List<Key> keys) {
    return read(bucket, keys, false);
  }

  /**
   * The same for a command that takes an equal key for written. A read also returns what a failed
   * write has left at one replica, so the node first brings each record to its write quorum.
   */
  public RecordPage readConfirmed(Bucket bucket, List<Key> keys) {
    return read(bucket, keys, true);
  }

  /** See {@link DeletedKeys#confirm}. */
  public void confirmDeletes(Bucket bucket, Consumer<List<Key>> others) {
    new DeletedKeys(this::send, RingProperties.path(Scope.of(bucket)))
        .confirm(
            Blob.EMPTY,
            names -> others.accept(names.stream().map(it -> new Key(bucket, it)).toList()));
  }

  private RecordPage read(Bucket bucket, List<Key> keys, boolean confirms) {
    if (keys.size() > RecordBatch.SLICE_ITEMS) {
      List<Key> many = fitting(keys, RecordBatch.MAX_ITEMS, MAX_POSTED_NAME_BYTES);
      ObjectResponse response =
          exchange(
              ObjectRequest.of("POST", path(bucket) + "/records" + (confirms ? "?" + CONFIRM : ""))
                  .with("Content-Type", "application/octet-stream")
                  .with(RecordPage.request(many)));
      if (response.isDone()) return pageOf(response.body(), Scope.of(bucket), many);
    }
    List<Key> few = fitting(keys, RecordBatch.SLICE_ITEMS, MAX_NAME_BYTES);
    Scope scope = Scope.of(bucket);
    String path = recordsPath(bucket, few) + (confirms ? "&" + CONFIRM : "");
    return pageOf(get("read", scope, path).body(), scope, few);
  }

  private RecordPage pageOf(byte[] body, Scope scope, List<Key> first) {
    try {
      RecordPage page = RecordPage.fromBytes(body);
      if (page.records().size() > first.size() || page.records().isEmpty() && !first.isEmpty())
        throw new MalformedBytesException("it has returned " + page.records().size() + " records");
      return page;
    } catch (MalformedBytesException e) {
      throw new StoppedException(Exit.REFUSED, cannot("read", scope) + ": " + e.getMessage());
    }
  }

  /** Whether the user has the permission to {@link #read} a bucket. */
  public boolean mayRead(Bucket bucket) {
    int status = send(recordsPath(bucket, List.of())).status();
    return status != HttpStatus.SC_UNAUTHORIZED && status != HttpStatus.SC_FORBIDDEN;
  }

  private static String recordsPath(Bucket bucket, List<Key> keys) {
    String names = Base64.getUrlEncoder().withoutPadding().encodeToString(RecordPage.request(keys));
    return path(bucket) + "/records?names=" + names;
  }

  private static List<Key> fitting(List<Key> keys, int maxKeys, int maxBytes) {
    int count = 0;
    for (int bytes = 0; count < Math.min(keys.size(), maxKeys); count++) {
      bytes += keys.get(count).name().size();
      if (bytes > maxBytes) break;
    }
    return keys.subList(0, count);
  }

  private void forEachPage(Scope scope, String path, String first, Consumer<JsonNode> action) {
    String continuation = first;
    do {
      JsonNode page = page(scope, path + NAMES_PER_PAGE, continuation);
      action.accept(page);
      continuation = page.path("continuation").asText("");
    } while (!continuation.isEmpty());
  }

  private JsonNode page(Scope scope, String path, String continuation) {
    String from =
        continuation.isEmpty()
            ? ""
            : "&continuation=" + PercentCode.encode(Blob.utf8(continuation));
    JsonNode page = NodeResponse.of(get("list", scope, path + "&encoded=true" + from)).tree();
    if (!page.isObject())
      throw new StoppedException(Exit.REFUSED, cannot("list", scope) + ": it returns no JSON");
    return page;
  }

  static Stream<Blob> names(JsonNode list) {
    return IntStream.range(0, list.size()).mapToObj(i -> PercentCode.decode(list.get(i).asText()));
  }

  private static String path(Bucket bucket) {
    ObjectPath path = RingProperties.path(Scope.of(bucket));
    return path.bucketsPath() + "/" + path.bucket();
  }

  private ObjectResponse get(String verb, Scope scope, String path) {
    ObjectResponse response = send(path);
    if (!response.isDone())
      throw StoppedException.of(cannot(verb, scope), NodeResponse.of(response));
    return response;
  }

  private ObjectResponse send(String path) {
    return send(ObjectRequest.of("GET", path));
  }

  private ObjectResponse send(ObjectRequest request) {
    return retries.of(
        () -> exchange(request),
        each -> each.status() == HttpStatus.SC_SERVICE_UNAVAILABLE,
        NodeResponse::of);
  }

  private ObjectResponse exchange(ObjectRequest request) {
    try {
      return session.exchange(request);
    } catch (NodeUnreachableException e) {
      byte[] reason = e.getMessage().getBytes(StandardCharsets.UTF_8);
      return new ObjectResponse(HttpStatus.SC_SERVICE_UNAVAILABLE, Map.of(), reason);
    }
  }

  private String cannot(String verb, Scope scope) {
    return "The node at "
        + session.node()
        + " cannot "
        + verb
        + " the "
        + RingProperties.nameOf(scope);
  }
}
