package io.gramme.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.Header;

/**
 * A request without its target node.
 *
 * @param method GET, PUT, POST or DELETE
 * @param path with its query, encoded
 * @param headers other than those of the connection
 * @param body empty if there is none
 * @param maxAnswerBytes the highest accepted size of a response
 * @param isRepeatable whether the request may be performed twice
 * @param identity time and name of a write; empty for a read, and before the first attempt
 */
record PreparedRequest(
    String method,
    String path,
    List<Header> headers,
    byte[] body,
    int maxAnswerBytes,
    boolean isRepeatable,
    Optional<WriteIdentity> identity) {

  static final byte[] NO_BODY = {};

  /** A request before its first attempt. */
  PreparedRequest(
      String method,
      String path,
      List<Header> headers,
      byte[] body,
      int maxAnswerBytes,
      boolean isRepeatable) {
    this(method, path, headers, body, maxAnswerBytes, isRepeatable, Optional.empty());
  }

  /** A GET request. */
  static PreparedRequest get(String path, List<Header> headers, int maxAnswerBytes) {
    return new PreparedRequest("GET", path, headers, NO_BODY, maxAnswerBytes, true);
  }

  PreparedRequest with(WriteIdentity other) {
    return new PreparedRequest(
        method, path, headers, body, maxAnswerBytes, isRepeatable, Optional.of(other));
  }

  PreparedRequest with(Header header) {
    List<Header> more = new ArrayList<>(headers);
    more.add(header);
    return new PreparedRequest(method, path, more, body, maxAnswerBytes, isRepeatable, identity);
  }

  /** The request for an attempt after one that may have an effect. */
  PreparedRequest repeated() {
    return identity.isEmpty() ? this : with(identity.get().repeated());
  }

  /** Whether this is a write whose time may still change. */
  boolean isFirstAttempt() {
    return identity.isPresent() && identity.get().attempt() == WriteIdentity.Attempt.FIRST;
  }

  /** Whether this is a write that an earlier attempt may have performed. */
  boolean isRepeat() {
    return identity.isPresent() && identity.get().attempt() == WriteIdentity.Attempt.REPEAT;
  }

  /**
   * Whether a connection that the node has closed would leave the outcome unknown. A consistent
   * type rejects the repeat of a write that requires an absent key.
   */
  boolean needsOpenConnection() {
    return !isRepeatable || headers.contains(Condition.ABSENT);
  }

  /** Whether the request only reads. */
  boolean isRead() {
    return method.equals("GET");
  }
}
