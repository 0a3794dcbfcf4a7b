package io.gramme.client;

import java.util.ArrayList;
import java.util.List;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * The condition of a write. The coordinating node checks it.
 *
 * @param headers that express the condition
 * @param isOnExpiringValue whether the value that the write replaces has a lifetime
 */
record Condition(List<Header> headers, boolean isOnExpiringValue) {

  static final String NOT_MODIFIED = "X-Riak-If-Not-Modified";
  static final Header ABSENT = new BasicHeader("If-None-Match", "*");

  /** The key has no value. */
  static Condition absent() {
    return new Condition(List.of(ABSENT), false);
  }

  /** The key has the values of a read. If that was empty, the key still has no value. */
  static Condition unchanged(Found<?> read) {
    List<Header> headers = new ArrayList<>();
    String seen = read.context().encoded();
    if (!read.context().isNone()) headers.add(new BasicHeader("X-Riak-Vclock", seen));
    // The context of a tombstone does not work here, because the tombstone may be reaped.
    if (read.isEmpty()) headers.add(ABSENT);
    else headers.add(new BasicHeader(NOT_MODIFIED, seen));
    return new Condition(headers, read.expiresIn().isPresent());
  }
}
