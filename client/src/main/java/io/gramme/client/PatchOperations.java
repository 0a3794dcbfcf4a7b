package io.gramme.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * The operations that change a stored value at the node: renewals, merge patches and increments.
 * Only a renewal is repeated after an unknown outcome.
 *
 * @param <T> the type of the values
 */
record PatchOperations<T>(BucketOperations<T> bucket, Limits limits, Options options) {

  private static final Header MERGE_PATCH =
      new BasicHeader("Content-Type", "application/merge-patch+json");
  private static final Header INCREMENT =
      new BasicHeader("Content-Type", "application/vnd.gramme.increment");

  /** The warning with which a node of 0.6.0 returns a renewal that lacks its quorum. */
  private static final String NOT_EXTENDED = "the TTL may not be extended";

  boolean renew(Name key) {
    Response response = send(key, List.of(), PreparedRequest.NO_BODY, false);
    Optional<String> warning = response.header("x-gramme-warning");
    if (warning.filter(it -> it.contains(NOT_EXTENDED)).isPresent())
      throw new UnavailableException(warning.get(), true);
    return hasValue(response);
  }

  /** A renewal needs a majority of the primaries, but a session must stay readable without one. */
  Found<T> getAndRenew(Name key) {
    Response renewed =
        bucket.send(key, request(key, List.of(), PreparedRequest.NO_BODY, true).asOptional());
    return renewed.lacksReplicas() ? bucket.get(key) : bucket.found(renewed);
  }

  /**
   * Encodes a merge patch. A program's own mapper could omit the nulls, which remove fields.
   *
   * @throws UnreadableValueException if a value has no form in JSON
   * @throws TooLargeException if the patch exceeds the client's limit
   */
  byte[] encoded(Map<String, ?> fields) {
    byte[] patch;
    try {
      patch = JsonCodec.of(Map.class).encode(fields);
    } catch (IOException e) {
      throw new UnreadableValueException("the merge patch cannot be encoded as JSON", e);
    }
    if (patch.length > limits.valueBytes())
      throw new TooLargeException(
          "a merge patch has %d bytes; the limit is %d"
              .formatted(patch.length, limits.valueBytes()));
    return patch;
  }

  boolean patch(Name key, byte[] patch) {
    return hasValue(send(key, List.of(MERGE_PATCH), patch, false));
  }

  Optional<T> patchAndGet(Name key, byte[] patch) {
    return bucket.found(send(key, List.of(MERGE_PATCH), patch, true)).value();
  }

  long increment(Name key, long amount) {
    byte[] body = Long.toString(amount).getBytes(StandardCharsets.US_ASCII);
    Response response = send(key, List.of(INCREMENT), body, false);
    if (response.status() != HttpStatus.SC_OK) throw response.problem();
    try {
      return Long.parseLong(response.text());
    } catch (NumberFormatException e) {
      throw new MalformedAnswerException("the response to an increment is no number");
    }
  }

  private static boolean hasValue(Response response) {
    if (response.status() / 100 == 2) return true;
    if (response.isNotFound()) return false;
    throw response.problem();
  }

  private Response send(Name key, List<Header> ofBody, byte[] body, boolean returnsValue) {
    return bucket.send(key, request(key, ofBody, body, returnsValue));
  }

  /** A request without a body is a renewal. */
  private PreparedRequest request(
      Name key, List<Header> ofBody, byte[] body, boolean returnsValue) {
    List<Header> headers = new ArrayList<>(ofBody);
    options.saying().forEach((name, text) -> headers.add(new BasicHeader(name, text)));
    SortedMap<String, String> parameters = new TreeMap<>(options.reading());
    parameters.putAll(options.writing());
    if (returnsValue) parameters.put("returnbody", "true");
    String path = bucket.path(key, BucketOperations.query(parameters));
    boolean isRenewal = body.length == 0;
    return new PreparedRequest(
        PreparedRequest.PATCH, path, headers, body, limits.answerBytes(), isRenewal);
  }
}
