package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The frames of gRPC over plain HTTP/2 (RFC 9113), as far as one small call at a time needs them. A
 * client library takes so much CPU time that a comparison on one machine would measure it. Not
 * thread-safe.
 */
final class GrpcConnection {

  /** With its key, such a value fits into one frame. */
  static final int MAX_VALUE_BYTES = 16_000;

  private static final int MAX_FRAME_BYTES = 1 << 14;
  private static final int HEAD_BYTES = 9;
  private static final int TYPE_OFFSET = 3;
  private static final int FLAGS_OFFSET = 4;

  /** A message begins with a flag for compression, and its length. */
  private static final int PREFIX_BYTES = 5;

  private static final byte DATA = 0;
  private static final byte HEADERS = 1;
  private static final byte RST_STREAM = 3;
  private static final byte SETTINGS = 4;
  private static final byte GOAWAY = 7;
  private static final byte WINDOW_UPDATE = 8;
  private static final byte END_STREAM = 1;
  private static final byte END_HEADERS = 4;

  private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);

  /** In HPACK: the method POST, the scheme http, and the name of the path, whose value follows. */
  private static final byte[] BEFORE_PATH = {(byte) 0x83, (byte) 0x86, 4};

  private static final byte[] AFTER_PATH =
      "\1\4etcd\17\20\20application/grpc\0\2te\10trailers".getBytes(US_ASCII);

  private final ByteBuffer request = ByteBuffer.allocateDirect(2 * MAX_FRAME_BYTES);
  private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
  private final ByteBuffer response = ByteBuffer.allocate(2 * MAX_FRAME_BYTES);
  private int stream = -1;
  private int missingBytes;

  /** The next call is the first of a connection. */
  void onOpened() {
    stream = -1;
    head.clear();
  }

  /** The bytes of the next call. They return the room that the last response has taken. */
  ByteBuffer call(String path, byte[] message) {
    request.clear();
    if (stream < 0) {
      request.put(PREFACE);
      frame(0, SETTINGS, 0, 0);
    } else if (response.position() > 0) {
      frame(Integer.BYTES, WINDOW_UPDATE, 0, 0).putInt(response.position());
    }
    stream += 2;
    response.clear();
    frame(BEFORE_PATH.length + 1 + path.length() + AFTER_PATH.length, HEADERS, END_HEADERS, stream)
        .put(BEFORE_PATH)
        .put((byte) path.length())
        .put(path.getBytes(US_ASCII))
        .put(AFTER_PATH);
    return frame(PREFIX_BYTES + message.length, DATA, END_STREAM, stream)
        .put((byte) 0)
        .putInt(message.length)
        .put(message)
        .flip();
  }

  private ByteBuffer frame(int length, byte type, int flags, int ofStream) {
    return request.putInt(length << Byte.SIZE | type).put((byte) flags).putInt(ofStream);
  }

  /** Parses a whole piece. Frames that concern only the connection need no response. */
  Conversation.Progress read(ByteBuffer piece) {
    Conversation.Progress progress = Conversation.Progress.MORE;
    while (piece.hasRemaining()) {
      if (head.hasRemaining()) {
        head.put(piece.get());
        if (head.hasRemaining()) continue;
        missingBytes = head.getInt(0) >>> Byte.SIZE;
      }
      byte type = head.get(TYPE_OFFSET);
      int some = Math.min(missingBytes, piece.remaining());
      if (type == RST_STREAM || type == GOAWAY || type == DATA && some > response.remaining())
        return Conversation.Progress.MALFORMED;
      if (type == DATA) response.put(piece.slice(piece.position(), some));
      piece.position(piece.position() + some);
      missingBytes -= some;
      if (missingBytes > 0) continue;
      if (type == HEADERS && (head.get(FLAGS_OFFSET) & END_STREAM) != 0)
        progress = Conversation.Progress.WHOLE;
      head.clear();
    }
    return progress;
  }

  /** The message of a whole response. A call that has failed has none. */
  Optional<ByteBuffer> message() {
    return response.position() < PREFIX_BYTES
        ? Optional.empty()
        : Optional.of(response.slice(PREFIX_BYTES, response.position() - PREFIX_BYTES));
  }
}
