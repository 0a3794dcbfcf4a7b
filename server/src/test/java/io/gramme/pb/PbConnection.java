package io.gramme.pb;

import static io.gramme.process.SocketOperation.checked;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.gramme.pb.wire.ErrorResponse;
import io.gramme.pb.wire.LoginRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A client of the Protocol Buffers port that sends any frames and any bytes. */
public final class PbConnection implements AutoCloseable {

  /** A message without fields. */
  public static final MessageLite NO_FIELDS = Empty.getDefaultInstance();

  private static final int TIMEOUT_MILLIS = 30_000;

  private Socket socket;

  /** A frame of the node. */
  public record Received(int code, byte[] body) {

    public <T> T as(Parser<T> parser) {
      try {
        return parser.parseFrom(body);
      } catch (InvalidProtocolBufferException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** The text of an error. It fails for any other frame. */
    public String error() {
      assertThat(code).as("code of an error").isZero();
      ErrorResponse error = as(ErrorResponse.parser());
      assertThat(error.hasErrcode()).as("errcode is present").isTrue();
      assertThat(error.getErrcode()).isZero();
      return error.getErrmsg().toStringUtf8();
    }

    Received expecting(int expected) {
      assertThat(code).as(() -> code == 0 ? error() : "code").isEqualTo(expected);
      return this;
    }
  }

  /** Connects to a port of the loopback interface. */
  public PbConnection(int port) {
    this(port, "127.0.0.1");
  }

  /** Connects from another address of that interface. */
  public PbConnection(int port, String from) {
    socket =
        checked(() -> {
          Socket opened = new Socket("127.0.0.1", port, InetAddress.getByName(from), 0);
          opened.setSoTimeout(TIMEOUT_MILLIS);
          opened.setTcpNoDelay(true);
          return opened;
        });
  }

  public static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  /** The bytes of a frame. */
  public static byte[] frame(int code, byte[] body) {
    return ByteBuffer.allocate(5 + body.length).put(head(1 + body.length, code)).put(body).array();
  }

  /** The bytes before the message of a frame. */
  public static byte[] head(int length, int code) {
    return ByteBuffer.allocate(5).putInt(length).put((byte) code).array();
  }

  /** Sends a request, and returns its response, which must have a code. */
  public <T> T call(int code, MessageLite request, int responseCode, Parser<T> parser) {
    send(code, request);
    return receive().expecting(responseCode).as(parser);
  }

  /** Sends a request whose response must have a code and no fields. */
  public void call(int code, MessageLite request, int responseCode) {
    send(code, request);
    assertThat(receive().expecting(responseCode).body()).isEmpty();
  }

  /** Sends a request, and returns the text of its error. */
  public String error(int code, MessageLite request) {
    send(code, request);
    return receive().error();
  }

  /** Requires that the node responds to a ping. */
  public void ping() {
    call(1, NO_FIELDS, 2);
  }

  public void send(int code, MessageLite request) {
    sendBytes(frame(code, request.toByteArray()));
  }

  public void sendBytes(byte[] bytes) {
    checked(() -> {
      socket.getOutputStream().write(bytes);
      return this;
    });
  }

  /** Closes the side of the client. */
  public void endOutput() {
    checked(() -> {
      socket.shutdownOutput();
      return this;
    });
  }

  public Received receive() {
    return checked(() -> {
      DataInputStream input = new DataInputStream(socket.getInputStream());
      byte[] body = new byte[input.readInt() - 1];
      int code = input.readUnsignedByte();
      input.readFully(body);
      return new Received(code, body);
    });
  }

  /** Whether the end of the connection comes next. It waits for that or for a byte. */
  public boolean isClosed() {
    try {
      return socket.getInputStream().read() < 0;
    } catch (SocketTimeoutException e) {
      return false;
    } catch (IOException reset) {
      return true;
    }
  }

  /**
   * Sends STARTTLS, and completes the handshake.
   *
   * @param protocols the versions of TLS; none for the defaults
   */
  public void startTls(SSLContext context, String... protocols) {
    call(255, NO_FIELDS, 255);
    socket =
        checked(() -> {
          var factory = context.getSocketFactory();
          var tls = (SSLSocket) factory.createSocket(socket, "localhost", socket.getPort(), true);
          if (protocols.length > 0) tls.setEnabledProtocols(protocols);
          tls.startHandshake();
          return tls;
        });
  }

  /** Requires that a login succeeds. */
  public void login(String user, String password) {
    call(253, loginRequest(user, password), 254);
  }

  public static LoginRequest loginRequest(String user, String password) {
    return LoginRequest.newBuilder().setUser(bytes(user)).setPassword(bytes(password)).build();
  }

  @Override
  public void close() {
    checked(() -> {
      socket.close();
      return this;
    });
  }
}
