package io.gramme.cli.copy.mirror;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The change feed of a bucket of the source, as names of keys. Each method throws {@link
 * StoppedException} if its request fails. Thread-safe.
 */
record SourceFeed(NodeSession session, Bucket bucket) {

  static final int MAX_KEYS = 1_000;

  /** The statuses by which a ring rejects a cursor: it is another ring, or has lost changes. */
  private static final Set<Integer> REJECTIONS =
      Set.of(
          HttpStatus.SC_BAD_REQUEST,
          HttpStatus.SC_NOT_FOUND,
          HttpStatus.SC_CONFLICT,
          HttpStatus.SC_GONE);

  /** The parser only skips values, so none of them may stop it. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .maxNameLength(Integer.MAX_VALUE)
                  .build())
          .build();

  /**
   * @param isComplete whether the page has reached the end of the log of each member
   */
  record Page(List<Key> keys, String cursor, boolean isComplete) {}

  /** The message is the reason that the source gives. */
  static final class RejectedCursorException extends Exception {
    private static final long serialVersionUID = 1L;

    RejectedCursorException(String reason) {
      super(reason);
    }
  }

  /** Returns a page without keys, at the present end of the feed. */
  Page now() {
    return page(get(""));
  }

  /**
   * @throws RejectedCursorException if the source rejects the cursor
   */
  Page after(String cursor, int max) throws RejectedCursorException {
    ObjectResponse response =
        get("&max=" + max + "&cursor=" + PercentCode.encode(Blob.utf8(cursor)));
    if (!REJECTIONS.contains(response.status())) return page(response);
    throw new RejectedCursorException(response.text().strip());
  }

  private ObjectResponse get(String parameters) {
    String path = RingProperties.path(Scope.of(bucket)).changesPath();
    String query = "?encoded=true&timeout=" + FailoverSession.TIMEOUT.toMillis();
    try {
      return session.exchange(ObjectRequest.of("GET", path + query + parameters));
    } catch (NodeUnreachableException e) {
      throw new StoppedException(Exit.UNREACHABLE, e.getMessage());
    }
  }

  private Page page(ObjectResponse response) {
    String cannot =
        "The node at %s cannot read the feed of the %s"
            .formatted(session.node(), RingProperties.nameOf(Scope.of(bucket)));
    if (!response.isDone()) throw StoppedException.of(cannot, response.refusal());
    try (JsonParser parser = JSON.createParser(response.body())) {
      return parse(parser);
    } catch (IOException | IllegalArgumentException e) {
      throw new StoppedException(Exit.REFUSED, cannot + ": its response is no page of changes");
    }
  }

  private Page parse(JsonParser parser) throws IOException {
    List<Key> keys = new ArrayList<>();
    String cursor = "";
    boolean isComplete = false;
    parser.nextToken();
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      parser.nextToken();
      switch (name) {
        case "cursor" -> cursor = parser.getText();
        case "complete" -> isComplete = parser.getBooleanValue();
        case "changes" -> {
          while (parser.nextToken() == JsonToken.START_OBJECT) keys.add(keyOfChange(parser));
        }
        default -> parser.skipChildren();
      }
    }
    if (cursor.isEmpty()) throw new IllegalArgumentException("no cursor");
    return new Page(keys, cursor, isComplete);
  }

  private Key keyOfChange(JsonParser parser) throws IOException {
    Blob key = Blob.EMPTY;
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      parser.nextToken();
      if (name.equals("key")) key = PercentCode.decode(parser.getText());
      else parser.skipChildren();
    }
    return new Key(bucket, key);
  }
}
