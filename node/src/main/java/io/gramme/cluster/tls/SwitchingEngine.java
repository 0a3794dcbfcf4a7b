package io.gramme.cluster.tls;

import static javax.net.ssl.SSLEngineResult.HandshakeStatus.FINISHED;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_UNWRAP;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_WRAP;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;

import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * Encrypts a connection of Artery, or copies its plain bytes. Between two frames, a plain
 * connection changes to TLS, and an encrypted one to new certificates: four bytes {@code 0xFF},
 * which no frame begins with, announce the handshake. No message is lost.
 *
 * <p>Pekko's TLS stage requires the following. It holds user data until a result has the status
 * {@code FINISHED}, so a plain engine returns one such result without bytes. It keeps incomplete
 * input after {@code BUFFER_UNDERFLOW}. It does not support half-closed connections, so each
 * closing method of a plain engine closes both directions.
 */
final class SwitchingEngine extends DelegatingEngine {

  /**
   * The states: a server waits in {@code NEW} for the first byte, a client for its first call of
   * {@code wrap}. {@code CLOSED} is only for connections that end without a closing message.
   */
  private enum State {
    NEW,
    PLAIN,
    TLS,
    CLOSED
  }

  private static final int TLS_HANDSHAKE = 0x16;
  private static final int ANNOUNCEMENT = -1;

  private final Supplier<SSLEngine> engines;
  private final boolean isClient;
  private final BooleanSupplier requiresTls;
  private final Consumer<SSLException> failures;
  private final FrameCopier frames = new FrameCopier();
  private volatile SSLEngine tls;
  private volatile State state;
  private volatile String refusal = "";
  private volatile boolean isOutdated;
  private volatile int calls;

  /**
   * @param engines creates the engine of the JDK for each handshake
   * @param requiresTls for a client, whether the connection must change to TLS; for a server,
   *     whether plain bytes close it. It can change at any time
   * @param failures receives the reason if bytes of the peer close the connection
   */
  SwitchingEngine(
      Supplier<SSLEngine> engines, BooleanSupplier requiresTls, Consumer<SSLException> failures) {
    this.engines = engines;
    this.tls = engines.get();
    this.isClient = tls.getUseClientMode();
    this.requiresTls = requiresTls;
    this.failures = failures;
    this.state = isClient && requiresTls.getAsBoolean() ? State.TLS : State.NEW;
  }

  @Override
  SSLEngine tls() {
    return tls;
  }

  /** Whether the connection has changed to TLS. */
  boolean isEncrypted() {
    return state == State.TLS;
  }

  /**
   * Whether the handshake is complete. Before, the session can lack the certificate of the peer.
   */
  boolean hasVerifiedPeer() {
    return state == State.TLS && tls.getHandshakeStatus() == NOT_HANDSHAKING;
  }

  /** A number that changes while the connection is in use. */
  int calls() {
    return calls;
  }

  /**
   * Ends the use of the current certificates. A client begins a new handshake before its next
   * message. A server closes the connection, unless its client does so. Any thread can call this
   * method.
   */
  void refuse(String reason) {
    refusal = reason;
  }

  /** Newer certificates than those of this connection exist. */
  void outdate() {
    isOutdated = true;
  }

  /** Whether the connection uses older certificates. */
  boolean isOutdated() {
    return isOutdated;
  }

  /** Whether the next message needs a new handshake. */
  boolean isRefused() {
    return !refusal.isEmpty();
  }

  @Override
  public SSLEngineResult wrap(ByteBuffer[] from, int at, int count, ByteBuffer to)
      throws SSLException {
    calls++;
    if (state == State.TLS) return encrypt(from, at, count, to);
    if (state == State.CLOSED) return moved(Status.CLOSED, 0, 0);
    if (state == State.NEW) {
      state = State.PLAIN;
      return new SSLEngineResult(Status.OK, FINISHED, 0, 0);
    }
    if (isClient && hasNextFrame(from[at]) && requiresTls.getAsBoolean()) {
      if (to.remaining() < Integer.BYTES) return moved(Status.BUFFER_OVERFLOW, 0, 0);
      to.putInt(ANNOUNCEMENT);
      return beginHandshake(0, Integer.BYTES);
    }
    return copy(from[at], to);
  }

  private boolean hasNextFrame(ByteBuffer from) {
    return frames.isBetweenFrames() && from.hasRemaining();
  }

  private SSLEngineResult encrypt(ByteBuffer[] from, int at, int count, ByteBuffer to)
      throws SSLException {
    if (!isClient) return tls.wrap(from, at, count, to);
    if (isRefused() && hasVerifiedPeer() && hasNextFrame(from[at])) {
      SSLEngineResult result =
          tls.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(ANNOUNCEMENT).flip(), to);
      return result.bytesConsumed() == 0 ? result : beginHandshake(0, result.bytesProduced());
    }
    ByteBuffer sent = from[at].duplicate();
    SSLEngineResult result = tls.wrap(from, at, 1, to);
    frames.skip(sent.limit(from[at].position()));
    return result;
  }

  @Override
  public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] to, int at, int count)
      throws SSLException {
    calls++;
    try {
      return receive(from, to, at, count);
    } catch (SSLException e) {
      failures.accept(e);
      throw e;
    }
  }

  private SSLEngineResult receive(ByteBuffer from, ByteBuffer[] to, int at, int count)
      throws SSLException {
    if (state == State.NEW && !isClient && from.hasRemaining()) {
      boolean isTls = from.get(from.position()) == TLS_HANDSHAKE;
      if (!isTls) rejectPlainIfRequired();
      state = isTls ? State.TLS : State.PLAIN;
      if (!isTls) return new SSLEngineResult(Status.OK, FINISHED, 0, 0);
    }
    if (state == State.TLS) return decrypt(from, to, at, count);
    if (state == State.CLOSED) return moved(Status.CLOSED, 0, 0);
    if (from.remaining() < (frames.isBetweenFrames() ? Integer.BYTES : 1))
      return new SSLEngineResult(Status.BUFFER_UNDERFLOW, getHandshakeStatus(), 0, 0);
    if (frames.isBetweenFrames() && from.getInt(from.position()) == ANNOUNCEMENT) {
      from.position(from.position() + Integer.BYTES);
      return beginHandshake(Integer.BYTES, 0);
    }
    rejectPlainIfRequired();
    return copy(from, to[at]);
  }

  private SSLEngineResult decrypt(ByteBuffer from, ByteBuffer[] to, int at, int count)
      throws SSLException {
    if (isClient) return tls.unwrap(from, to, at, count);
    int start = to[at].position();
    SSLEngineResult result = tls.unwrap(from, to, at, 1);
    if (result.bytesProduced() == 0) return result;
    ByteBuffer received = to[at].duplicate().flip().position(start);
    // The client sends the announcement as a record of its own.
    if (frames.isBetweenFrames()
        && received.remaining() == Integer.BYTES
        && received.getInt(start) == ANNOUNCEMENT) {
      to[at].position(start);
      return beginHandshake(result.bytesConsumed(), 0);
    }
    if (isRefused()) {
      to[at].position(start);
      throw closed(refusal);
    }
    frames.skip(received);
    return result;
  }

  private void rejectPlainIfRequired() throws SSLException {
    if (!isClient && requiresTls.getAsBoolean())
      throw closed("The node accepts only TLS from other nodes (level require)");
  }

  private SSLException closed(String reason) {
    state = State.CLOSED;
    return new SSLException(reason);
  }

  private SSLEngineResult beginHandshake(int read, int written) throws SSLException {
    refusal = "";
    isOutdated = false;
    tls = engines.get();
    tls.beginHandshake();
    state = State.TLS;
    return new SSLEngineResult(Status.OK, tls.getHandshakeStatus(), read, written);
  }

  private SSLEngineResult copy(ByteBuffer from, ByteBuffer to) throws SSLException {
    if (!to.hasRemaining()) return moved(Status.BUFFER_OVERFLOW, 0, 0);
    int size = frames.copy(from, to);
    return moved(Status.OK, size, size);
  }

  private static SSLEngineResult moved(Status status, int read, int written) {
    return new SSLEngineResult(status, NOT_HANDSHAKING, read, written);
  }

  @Override
  public HandshakeStatus getHandshakeStatus() {
    return switch (state) {
      case TLS -> tls.getHandshakeStatus();
      case CLOSED -> NEED_WRAP;
      case NEW -> isClient ? NEED_WRAP : NEED_UNWRAP;
      case PLAIN -> NOT_HANDSHAKING;
    };
  }

  @Override
  public void beginHandshake() throws SSLException {
    if (state == State.TLS) tls.beginHandshake();
  }

  @Override
  public void closeInbound() throws SSLException {
    if (state == State.TLS) tls.closeInbound();
    else state = State.CLOSED;
  }

  @Override
  public void closeOutbound() {
    if (state == State.TLS) tls.closeOutbound();
    else state = State.CLOSED;
  }

  @Override
  public boolean isInboundDone() {
    return state == State.TLS ? tls.isInboundDone() : state == State.CLOSED;
  }

  @Override
  public boolean isOutboundDone() {
    return state == State.TLS ? tls.isOutboundDone() : state == State.CLOSED;
  }

  @Override
  public Runnable getDelegatedTask() {
    return state == State.TLS ? tls.getDelegatedTask() : null;
  }
}
