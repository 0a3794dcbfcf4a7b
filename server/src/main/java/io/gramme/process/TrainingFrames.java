package io.gramme.process;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.gramme.pb.frame.Frame;
import io.gramme.pb.wire.BucketRequest;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.DeleteRequest;
import io.gramme.pb.wire.ErrorResponse;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.PutRequest;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** The requests of a training run at the Protocol Buffers port of one of its nodes. */
final class TrainingFrames implements Closeable {

  private static final int PING = 1;
  private static final int SERVER_INFO = 7;
  private static final int GET = 9;
  private static final int PUT = 11;
  private static final int DELETE = 13;
  private static final int GET_BUCKET = 19;
  private static final ByteString BUCKET = ByteString.copyFromUtf8("training-frames");

  private final Socket socket;
  private final DataInputStream in;

  /**
   * @param port of a node on the loopback interface
   * @param timeout of each request
   */
  TrainingFrames(int port, Duration timeout) throws IOException {
    socket = new Socket("127.0.0.1", port);
    socket.setSoTimeout((int) timeout.toMillis());
    in = new DataInputStream(socket.getInputStream());
  }

  /** Sends what clients send in their first seconds. */
  void sendFirstRequests() throws IOException {
    call(PING, Empty.getDefaultInstance());
    call(SERVER_INFO, Empty.getDefaultInstance());
    call(GET_BUCKET, BucketRequest.newBuilder().setBucket(BUCKET).build());
    writeAndRead("a", "{}");
    ByteString key = ByteString.copyFromUtf8("a");
    call(DELETE, DeleteRequest.newBuilder().setBucket(BUCKET).setKey(key).build());
  }

  /** Stores a JSON document, and reads it. */
  void writeAndRead(String name, String json) throws IOException {
    ByteString key = ByteString.copyFromUtf8(name);
    Content.Builder content =
        Content.newBuilder()
            .setValue(ByteString.copyFromUtf8(json))
            .setContentType(ByteString.copyFromUtf8("application/json"));
    call(PUT, PutRequest.newBuilder().setBucket(BUCKET).setKey(key).setContent(content).build());
    call(GET, GetRequest.newBuilder().setBucket(BUCKET).setKey(key).build());
  }

  private void call(int code, MessageLite request) throws IOException {
    socket.getOutputStream().write(new Frame(code, request).toBytes());
    int length = in.readInt();
    boolean isError = in.readUnsignedByte() == Frame.ERROR;
    byte[] response = in.readNBytes(length - 1);
    if (isError)
      throw new IOException(
          "code " + code + ": " + ErrorResponse.parseFrom(response).getErrmsg().toStringUtf8());
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
