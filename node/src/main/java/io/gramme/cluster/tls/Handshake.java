package io.gramme.cluster.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * A TLS handshake in memory. The first one of a process takes about 0.4 s for classes and keys, so
 * that a node runs one before it opens connections.
 *
 * @param client the session at the end that opened the connection
 * @param server the session at the other end
 */
record Handshake(SSLSession client, SSLSession server) {

  private static final int MAX_STEPS = 100;

  /**
   * Connects two nodes.
   *
   * @throws SSLException if one of them refuses the other
   */
  static Handshake between(SSLContext client, SSLContext server) throws SSLException {
    SSLEngine other = server.createSSLEngine();
    other.setNeedClientAuth(true);
    return between(client, other);
  }

  /** The same with a new engine of the server. */
  static Handshake between(SSLContext client, SSLEngine other) throws SSLException {
    SSLEngine one = client.createSSLEngine();
    one.setUseClientMode(true);
    other.setUseClientMode(false);
    ByteBuffer there = ByteBuffer.allocate(2 * one.getSession().getPacketBufferSize());
    ByteBuffer back = ByteBuffer.allocate(there.capacity());
    for (int step = 0; step < MAX_STEPS; step++) {
      boolean isOneDone = advance(one, back, there);
      if (advance(other, there, back) && isOneDone)
        return new Handshake(one.getSession(), other.getSession());
    }
    throw new SSLException("The handshake did not end");
  }

  /** Reads and writes what is possible. Returns whether the handshake has ended. */
  private static boolean advance(SSLEngine engine, ByteBuffer in, ByteBuffer out)
      throws SSLException {
    ByteBuffer none = ByteBuffer.allocate(0);
    ByteBuffer received = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
    engine.wrap(none, out);
    in.flip();
    while (in.hasRemaining() && engine.unwrap(in, received).bytesConsumed() > 0) runTasks(engine);
    in.compact();
    runTasks(engine);
    return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING
        && !engine.getSession().getProtocol().equals("NONE")
        && in.position() == 0;
  }

  private static void runTasks(SSLEngine engine) {
    for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask())
      task.run();
  }
}
