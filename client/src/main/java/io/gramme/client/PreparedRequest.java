package io.gramme.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * A request without its target node.
 *
 * @param method GET, PUT, POST, PATCH or DELETE
 * @param path with its query, encoded
 * @param headers other than those of the connection
 * @param body empty if there is none
 * @param maxAnswerBytes the highest accepted size of a response
 * @param isRepeatable whether the request may be performed twice
 * @param isRead whether the request only reads
 * @param identity time and name of a write; empty unless it {@link #needsIdentity}, and before the
 *     first attempt
 * @param waitNanos the time for which a node may wait for news; it extends all timeouts
 * @param isOptional whether the caller has another way, so that a response which {@linkplain
 *     Response#lacksReplicas lacks replicas} ends the attempts
 */
record PreparedRequest(
    String method,
    String path,
    List<Header> headers,
    byte[] body,
    int maxAnswerBytes,
    boolean isRepeatable,
    boolean isRead,
    Optional<WriteIdentity> identity,
    long waitNanos,
    boolean isOptional) {

  static final String PATCH = "PATCH";
  static final byte[] NO_BODY = {};
  static final List<Header> JSON_BODY =
      List.of(new BasicHeader("Content-Type", "application/json"));

  /** A request before its first attempt. */
  PreparedRequest(
      String method,
      String path,
      List<Header> headers,
      byte[] body,
      int maxAnswerBytes,
      boolean isRepeatable) {
    this(
        method,
        path,
        headers,
        body,
        maxAnswerBytes,
        isRepeatable,
        method.equals("GET"),
        Optional.empty(),
        0,
        false);
  }

  /** A GET request. */
  static PreparedRequest get(String path, List<Header> headers, int maxAnswerBytes) {
    return new PreparedRequest("GET", path, headers, NO_BODY, maxAnswerBytes, true);
  }

  PreparedRequest with(WriteIdentity other) {
    return new PreparedRequest(
        method,
        path,
        headers,
        body,
        maxAnswerBytes,
        isRepeatable,
        isRead,
        Optional.of(other),
        waitNanos,
        isOptional);
  }

  PreparedRequest with(Header header) {
    List<Header> more = new ArrayList<>(headers);
    more.add(header);
    return new PreparedRequest(
        method,
        path,
        more,
        body,
        maxAnswerBytes,
        isRepeatable,
        isRead,
        identity,
        waitNanos,
        isOptional);
  }

  /** A read that waits at the node for up to this time. */
  PreparedRequest waiting(Duration wait) {
    return new PreparedRequest(
        method,
        path,
        headers,
        body,
        maxAnswerBytes,
        isRepeatable,
        isRead,
        identity,
        wait.toNanos(),
        isOptional);
  }

  /** The rest of the wait, some time after the first attempt has begun. */
  long waitNanosAfter(long nanos) {
    return Math.max(0, waitNanos - nanos);
  }

  /** The request with the rest of its wait as a parameter, in whole milliseconds, rounded up. */
  PreparedRequest after(long nanos) {
    long millis = Duration.ofNanos(waitNanosAfter(nanos)).plusMillis(1).minusNanos(1).toMillis();
    if (millis == 0) return this;
    String waiting = path + (path.contains("?") ? "&wait=" : "?wait=") + millis;
    return new PreparedRequest(method, waiting, headers, body, maxAnswerBytes, isRepeatable);
  }

  /** The request for an attempt after one that may have an effect. */
  PreparedRequest repeated() {
    return identity.isEmpty() ? this : with(identity.get().repeated());
  }

  /**
   * Whether attempts send a {@link WriteIdentity}. A renewal may run twice, and a consistent type
   * would reject it as a repeat. The other requests with PATCH are never repeated.
   */
  boolean needsIdentity() {
    return !isRead && !method.equals(PATCH);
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

  /** Whether this is a write with a {@link Condition}. */
  boolean isConditional() {
    if (isRead) return false;
    for (Header header : headers)
      if (header.equals(Condition.ABSENT) || header.getName().equals(Condition.NOT_MODIFIED))
        return true;
    return false;
  }

  PreparedRequest asOptional() {
    return new PreparedRequest(
        method,
        path,
        headers,
        body,
        maxAnswerBytes,
        isRepeatable,
        isRead,
        identity,
        waitNanos,
        true);
  }

  /** This request as one that only reads, whatever its method. */
  PreparedRequest asRead() {
    return new PreparedRequest(
        method, path, headers, body, maxAnswerBytes, true, true, identity, waitNanos, isOptional);
  }
}
