package io.gramme.service.feed;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * 64 bits of SHA-256. They replace names in a {@link Cursor}, so that its length does not depend on
 * the names.
 */
public record Digest(long bits) implements Comparable<Digest> {

  public static Digest of(NodeId node) {
    return of(ByteWriter.growing(72).writeNode(node).toByteArray());
  }

  public static Digest of(RingId ring) {
    return of(ring.bytes());
  }

  public static Digest of(Bucket bucket) {
    return of(
        ByteWriter.growing(128).writeText(bucket.type()).writeBlob(bucket.name()).toByteArray());
  }

  static Digest of(byte[] bytes) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
      return new Digest(ByteBuffer.wrap(hash).getLong());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  @Override
  public int compareTo(Digest other) {
    return Long.compare(bits, other.bits);
  }
}
