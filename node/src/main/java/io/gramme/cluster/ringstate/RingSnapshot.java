package io.gramme.cluster.ringstate;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.RingExchange;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The data with which a new node can join a ring: the current version, its transfer progress, and
 * the addresses of its nodes. HTTP servers transfer it as bytes.
 *
 * @param delta has exactly one version
 */
public record RingSnapshot(RingDelta delta) {

  private static final int FORMAT = 1;

  /** Rejects a delta without a version, and removes the parts that only gossip transfers. */
  public RingSnapshot {
    if (delta.versions().size() != 1)
      throw new IllegalArgumentException(
          "a ring snapshot has one version, not " + delta.versions().size());
    delta = delta.with(StagedChanges.none(RingId.NONE)).with(MemberSupport.EMPTY);
  }

  /** A snapshot of the current ring. */
  public static RingSnapshot of(RingState state) {
    return new RingSnapshot(state.everything());
  }

  /** Whether a node is a participant of the ring. */
  public boolean contains(NodeId node) {
    RingState state = RingState.BLANK.merge(delta);
    return state.ring().filter(ring -> ring.participants().contains(node)).isPresent();
  }

  /** The encoded snapshot, never empty. */
  public byte[] toBytes() {
    return document().snapshot().orElseThrow();
  }

  /** The snapshot for a node of any version. */
  public RingExchange document() {
    ByteWriter out = ByteWriter.growing(2048);
    out.writeByte(FORMAT).writeRaw(HexFormat.of().parseHex(delta.root().hex()));
    delta.versions().get(0).writeTo(out);
    delta.progress().writeTo(out);
    delta.addresses().writeTo(out);
    return RingExchange.ofSnapshot(out.toByteArray(), delta.identity().founders());
  }

  /**
   * Reads what {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes are damaged or have a later format
   */
  public static RingSnapshot of(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    int format = in.readByte();
    if (format != FORMAT)
      throw new MalformedBytesException(
          "unknown format " + format + " of a ring snapshot; known is " + FORMAT);
    try {
      byte[] root = new byte[16];
      for (int i = 0; i < root.length; i++) root[i] = (byte) in.readByte();
      RingId id = new RingId(HexFormat.of().formatHex(Arrays.copyOf(root, root.length)));
      RingVersion version = RingVersion.readFrom(in);
      RingProgress progress = RingProgress.readFrom(in);
      AddressBook addresses = AddressBook.readFrom(in);

      String founders = new String(in.readRest().bytes(), StandardCharsets.US_ASCII);
      RingDelta delta = RingDelta.about(new RingIdentity(id, founders));
      return new RingSnapshot(delta.with(version).with(progress).with(addresses));
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("invalid ring snapshot: " + e.getMessage());
    }
  }
}
