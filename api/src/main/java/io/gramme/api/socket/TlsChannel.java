package io.gramme.api.socket;

import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.util.ByteString;

/**
 * Decrypts the bytes of a client and encrypts those of the server. It performs no input or output.
 * Not thread-safe.
 *
 * <pre>
 *   handshake ──▶ open ──▶ ended
 *    │    ▲
 *    ▼    │
 *   {@link #task}, which takes milliseconds; the caller runs it in another thread
 * </pre>
 */
public final class TlsChannel {

  /** The memory of an engine with its keys, about. */
  public static final int ENGINE_BYTES = 12 << 10;

  /** The largest record of TLS 1.2, with its header (RFC 5246, section 6.2.3). */
  private static final int MAX_RECORD_BYTES = 5 + (1 << 14) + 2048;

  /** The engine writes only into a buffer that has space for its largest record. */
  private static final int BUFFER_BYTES = 64 << 10;

  /** One per thread and not per connection, because most connections are idle. */
  private static final ThreadLocal<ByteBuffer> BUFFER =
      ThreadLocal.withInitial(() -> ByteBuffer.allocate(BUFFER_BYTES));

  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
  private static final byte[] NO_BYTES = {};

  private final SSLEngine engine;
  private byte[] incomplete = NO_BYTES;
  private ByteString output = ByteString.emptyByteString();
  private boolean isOpen;
  private long receivedBytes;

  /**
   * @param engine a new engine in server mode
   */
  public TlsChannel(SSLEngine engine) {
    this.engine = engine;
  }

  /**
   * Decrypts all complete records, up to the next task. Call it again, without bytes, after a task.
   *
   * @param arrived the next bytes of the client
   * @throws SSLException if the client violates the protocol or has an invalid certificate. The
   *     output then contains the reason
   */
  public ByteString decrypt(ByteString arrived) throws SSLException {
    receivedBytes += arrived.size();
    byte[] bytes = joined(arrived.toArrayUnsafe());
    ByteBuffer from = ByteBuffer.wrap(bytes);
    ByteBuffer to = ByteBuffer.allocate(bytes.length);
    try {
      while (advance(from, to)) continue;
    } catch (SSLException e) {
      addAlert();
      throw e;
    }
    incomplete =
        from.hasRemaining() ? Arrays.copyOfRange(bytes, from.position(), bytes.length) : NO_BYTES;
    return ByteString.fromArrayUnsafe(to.array(), 0, to.position());
  }

  private byte[] joined(byte[] arrived) {
    if (incomplete.length == 0) return arrived;
    byte[] all = Arrays.copyOf(incomplete, incomplete.length + arrived.length);
    System.arraycopy(arrived, 0, all, incomplete.length, arrived.length);
    return all;
  }

  /** Takes one step. Returns whether another one is possible. */
  private boolean advance(ByteBuffer from, ByteBuffer to) throws SSLException {
    HandshakeStatus status = engine.getHandshakeStatus();
    if (status == HandshakeStatus.NEED_WRAP) return write(NOTHING);
    if (status == HandshakeStatus.NEED_TASK) {
      // It costs the server more than the client, and could change the client's identity.
      if (isOpen) throw new SSLException("a second handshake on one connection is not supported");
      return false;
    }
    if (!from.hasRemaining()) return false;
    SSLEngineResult result = engine.unwrap(from, to);
    isOpen |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
    if (result.getStatus() == Status.BUFFER_UNDERFLOW && from.remaining() > MAX_RECORD_BYTES)
      throw new SSLException("a record has more than " + MAX_RECORD_BYTES + " bytes");
    return result.bytesConsumed() > 0;
  }

  /** Adds the encrypted bytes to the output. It drops them if the client has ended the channel. */
  public void encrypt(ByteString plain) throws SSLException {
    ByteBuffer from = plain.asByteBuffer();
    while (from.hasRemaining() && write(from)) continue;
  }

  /** Adds the end of the channel to the output. */
  public void end() {
    engine.closeOutbound();
    addAlert();
  }

  private void addAlert() {
    try {
      write(NOTHING);
    } catch (SSLException e) {
      // The engine has nothing for the client. It reports the exception of an earlier step again.
      engine.closeOutbound();
    }
  }

  /** Encrypts up to one buffer of bytes. Returns whether the engine has made progress. */
  private boolean write(ByteBuffer from) throws SSLException {
    ByteBuffer to = BUFFER.get().clear();
    boolean isFinished = false;
    SSLEngineResult result;
    do {
      result = engine.wrap(from, to);
      isFinished |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
    } while (result.getStatus() == Status.OK && result.bytesProduced() > 0);
    isOpen |= isFinished;
    output = output.concat(ByteString.fromArray(to.array(), 0, to.position()));
    return isFinished || to.position() > 0;
  }

  public boolean hasOutput() {
    return output.nonEmpty();
  }

  /** Removes and returns the bytes for the client. */
  public ByteString takeOutput() {
    ByteString all = output;
    output = ByteString.emptyByteString();
    return all;
  }

  /** Whether the handshake waits for {@link #task}. */
  public boolean hasTask() {
    return engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK;
  }

  /** The computations of the handshake. During them, the caller must not use the channel. */
  public Runnable task() {
    return () -> {
      for (Runnable next = engine.getDelegatedTask();
          next != null;
          next = engine.getDelegatedTask()) next.run();
    };
  }

  /** The memory of an incomplete record, or of a handshake, which keeps all of its messages. */
  public long pendingBytes() {
    return isOpen ? incomplete.length : ENGINE_BYTES + receivedBytes;
  }

  /** Whether the handshake is complete. */
  public boolean isOpen() {
    return isOpen;
  }

  /** Whether the client sends no more bytes. */
  public boolean isEnded() {
    return engine.isInboundDone();
  }

  public SSLSession session() {
    return engine.getSession();
  }
}
