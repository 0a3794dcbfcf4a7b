package io.gramme.cli.feed;

import io.gramme.cli.keys.QueryResults;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The requests for the changes and the keys of one bucket. Each method throws a {@link
 * StoppedException} if its request fails.
 */
final class FeedReads {

  private static final int PAGE_SIZE = 1_000;

  private static final String TIMEOUT = "&timeout=" + FailoverSession.TIMEOUT.toMillis();

  /** The response to a cursor. */
  sealed interface Result {}

  record Read(FeedPage page) implements Result {}

  /** Changes after the cursor may be missing. */
  record Gone(String reason) implements Result {}

  private final FailoverSession ring;
  private final ObjectPath bucket;

  FeedReads(FailoverSession ring, ObjectPath bucket) {
    this.ring = ring;
    this.bucket = bucket;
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
    return ring.send(get(bucket.changesPath() + "?encoded=true" + TIMEOUT + parameters));
  }

  private FeedPage page(ObjectResponse response) {
    if (!response.isDone())
      throw StoppedException.of("The feed of " + bucket + " cannot be read", response.refusal());
    return FeedPage.parse(response.text());
  }

  /** Unlike a list of keys, the query reads a majority of each partition or fails. */
  QueryResults keys() {
    return new QueryResults(
        ring, bucket.allKeysPath() + "?r=quorum", "The keys of " + bucket + " cannot be listed");
  }

  private static ObjectRequest get(String path) {
    return ObjectRequest.of("GET", path);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
