package io.gramme.api.connection;

import io.gramme.api.socket.ServerTls;
import io.gramme.api.socket.TlsChannel;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.apache.pekko.util.ByteString;

/**
 * The bytes between the frames of a connection and its socket: plain at first, and encrypted after
 * {@link #startTls}. It performs no input or output. Not thread-safe.
 */
public final class Transport {

  /** A client must receive this much within the timeout. */
  private static final int PIECE_BYTES = 32 << 10;

  private Optional<TlsChannel> tls = Optional.empty();
  private Supplier<Optional<String>> certificate = Optional::empty;
  private boolean hasCertificate;
  private ByteString unsent = ByteString.emptyByteString();

  /** Expects a handshake next. All plain bytes are sent. */
  void startTls(ServerTls server) {
    tls = Optional.of(new TlsChannel(server.newEngine()));
  }

  public boolean isEncrypted() {
    return tls.isPresent();
  }

  /** The computation that the handshake waits for. During it, nothing may be decrypted or ended. */
  Optional<Runnable> task() {
    return tls.filter(TlsChannel::hasTask).map(TlsChannel::task);
  }

  /** Returns whether the handshake is complete, and then finds the certificate of the client. */
  boolean finishHandshake(ServerTls server) {
    TlsChannel channel = tls.orElseThrow();
    if (!channel.isOpen()) return false;
    certificate = server.identity(channel.session());
    hasCertificate = certificate().isPresent();
    return true;
  }

  /** Whether the client had a valid certificate at its handshake. */
  boolean hasCertificate() {
    return hasCertificate;
  }

  /** Whether the handshake is complete. */
  boolean isOpen() {
    return tls.isPresent() && tls.get().isOpen();
  }

  /** The memory of an incomplete handshake or record. */
  long pendingBytes() {
    return tls.isPresent() ? tls.get().pendingBytes() : 0;
  }

  /** The identity in the certificate of the client, if it is valid now. */
  Optional<String> certificate() {
    return certificate.get();
  }

  /** The bytes of frames in the next bytes of the socket. */
  public byte[] received(ByteString bytes) throws SSLException {
    return (tls.isPresent() ? tls.get().decrypt(bytes) : bytes).toArrayUnsafe();
  }

  /** Whether the client has ended its encrypted channel. */
  public boolean isEnded() {
    return tls.isPresent() && tls.get().isEnded();
  }

  /** Adds a frame, after all earlier ones are taken. */
  public void send(byte[] frame) {
    unsent = ByteString.fromArrayUnsafe(frame);
  }

  /** Adds the end of an encrypted channel. */
  void end() {
    tls.ifPresent(TlsChannel::end);
  }

  public boolean hasOutput() {
    return unsent.nonEmpty() || tls.isPresent() && tls.get().hasOutput();
  }

  /** Removes the next piece for the socket. Only that piece is encrypted, and so copied. */
  public ByteString takeOutput() throws SSLException {
    ByteString piece = unsent.take(PIECE_BYTES);
    unsent = unsent.drop(PIECE_BYTES);
    if (tls.isEmpty()) return piece;
    if (piece.nonEmpty()) tls.get().encrypt(piece);
    return tls.get().takeOutput();
  }
}
