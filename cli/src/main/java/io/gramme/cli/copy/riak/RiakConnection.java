package io.gramme.cli.copy.riak;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.gramme.cli.session.Credentials;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.frame.Code;
import io.gramme.pb.frame.Frame;
import io.gramme.pb.wire.ErrorResponse;
import io.gramme.pb.wire.LoginRequest;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** One connection to Riak, for one request at a time. After an exception of I/O, close it. */
final class RiakConnection implements AutoCloseable {

  private static final int CONNECT_MILLIS = 10_000;
  private static final int MAX_ERROR_CHARACTERS = 500;

  /** Several connections hold a response and its copies at once. Riak's values have up to 50 MB. */
  private static final long MAX_FRAME_BYTES =
      Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);

  /** The first bytes of {@code HTTP/1.1}, as the length of a frame. */
  private static final int HTTP = 0x48545450;

  private Socket socket = new Socket();
  private DataInputStream in;

  /**
   * Connects, and logs in.
   *
   * @param encryption the context for TLS; empty without
   */
  RiakConnection(RiakOptions options, Optional<SSLContext> encryption, Optional<Credentials> user)
      throws IOException {
    try {
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(options.host(), options.port()), CONNECT_MILLIS);
      socket.setSoTimeout(CONNECT_MILLIS);
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      if (encryption.isPresent()) encrypt(encryption.get(), options);
      if (user.isPresent()) logIn(user.get());
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private void encrypt(SSLContext context, RiakOptions options) throws IOException {
    send(Code.START_TLS, Empty.getDefaultInstance());
    receive(Code.START_TLS);
    SSLSocket encrypted =
        (SSLSocket)
            context.getSocketFactory().createSocket(socket, options.host(), options.port(), true);
    SSLParameters parameters = encrypted.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    encrypted.setSSLParameters(parameters);
    encrypted.startHandshake();
    socket = encrypted;
    in = new DataInputStream(new BufferedInputStream(encrypted.getInputStream()));
  }

  private void logIn(Credentials user) throws IOException {
    send(
        Code.LOG_IN,
        LoginRequest.newBuilder()
            .setUser(Bytes.of(user.name()))
            .setPassword(Bytes.of(user.secret()))
            .build());
    receive(Code.LOG_IN);
  }

  /** Sets the longest pause of a response. */
  void waitAtMost(Duration pause) throws IOException {
    socket.setSoTimeout((int) pause.toMillis());
  }

  void send(Code code, MessageLite request) throws IOException {
    socket.getOutputStream().write(new Frame(code.request(), request).toBytes());
  }

  /**
   * Returns the message of the next frame.
   *
   * @throws RiakErrorException for an error, and for a message that is too large
   */
  byte[] receive(Code code) throws IOException {
    try {
      int length = in.readInt();
      if (length == HTTP) throw new ProtocolException("this is its port for HTTP");
      if (length < 1) throw new ProtocolException("it has sent no frame of Protocol Buffers");
      int received = in.readUnsignedByte();
      if (received != Frame.ERROR && received != code.response())
        throw new ProtocolException(
            "it has sent the code " + received + " in place of " + code.response());
      byte[] message = read(length - 1);
      if (received == Frame.ERROR) throw errorIn(message);
      return message;
    } catch (EOFException e) {
      throw new IOException("it has closed the connection", e);
    }
  }

  private byte[] read(int bytes) throws IOException {
    if (bytes > MAX_FRAME_BYTES) {
      in.skipNBytes(bytes);
      throw new RiakErrorException(
          "its response has %d bytes, and this command reads %d. Larger values need a higher gramme.http.max-value-bytes, and a larger heap for the command"
              .formatted(bytes, MAX_FRAME_BYTES));
    }
    byte[] message = new byte[bytes];
    in.readFully(message);
    return message;
  }

  private static RiakErrorException errorIn(byte[] message) throws IOException {
    String text =
        ErrorResponse.parseFrom(message).getErrmsg().toStringUtf8().replaceAll("\\s+", " ");
    return new RiakErrorException(text.substring(0, Math.min(text.length(), MAX_ERROR_CHARACTERS)));
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // Riak has closed the connection first.
    }
  }
}
