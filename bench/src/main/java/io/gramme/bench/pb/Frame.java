package io.gramme.bench.pb;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.gramme.pb.frame.Code;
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

  /** The frame of a request. */
  public static Frame of(Code code, MessageLite message) {
    return of(code, message.toByteString());
  }

  /** The frame of a request, with any bytes as its message. */
  public static Frame of(Code code, ByteString message) {
    return new Frame(code.request(), message);
  }

  /** Whether this is a response to the request, and not an error. */
  public boolean isResponseTo(Code request) {
    return code == request.response();
  }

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
