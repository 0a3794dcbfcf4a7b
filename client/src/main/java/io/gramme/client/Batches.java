package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.hc.core5.http.HttpStatus;

/** The operations for many keys of a bucket. Thread-safe. */
record Batches<T>(
    BucketOperations<T> bucket, RequestExecutor requests, Limits limits, Options options) {

  /** A busy node serves so many keys well within the timeout of one attempt. */
  static final int MAX_KEYS = 200;

  Map<Name, Found<T>> getAll(Collection<Name> keys) {
    List<Name> all = keys.stream().distinct().toList();
    Map<Name, Found<T>> found = new LinkedHashMap<>();
    int size = hasTokens() ? 1 : MAX_KEYS;
    while (found.size() < all.size()) {
      List<Name> next = all.subList(found.size(), Math.min(all.size(), found.size() + size));
      try {
        if (next.size() == 1) found.put(next.get(0), bucket.get(next.get(0)));
        else read(next, found);
      } catch (TooLargeException e) {
        if (next.size() == 1) throw e;
        size = next.size() / 2;
      }
    }
    return found;
  }

  /** Adds at least the first key. One that has failed gets the retries of a single read. */
  private void read(List<Name> keys, Map<Name, Found<T>> found) {
    List<String> names = keys.stream().map(key -> '"' + key.encoded() + '"').toList();
    JsonNode results =
        results(requests.sendAnywhere(request("get", names, true).asRead()), keys.size());
    for (int i = 0; i < keys.size() && (i == 0 || isBegun(results.get(i))); i++) {
      JsonNode result = results.get(i);
      found.put(
          keys.get(i),
          result.has("error") ? bucket.get(keys.get(i)) : KeysDocument.found(result, bucket));
    }
  }

  /** Encodes all values, so that an invalid one sends nothing. */
  List<BatchedWrite> puts(Map<Name, T> values, Map<Name, Found<T>> reads) {
    List<BatchedWrite> writes = new ArrayList<>();
    values.forEach((key, value) -> {
      Context seen = contextOf(key, reads);
      writes.add(new BatchedWrite(key, bucket.putting(key, bucket.encoded(value, seen), seen)));
    });
    return writes;
  }

  List<BatchedWrite> deletes(Collection<Name> keys, Map<Name, Found<T>> reads) {
    return keys.stream()
        .distinct()
        .map(key -> new BatchedWrite(key, bucket.deleting(key, contextOf(key, reads))))
        .toList();
  }

  /**
   * Deletes the results of a query that have not changed since their reads, and returns the number
   * of keys.
   */
  long deleteAll(Query query) {
    Iterator<ValueMatch<T>> matches =
        MatchSequence.of((max, from) -> bucket.listings().values(bucket, query, max, from))
            .iterator();
    long deleted = 0;
    while (matches.hasNext()) {
      Map<Name, BatchedWrite> writes = new LinkedHashMap<>();
      while (writes.size() < MAX_KEYS && matches.hasNext()) {
        ValueMatch<T> match = matches.next();
        writes.put(
            match.key(),
            new BatchedWrite(match.key(), bucket.deletingUnchanged(match.key(), match.found())));
      }
      deleted += new WriteBatches(this, List.copyOf(writes.values())).run();
    }
    return deleted;
  }

  private Context contextOf(Name key, Map<Name, Found<T>> reads) {
    return reads.containsKey(key) ? reads.get(key).context() : Context.NONE;
  }

  /** Has a result, so that a runner can call it. */
  Void writeAll(List<BatchedWrite> writes) {
    new WriteBatches(this, writes).run();
    return null;
  }

  /** Only single requests have tokens. */
  boolean hasTokens() {
    return options.reading().containsKey(OwnWrites.PARAMETER);
  }

  /**
   * @param items the JSON of each key
   */
  PreparedRequest request(String kind, List<String> items, boolean isRepeatable) {
    SortedMap<String, String> parameters =
        new TreeMap<>(kind.equals("get") ? options.reading() : options.writing());
    parameters.put("encoded", "true");
    String body = "{\"" + kind + "\":[" + String.join(",", items) + "]}";
    return new PreparedRequest(
        "POST",
        bucket.name().path() + "/batch" + BucketOperations.query(parameters),
        PreparedRequest.JSON_BODY,
        body.getBytes(StandardCharsets.UTF_8),
        limits.answerBytes(),
        isRepeatable);
  }

  /** The result of each key. */
  static JsonNode results(Response response, int keys) {
    if (response.status() != HttpStatus.SC_OK) throw response.problem();
    JsonNode results = new KeysDocument(response.body()).results().path("results");
    if (!results.isArray() || results.size() != keys)
      throw new MalformedAnswerException("the response lacks results of the batch");
    return results;
  }

  static boolean isBegun(JsonNode result) {
    return result.path("begun").asBoolean(true);
  }
}
