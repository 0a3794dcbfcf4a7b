package io.gramme.pb.frame;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A frame for a client.
 *
 * @param code 0 to 255
 * @param earlier encoded fields of the same type of message, which precede it
 */
public record Frame(int code, ByteString earlier, MessageLite message) {

  /** The code of an error. */
  public static final int ERROR = 0;

  /** The frame of one message. */
  public Frame(int code, MessageLite message) {
    this(code, ByteString.EMPTY, message);
  }

  /** The size of the whole frame. */
  public int size() {
    return FrameHead.BYTES + earlier.size() + message.getSerializedSize();
  }

  /** The whole frame in a new array. */
  public byte[] toBytes() {
    byte[] bytes = new byte[size()];
    ByteBuffer out = ByteBuffer.wrap(bytes);
    out.putInt(1 + bytes.length - FrameHead.BYTES).put((byte) code);
    earlier.copyTo(out);
    try {
      message.writeTo(CodedOutputStream.newInstance(bytes, out.position(), out.remaining()));
    } catch (IOException e) {
      throw new IllegalStateException("a message is larger than its size", e);
    }
    return bytes;
  }
}
