package io.gramme.fuzz;

import io.gramme.bench.http.Node;
import io.gramme.bench.pb.Frame;
import io.gramme.bench.pb.FrameParser;
import io.gramme.pb.frame.Code;
import io.gramme.pb.wire.IndexRequest;
import io.gramme.pb.wire.IndexResponse;
import io.gramme.pb.wire.ListBucketsRequest;
import io.gramme.pb.wire.ListBucketsResponse;
import io.gramme.pb.wire.ListKeysResponse;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A connection that sends arbitrary bytes to a Protocol Buffers port, and receives frames. */
public final class FrameConnection implements AutoCloseable {

  /** Longer than the maximum timeout of a request, which a mutated field can ask for. */
  private static final int SILENCE_MILLIS = 130_000;

  private static final int PIECE_BYTES = 16 << 10;

  private final Node port;
  private final RawConnection connection;
  private final FrameParser parser = new FrameParser();
  private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES).flip();

  FrameConnection(Node port) throws IOException {
    this.port = port;
    this.connection = new RawConnection(port);
  }

  /** Sends one request over a new connection, and returns its response. */
  public static Frame ask(Node port, Frame request) throws IOException {
    try (FrameConnection connection = new FrameConnection(port)) {
      connection.send(request.bytes());
      return connection.responseTo(request);
    }
  }

  void send(byte[] bytes) throws IOException {
    connection.send(bytes);
  }

  /** Sends bytes, ends this side of the connection, and waits until the node ends its side. */
  void sendLast(byte[] bytes) throws IOException {
    connection.send(bytes);
    connection.endOutput();
    while (connection.receive(piece, SILENCE_MILLIS)) piece.position(piece.limit());
  }

  /**
   * Receives the response to the oldest unanswered request; of a stream, the last frame.
   *
   * @throws ProtocolException if it is neither an error nor a response to this request
   */
  Frame responseTo(Frame request) throws IOException {
    while (true) {
      Frame response = receive();
      if (response.isError()) return response;
      Optional<Code> code = Code.ofRequest(request.code()).filter(response::isResponseTo);
      if (code.isEmpty()) throw new ProtocolException("a response has the code " + response.code());
      if (isLast(code.get(), request, response)) return response;
    }
  }

  private static boolean isLast(Code code, Frame request, Frame response) throws IOException {
    if (code == Code.LIST_KEYS) return ListKeysResponse.parseFrom(response.message()).getDone();
    if (code == Code.INDEX)
      return !IndexRequest.parseFrom(request.message()).getStream()
          || IndexResponse.parseFrom(response.message()).getDone();
    return code != Code.LIST_BUCKETS
        || !ListBucketsRequest.parseFrom(request.message()).getStream()
        || ListBucketsResponse.parseFrom(response.message()).getDone();
  }

  private Frame receive() throws IOException {
    while (true) {
      Optional<Frame> frame = parser.read(piece);
      if (frame.isPresent()) return frame.get();
      if (!connection.receive(piece, SILENCE_MILLIS))
        throw new EOFException("the node closed the connection");
    }
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }

  @Override
  public String toString() {
    return port.toString();
  }
}
