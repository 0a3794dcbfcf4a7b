package io.gramme.client;

import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * The time and the name of a write. All its attempts send them, so that the write takes effect
 * once, however many nodes perform it and however late.
 *
 * @param micros time of the write, in microseconds since 1970
 * @param nonce 40 random bits
 */
record WriteIdentity(long micros, long nonce, Attempt attempt) {

  private static final String HEADER = "X-Gramme-Write";
  private static final String TIME_HEADER = "x-gramme-write-time";
  private static final int NONCE_BITS = 40;

  /** The place of an attempt among those of its write. */
  enum Attempt {
    /** No other attempt can have an effect. A node may reject the time. */
    FIRST("first"),
    /** The same, with the time that a node has named. */
    CORRECTED("corrected"),
    /** An earlier attempt may have an effect. */
    REPEAT("repeat"),
    /** An earlier attempt is stored, and has lost by its time. This one has the time that wins. */
    RAISED("raised");

    private final String text;

    Attempt(String text) {
      this.text = text;
    }
  }

  /** The identity of a write that no node has performed. */
  static WriteIdentity first(long micros) {
    long nonce = ThreadLocalRandom.current().nextLong() >>> (Long.SIZE - NONCE_BITS);
    return new WriteIdentity(micros, nonce, Attempt.FIRST);
  }

  /** The time that a node requires; empty unless it has rejected a write for its time. */
  static OptionalLong requiredMicros(Response response) {
    boolean isRejected = response.status() == HttpStatus.SC_SERVICE_UNAVAILABLE;
    return isRejected ? namedMicros(response) : OptionalLong.empty();
  }

  /** The time with which a stored write wins; empty unless it has lost by its own. */
  static OptionalLong winningMicros(Response response) {
    boolean isStored = response.status() < HttpStatus.SC_CLIENT_ERROR;
    return isStored ? namedMicros(response) : OptionalLong.empty();
  }

  private static OptionalLong namedMicros(Response response) {
    String text = response.header(TIME_HEADER).orElse("");
    return !text.isEmpty() && text.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }

  WriteIdentity correctedTo(long otherMicros) {
    return new WriteIdentity(otherMicros, nonce, Attempt.CORRECTED);
  }

  WriteIdentity raisedTo(long laterMicros) {
    return new WriteIdentity(laterMicros, nonce, Attempt.RAISED);
  }

  WriteIdentity repeated() {
    return attempt == Attempt.RAISED ? this : new WriteIdentity(micros, nonce, Attempt.REPEAT);
  }

  /** A builder is also fast before the JVM has compiled it. */
  Header header() {
    StringBuilder text = new StringBuilder(48).append(micros).append(' ');
    text.append(Long.toHexString(nonce)).append(' ').append(attempt.text);
    return new BasicHeader(HEADER, text.toString());
  }
}
