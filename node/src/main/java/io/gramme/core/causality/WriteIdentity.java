package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;

/**
 * The time and the name of one request that writes. Its origin, the node that receives it or the
 * Java client, fixes both before it asks a replica. All copies of the request therefore have the
 * same time, however late they run, and {@link RequestEntries} can tell that they are copies.
 *
 * @param time time of the version, unless the client has read a later one
 * @param nonce random number of {@link #NONCE_BITS} bits, which distinguishes the requests of one
 *     millisecond
 * @param attempt what the origin knows about other copies
 */
public record WriteIdentity(HybridTime time, long nonce, Attempt attempt) {

  /** The size of a nonce: all that a {@link RequestEntry} has room for. */
  public static final int NONCE_BITS = 43;

  /** The identity of a write that has none yet. */
  public static final WriteIdentity NONE = new WriteIdentity(HybridTime.ZERO, 0, Attempt.FIRST);

  /** The place of a copy among those of its request. Messages contain the ordinal. */
  public enum Attempt {
    /**
     * The only copy, and this node is its origin. A replica that stores a later version rejects it,
     * because the origin's clock may be behind. Only the origin may change the time: it alone knows
     * that the client still waits.
     */
    FIRST,
    /** As {@link #FIRST}, with another node or a client as its origin. */
    RELAYED,
    /** The only copy, after its origin has changed the time. No replica rejects that time. */
    CORRECTED,
    /** An earlier copy may have run, or may still run. The time is final. */
    REPEAT,
    /**
     * A quorum has stored an earlier copy, and has reported a {@link LaterWrite}. The origin has
     * raised the time just above that, and it is final. Version 0.6.0 cannot read it.
     */
    RAISED
  }

  public WriteIdentity {
    if (nonce >>> NONCE_BITS != 0)
      throw new IllegalArgumentException("a nonce has at most " + NONCE_BITS + " bits");
  }

  /**
   * The identity of a new request.
   *
   * @param random 64 random bits
   */
  public static WriteIdentity first(HybridTime time, long random) {
    return new WriteIdentity(time, random >>> (Long.SIZE - NONCE_BITS), Attempt.FIRST);
  }

  /** The identity for a copy that another node coordinates. */
  public WriteIdentity relayed() {
    return attempt == Attempt.FIRST ? as(Attempt.RELAYED) : this;
  }

  /** The identity with a later time, after the only copy was rejected for its time. */
  public WriteIdentity correctedTo(HybridTime later) {
    return new WriteIdentity(later, nonce, Attempt.CORRECTED);
  }

  /** The identity for a copy that wins over what the earlier one has lost against. */
  public WriteIdentity raisedTo(HybridTime later) {
    return new WriteIdentity(later, nonce, Attempt.RAISED);
  }

  /** The identity for a further copy. */
  public WriteIdentity repeated() {
    return isRaised() ? this : as(Attempt.REPEAT);
  }

  private WriteIdentity as(Attempt other) {
    return isNone() ? this : new WriteIdentity(time, nonce, other);
  }

  /** A number that all copies of a request share; 0 for {@link #NONE}. */
  public long fingerprint() {
    return time.millis() << NONCE_BITS ^ nonce;
  }

  public boolean isNone() {
    return equals(NONE);
  }

  /** Whether an earlier copy may have run. */
  public boolean isRepeat() {
    return attempt == Attempt.REPEAT || isRaised();
  }

  public boolean isRaised() {
    return attempt == Attempt.RAISED;
  }

  /** Whether the origin may still change the time. */
  public boolean isCorrectable() {
    return attempt == Attempt.FIRST || attempt == Attempt.RELAYED;
  }

  public void writeTo(ByteWriter out) {
    out.writeLong(time.packed()).writeLong(nonce).writeByte(attempt.ordinal());
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws MalformedBytesException if the bytes are not an identity
   */
  public static WriteIdentity readFrom(ByteReader in) {
    long time = in.readLong();
    long nonce = in.readLong();
    int attempt = in.readByte();
    if (time < 0 || nonce >>> NONCE_BITS != 0 || attempt >= Attempt.values().length)
      throw new MalformedBytesException("invalid identity of a write");
    return new WriteIdentity(new HybridTime(time), nonce, Attempt.values()[attempt]);
  }
}
