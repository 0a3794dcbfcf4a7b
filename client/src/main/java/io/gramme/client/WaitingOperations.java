package io.gramme.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * The operations of a bucket whose requests wait at a node: watches, and pages of the change feed.
 * Thread-safe.
 */
record WaitingOperations<T>(
    BucketOperations<T> bucket, RequestExecutor requests, Limits limits, Options options) {

  /** The longest wait of one request. A node that hangs looks like one that waits for so long. */
  static final Duration STEP = Duration.ofSeconds(10);

  /** The shortest time between two requests without news. A node can respond without a wait. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(250);

  Found<T> watch(Name key, Found<T> known, Duration wait) {
    long begun = System.nanoTime();
    // A Found has no entity tag, so the first read also provides the condition of the others.
    Response read = bucket.read(key);
    while (true) {
      Found<T> found = bucket.found(read);
      if (!isSame(found, known)) return found;
      Optional<String> tag = found.isEmpty() ? Optional.empty() : read.header("etag");
      Response next;
      do {
        Duration left = left(wait, begun);
        if (left.isZero()) return known;
        long sent = System.nanoTime();
        next = bucket.send(key, conditional(bucket.reading(key), tag).waiting(min(left, STEP)));
        if (hasNoNews(next, read)) requests.sleep(min(left(MIN_INTERVAL, sent), left(wait, begun)));
      } while (next.status() == HttpStatus.SC_NOT_MODIFIED);
      read = next;
    }
  }

  private static PreparedRequest conditional(PreparedRequest read, Optional<String> tag) {
    return tag.map(it -> read.with(new BasicHeader("If-None-Match", it))).orElse(read);
  }

  private static boolean hasNoNews(Response next, Response before) {
    if (next.status() == HttpStatus.SC_NOT_MODIFIED) return true;
    return next.status() == before.status()
        && (next.isNotFound() || next.context().equals(before.context()));
  }

  /** A value expires without a new context, and a deleted key loses its context when reaped. */
  private static boolean isSame(Found<?> found, Found<?> known) {
    return found.siblings().size() == known.siblings().size()
        && (found.isEmpty() || found.context().equals(known.context()));
  }

  Changes<T> changes(String cursor, int max, Duration wait) {
    long begun = System.nanoTime();
    if (cursor.isEmpty()) return page("", max, Duration.ZERO);
    String from = cursor;
    while (true) {
      long sent = System.nanoTime();
      Changes<T> page = page(from, max, min(left(wait, begun), STEP));
      if (!page.changes().isEmpty()) return page;
      requests.sleep(min(left(MIN_INTERVAL, sent), left(wait, begun)));
      if (left(wait, begun).isZero()) return page;
      from = page.cursor();
    }
  }

  /** Reads a page, and a smaller one if its values exceed the client's limit. */
  private Changes<T> page(String cursor, int max, Duration wait) {
    Response response;
    try {
      response = requests.sendAnywhere(request(cursor, max).waiting(wait));
    } catch (TooLargeException e) {
      if (max == 1) throw e;
      return page(cursor, max / 2, Duration.ZERO);
    }
    return switch (response.status()) {
      case HttpStatus.SC_OK -> new KeysDocument(response.body()).page(bucket);
      case HttpStatus.SC_GONE -> throw new MissingChangesException(response.text());
      case HttpStatus.SC_CONFLICT ->
          throw new RefusedRequestException(response.status(), response.text());
      default -> throw response.problem();
    };
  }

  /** With its timeout, a node returns the beginning of a slow page before the attempt ends. */
  private PreparedRequest request(String cursor, int max) {
    long soon = Math.max(1, requests.timeouts().attempt().toMillis() * 4 / 5);
    String path =
        bucket.name().path()
            + "/changes?encoded=true&max="
            + max
            + "&timeout="
            + options.reading().getOrDefault("timeout", Long.toString(soon))
            + (cursor.isEmpty() ? "" : "&cursor=")
            + URLEncoder.encode(cursor, StandardCharsets.UTF_8);
    return PreparedRequest.get(path, List.of(), limits.answerBytes());
  }

  /** Rejects a negative wait. */
  static void check(Duration wait) {
    if (wait.isNegative()) throw new IllegalArgumentException("negative wait: " + wait);
  }

  /** Rejects an invalid page size and a negative wait. */
  static void check(int max, Duration wait) {
    if (max < 1 || max > Changes.MAX_CHANGES)
      throw new IllegalArgumentException(
          "a page has 1 to " + Changes.MAX_CHANGES + " changes, not " + max);
    check(wait);
  }

  /** The rest of a time that has begun at a {@link System#nanoTime}; zero after its end. */
  private static Duration left(Duration time, long begun) {
    Duration left = time.minusNanos(System.nanoTime() - begun);
    return left.isNegative() ? Duration.ZERO : left;
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
