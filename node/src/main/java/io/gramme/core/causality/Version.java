package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * One write to a key. Its dot names exactly one version for ever, so versions are compared by their
 * dots.
 *
 * <p>A version with an expiring value has two forms: with the value, and {@linkplain #toTombstone
 * with a tombstone} in its place. Both have the same dot, time and past, so vectors and digests do
 * not distinguish them. The version itself contains the time at which the first form becomes the
 * second. A state with an end has two forms too, see {@link StateExpiry}.
 *
 * @param dot name of the version
 * @param time time of its request, see {@link WriteIdentity}
 * @param past dots that the client had read; never contains the version's own dot, but may contain
 *     its request entry
 * @param payload value with its expiry time, tombstone, or state of a convergent data type
 * @param lineage {@link Lineage#NONE} for a plain write
 * @param stateTimes {@link StateTimes#NONE} unless an update of a convergent data type has written
 *     it
 */
public record Version(
    Dot dot,
    HybridTime time,
    VersionVector past,
    Payload payload,
    Lineage lineage,
    StateTimes stateTimes) {

  private static final int MAX_BYTES_BESIDE_CONTENT = 64;
  private static final int MAX_STATE_TIMES_BYTES = 15;
  private static final int MAX_LENGTH_BYTES = 5;

  private static final int VALUE = 0;
  private static final int TOMBSTONE = 1;
  private static final int EXPIRING_AT = 2;
  private static final int EXPIRING_AFTER = 3;
  private static final int DATA_TYPE_STATE = 4;
  private static final int DATA_TYPE_UPDATE = 5;
  private static final int EXPIRING_STATE = 6;
  private static final int EXPIRING_UPDATE = 7;

  /** Since format 6. The lineage follows, and then a payload of another kind. */
  private static final int WITH_LINEAGE = 8;

  /** Since format 6. The times of a state follow, and then a payload of another kind. */
  private static final int WITH_STATE_TIMES = 9;

  static final int MIN_BYTES = 19;

  public Version {
    if (past.covers(dot))
      throw new IllegalArgumentException("version " + dot + " is in its own past");
    if (payload instanceof Value value && value.expiry() instanceof Expiry.After)
      throw new IllegalArgumentException(
          "version " + dot + " has a lifetime instead of an expiry time");
    if (payload instanceof DataTypeUpdate)
      throw new IllegalArgumentException("version " + dot + " has an update instead of a state");
    if (payload instanceof DataTypeState state && state.expiry().hasPassed(time.millis()))
      throw new IllegalArgumentException("version " + dot + " has a state that ends before it");
    if (!stateTimes.fits(time))
      throw new IllegalArgumentException("version " + dot + " has a begin or cutoff after it");
  }

  /** A version that no update of a convergent data type has written. */
  public Version(Dot dot, HybridTime time, VersionVector past, Payload payload, Lineage lineage) {
    this(dot, time, past, payload, lineage, StateTimes.NONE);
  }

  /** The version of a plain write. */
  public Version(Dot dot, HybridTime time, VersionVector past, Payload payload) {
    this(dot, time, past, payload, Lineage.NONE);
  }

  /** Whether the client that wrote this version had read {@code other}. */
  public boolean supersedes(Version other) {
    return Proposals.isProposal(other) ? Proposals.supersedes(this, other) : past.covers(other.dot);
  }

  public Rank rank() {
    return lineage.isNone() ? new Rank(time, 0) : lineage.rank();
  }

  /** Another form of this version. */
  public Version with(Payload form) {
    return new Version(dot, time, past, form, lineage, stateTimes);
  }

  Version with(StateTimes times) {
    return new Version(dot, time, past, payload, lineage, times);
  }

  /** Whether version 0.6.0 cannot read it. */
  public boolean needsFormat6() {
    return !lineage.isNone() || !stateTimes.isNone();
  }

  public boolean isTombstone() {
    return payload instanceof Tombstone;
  }

  /** The expiry time in milliseconds since 1970; empty without an expiring value. */
  public OptionalLong expiresMillis() {
    return payload instanceof Value value && value.expiry() instanceof Expiry.At at
        ? OptionalLong.of(at.millis())
        : OptionalLong.empty();
  }

  /**
   * Whether the version has a value that has expired.
   *
   * @param nowMillis milliseconds since 1970
   */
  public boolean hasExpired(long nowMillis) {
    return payload instanceof Value value && value.expiry().hasPassed(nowMillis);
  }

  /** The version with a tombstone in place of its value. */
  public Version toTombstone() {
    return isTombstone() ? this : with(new Tombstone());
  }

  /** Whether the version is what remains of an expired state. */
  public boolean isEmptiedState() {
    return payload instanceof DataTypeState state && state.isEmptied();
  }

  /**
   * Whether the version is a tombstone, or a state with only removes that wait for their writes.
   */
  public boolean isDelete() {
    return isTombstone()
        || payload instanceof DataTypeState state && !state.exists() && !state.isEmptied();
  }

  /** Whether the version is a tombstone or an emptied state. Of two forms, such a one wins. */
  public boolean isEmpty() {
    return isTombstone() || isEmptiedState();
  }

  /** Whether the version has content with an expiry time, and therefore a second form. */
  boolean canExpire() {
    if (payload instanceof Value value) return value.expiry() instanceof Expiry.At;
    return payload instanceof DataTypeState state
        && state.exists()
        && state.expiry() instanceof Expiry.At;
  }

  /** The second form of a version that {@linkplain #canExpire can expire}. */
  Version expiredForm() {
    return payload instanceof DataTypeState state ? with(state.emptied()) : toTombstone();
  }

  /**
   * The version with a tombstone if its value has expired.
   *
   * @param nowMillis milliseconds since 1970
   */
  public Version asOf(long nowMillis) {
    return hasExpired(nowMillis) ? toTombstone() : this;
  }

  /** The version's dot and all dots that it supersedes. */
  VersionVector seen() {
    return past.with(dot, time);
  }

  /** The state of a convergent data type. A tombstone has an empty one. */
  State state() {
    return payload instanceof DataTypeState content
        ? State.decode(content.state().bytes(), seen())
        : new State(seen(), StateNode.EMPTY);
  }

  public void writeTo(ByteWriter out) {
    out.writeLong(dot.writerId()).writeVarLong(dot.counter()).writeLong(time.packed());
    past.writeTo(out);
    if (!lineage.isNone()) lineage.writeTo(out.writeByte(WITH_LINEAGE));
    if (!stateTimes.isNone()) stateTimes.writeTo(out.writeByte(WITH_STATE_TIMES));
    writePayload(payload, out);
  }

  /** The size that {@link #writeTo} does not exceed. */
  long maxEncodedBytes() {
    long bytes =
        MAX_BYTES_BESIDE_CONTENT
            + (long) past.size() * VersionVector.MAX_ENTRY_BYTES
            + lineage.maxEncodedBytes()
            + (stateTimes.isNone() ? 0 : MAX_STATE_TIMES_BYTES);
    if (payload instanceof DataTypeState content) return bytes + content.state().size();
    if (payload instanceof DataTypeUpdate update) return bytes + update.operation().size();
    if (!(payload instanceof Value value)) return bytes;
    for (Attribute attribute : value.attributes())
      bytes += maxEncodedBytes(attribute.name()) + maxEncodedBytes(attribute.text());
    return bytes + maxEncodedBytes(value.contentType()) + value.data().size();
  }

  /** A character has up to three bytes in UTF-8. */
  private static long maxEncodedBytes(String text) {
    return MAX_LENGTH_BYTES + 3L * text.length();
  }

  /** Writes only the payload, for forwarded writes. */
  public static void writePayload(Payload payload, ByteWriter out) {
    if (payload instanceof Value value) {
      writeExpiry(value.expiry(), out);
      out.writeText(value.contentType());
      out.writeVarLong(value.attributes().size());
      for (Attribute attribute : value.attributes()) {
        out.writeText(attribute.name()).writeText(attribute.text());
      }
      out.writeBlob(value.data());
    } else if (payload instanceof DataTypeState content) {
      if (content.expiry() instanceof Expiry.At at)
        out.writeByte(EXPIRING_STATE)
            .writeVarLong(at.millis())
            .writeBoolean(content.followsDelete());
      else out.writeByte(DATA_TYPE_STATE);
      out.writeByte(content.type().ordinal());
      out.writeBoolean(content.exists()).writeBlob(content.state());
    } else if (payload instanceof DataTypeUpdate update) {
      long seconds = update.lifetime().seconds();
      if (seconds > 0) out.writeByte(EXPIRING_UPDATE).writeVarLong(seconds);
      else out.writeByte(DATA_TYPE_UPDATE);
      out.writeByte(update.type().ordinal());
      out.writeBoolean(update.isRepeatable()).writeBlob(update.operation());
    } else {
      out.writeByte(TOMBSTONE);
    }
  }

  /** A value without expiry has the same format as before expiry existed. */
  private static void writeExpiry(Expiry expiry, ByteWriter out) {
    if (expiry instanceof Expiry.At at) out.writeByte(EXPIRING_AT).writeVarLong(at.millis());
    else if (expiry instanceof Expiry.After after)
      out.writeByte(EXPIRING_AFTER).writeVarLong(after.seconds());
    else out.writeByte(VALUE);
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws MalformedBytesException if the bytes are not a version
   */
  public static Version readFrom(ByteReader in) {
    try {
      Dot dot = new Dot(in.readLong(), in.readVarLong());
      HybridTime time = new HybridTime(in.readLong());
      VersionVector past = VersionVector.readFrom(in);
      int kind = in.readByte();
      Lineage lineage = Lineage.NONE;
      if (kind == WITH_LINEAGE) {
        lineage = Lineage.readFrom(in);
        kind = in.readByte();
      }
      StateTimes times = StateTimes.NONE;
      if (kind == WITH_STATE_TIMES) {
        times = StateTimes.readFrom(in);
        kind = in.readByte();
      }
      return new Version(dot, time, past, readPayload(kind, in), lineage, times);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("invalid version: " + e.getMessage());
    }
  }

  /**
   * Reads what {@link #writePayload} wrote.
   *
   * @throws MalformedBytesException if the bytes are not a payload
   */
  public static Payload readPayload(ByteReader in) {
    return readPayload(in.readByte(), in);
  }

  private static Payload readPayload(int kind, ByteReader in) {
    if (kind == TOMBSTONE) return new Tombstone();
    if (kind == DATA_TYPE_STATE)
      return new DataTypeState(readType(in), in.readBoolean(), in.readBlob());
    if (kind == DATA_TYPE_UPDATE) return readUpdate(in);
    if (kind == EXPIRING_STATE) return readExpiringState(in);
    if (kind == EXPIRING_UPDATE) {
      var after = (Expiry.After) readExpiry(EXPIRING_AFTER, in);
      return readUpdate(in).lasting(new Lifetime(after.seconds()));
    }
    Expiry expiry = readExpiry(kind, in);
    String contentType = in.readText();
    int count = in.readCount(2);
    List<Attribute> attributes = new ArrayList<>(count);
    for (int i = 0; i < count; i++) attributes.add(new Attribute(in.readText(), in.readText()));
    return new Value(contentType, attributes, in.readBlob(), expiry);
  }

  private static DataTypeState readExpiringState(ByteReader in) {
    Expiry expiry = readExpiry(EXPIRING_AT, in);
    boolean followsDelete = in.readBoolean();
    return new DataTypeState(readType(in), in.readBoolean(), in.readBlob(), expiry, followsDelete);
  }

  private static DataTypeUpdate readUpdate(ByteReader in) {
    DataType type = readType(in);
    boolean isRepeatable = in.readBoolean();
    return new DataTypeUpdate(type, in.readBlob(), isRepeatable);
  }

  private static DataType readType(ByteReader in) {
    int type = in.readByte();
    DataType[] types = DataType.values();
    if (type < 0 || type >= types.length)
      throw new MalformedBytesException("unknown data type " + type);
    return types[type];
  }

  private static Expiry readExpiry(int kind, ByteReader in) {
    try {
      return switch (kind) {
        case VALUE -> Expiry.NEVER;
        case EXPIRING_AT -> new Expiry.At(in.readVarLong());
        case EXPIRING_AFTER -> new Expiry.After(in.readVarLong());
        default -> throw new MalformedBytesException("unknown payload kind " + kind);
      };
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }
}
