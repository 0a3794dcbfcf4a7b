package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32C;

/**
 * The causal context that a client receives from a read and sends with its next write (Dynamo
 * §4.1). It is opaque to the client and has a format number and a checksum.
 *
 * @param seen all versions that the read returned or that they supersede
 * @param fastest name of the node that answered the read first and should coordinate the write
 *     (Dynamo §5); empty for no preference. See also {@link #ofOldCounter}
 */
public record Context(VersionVector seen, String fastest) {

  /** The context of a client that has not read the key. */
  public static final Context NONE = new Context(VersionVector.EMPTY, "");

  private static final int FORMAT = 1;
  private static final int CHECKSUM_BYTES = 4;

  /** No node has this name, so version 0.6.0 takes it for no preference. */
  private static final String OLD_COUNTER = "#";

  /** This context, which tells a delete that it has read a counter under an ordinary key. */
  public Context ofOldCounter() {
    return new Context(seen, OLD_COUNTER);
  }

  public boolean isOfOldCounter() {
    return fastest.equals(OLD_COUNTER);
  }

  /** This context without the name of a node. */
  public Context withoutPreference() {
    return isOfOldCounter() ? this : new Context(seen, "");
  }

  /**
   * Whether both contexts cover the same versions. A request entry can name a dot that is pruned,
   * which not even its own context covers.
   */
  public boolean hasSameVersionsAs(Context other) {
    return seen.covers(other.seen.withoutRequests()) && other.seen.covers(seen.withoutRequests());
  }

  /** The context as bytes. */
  public byte[] toBytes() {
    ByteWriter out = ByteWriter.growing(64).writeByte(FORMAT).writeText(fastest);
    seen.writeTo(out);
    byte[] body = out.toByteArray();
    return out.writeInt(checksum(body)).toByteArray();
  }

  /** The context as base64 text. */
  public String encoded() {
    return Base64.getEncoder().encodeToString(toBytes());
  }

  /**
   * Parses the text of {@link #encoded}.
   *
   * @throws MalformedBytesException if the text is damaged, truncated or of another format
   */
  public static Context decode(String text) {
    byte[] all;
    try {
      all = Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("the context is not base64");
    }
    // The decoder accepts missing padding and surplus bits in the last letter.
    if (!Base64.getEncoder().encodeToString(all).equals(text))
      throw new MalformedBytesException("the context is not canonical base64");
    return fromBytes(all);
  }

  /**
   * Parses the result of {@link #toBytes}.
   *
   * @throws MalformedBytesException if the bytes are damaged, truncated or of another format
   */
  public static Context fromBytes(byte[] all) {
    if (all.length <= CHECKSUM_BYTES) throw new MalformedBytesException("the context is too short");
    byte[] body = Arrays.copyOf(all, all.length - CHECKSUM_BYTES);
    byte[] sum = Arrays.copyOfRange(all, body.length, all.length);
    if (ByteReader.of(sum).readInt() != checksum(body))
      throw new MalformedBytesException("the checksum of the context is wrong");
    ByteReader in = ByteReader.of(body);
    int format = in.readByte();
    if (format != FORMAT) throw new MalformedBytesException("unknown context format " + format);
    String fastest = in.readText();
    VersionVector seen = VersionVector.readFrom(in);
    in.expectEnd();
    return new Context(seen, fastest);
  }

  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
