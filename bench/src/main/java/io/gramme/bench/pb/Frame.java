package io.gramme.bench.pb;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gramme.pb.wire.ErrorResponse;
import java.nio.ByteBuffer;

/**
 * A request or response.
 *
 * @param code 0 to 255
 * @param message its encoded fields
 */
public record Frame(int code, ByteString message) {

  /** The bytes before the message: its length with the code, and the code. */
  public static final int HEAD_BYTES = Integer.BYTES + 1;

  private static final int ERROR = 0;

  public boolean isError() {
    return code == ERROR;
  }

  /** The text of an error. */
  public String errorText() throws InvalidProtocolBufferException {
    return ErrorResponse.parseFrom(message).getErrmsg().toStringUtf8();
  }

  /** The number of {@link #bytes}. */
  public int size() {
    return HEAD_BYTES + message.size();
  }

  /** The frame as a connection carries it. */
  public byte[] bytes() {
    ByteBuffer bytes = ByteBuffer.allocate(size()).putInt(1 + message.size()).put((byte) code);
    message.copyTo(bytes);
    return bytes.array();
  }
}
