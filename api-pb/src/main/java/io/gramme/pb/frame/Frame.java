package io.gramme.pb.frame;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A frame for a client.
 *
 * @param code 0 to 255
 */
public record Frame(int code, MessageLite message) {

  /** The code of an error. */
  public static final int ERROR = 0;

  /** The size of the whole frame. */
  public int size() {
    return FrameHead.BYTES + message.getSerializedSize();
  }

  /** The whole frame in a new array. */
  public byte[] toBytes() {
    int messageBytes = message.getSerializedSize();
    byte[] bytes = new byte[FrameHead.BYTES + messageBytes];
    ByteBuffer.wrap(bytes).putInt(1 + messageBytes).put((byte) code);
    try {
      message.writeTo(CodedOutputStream.newInstance(bytes, FrameHead.BYTES, messageBytes));
    } catch (IOException e) {
      throw new IllegalStateException("a message is larger than its size", e);
    }
    return bytes;
  }
}
