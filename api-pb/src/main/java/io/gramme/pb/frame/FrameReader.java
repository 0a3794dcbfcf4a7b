package io.gramme.pb.frame;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Optional;

/**
 * Finds the frames in the bytes of one connection. It stops after each head, so that the caller can
 * decide whether the message may occupy memory. Not thread-safe.
 *
 * <pre>
 *   {@link #head} ──▶ {@link #message} or {@link #skip} ──▶ {@link #head}
 * </pre>
 *
 * Each of the three consumes all bytes if they are too few. Then {@link #add} more, and call it
 * again.
 */
public final class FrameReader {

  private static final byte[] NO_BYTES = {};

  private byte[] input = NO_BYTES;
  private int position;

  private long length;
  private int lengthBytes;

  /** The bytes of the current message that are not consumed. */
  private long missingBytes;

  /** A message that arrives in several parts. */
  private byte[] gathered = NO_BYTES;

  /**
   * Adds the next bytes, after all earlier ones are consumed.
   *
   * @param bytes messages share their memory, so the caller must not change them
   */
  public void add(byte[] bytes) {
    if (hasBytes()) throw new IllegalStateException("earlier bytes are not consumed");
    input = bytes;
    position = 0;
  }

  /** The head of the next frame; empty if it needs more bytes. */
  public Optional<FrameHead> head() {
    if (missingBytes > 0) throw new IllegalStateException("the last message is not consumed");
    for (; lengthBytes < FrameHead.LENGTH_BYTES && hasBytes(); lengthBytes++)
      length = length << Byte.SIZE | nextByte();
    if (lengthBytes < FrameHead.LENGTH_BYTES || length > 0 && !hasBytes()) return Optional.empty();
    FrameHead head = new FrameHead(length, length == 0 ? 0 : nextByte());
    missingBytes = head.messageBytes();
    length = 0;
    lengthBytes = 0;
    return Optional.of(head);
  }

  /** The message after the last head; empty if it needs more bytes. It allocates its whole size. */
  public Optional<ByteString> message() {
    int missing = Math.toIntExact(missingBytes);
    int count = Math.min(missing, input.length - position);
    if (gathered.length == 0 && count == missing) {
      ByteString whole = UnsafeByteOperations.unsafeWrap(input, position, count);
      consumeOfMessage(count);
      return Optional.of(whole);
    }
    if (gathered.length == 0) gathered = new byte[missing];
    System.arraycopy(input, position, gathered, gathered.length - missing, count);
    consumeOfMessage(count);
    if (missingBytes > 0) return Optional.empty();
    ByteString whole = UnsafeByteOperations.unsafeWrap(gathered);
    gathered = NO_BYTES;
    return Optional.of(whole);
  }

  /** Drops the message after the last head. Returns false if it needs more bytes. */
  public boolean skip() {
    consumeOfMessage((int) Math.min(missingBytes, input.length - position));
    return missingBytes == 0;
  }

  /** Whether some added bytes are not consumed. */
  public boolean hasBytes() {
    return position < input.length;
  }

  /** Whether a part of a frame is consumed, and the rest is not. */
  public boolean isInFrame() {
    return lengthBytes > 0 || missingBytes > 0;
  }

  /** The bytes of the current message that are not consumed. */
  public long missingBytes() {
    return missingBytes;
  }

  /** The memory of the bytes that are not consumed, and of an incomplete message. */
  public int heldBytes() {
    return input.length + gathered.length;
  }

  private int nextByte() {
    int next = Byte.toUnsignedInt(input[position]);
    consume(1);
    return next;
  }

  private void consumeOfMessage(int count) {
    missingBytes -= count;
    consume(count);
  }

  /** An idle connection holds no bytes. */
  private void consume(int count) {
    position += count;
    if (hasBytes()) return;
    input = NO_BYTES;
    position = 0;
  }
}
