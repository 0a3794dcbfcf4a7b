package io.gramme.cluster.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Two engines that are connected in memory. Each buffer contains as many bytes as the next number
 * of a list states, for the first buffers after each {@link #send}: the rest of a long frame would
 * take minutes byte by byte. As Pekko's stage does, it holds user data until a result is {@code
 * FINISHED}.
 */
final class EnginePair {

  private static final int PACKET = 18_713;
  private static final int MAX_CUTS = 300;

  final SwitchingEngine client;
  final SwitchingEngine server;
  private final List<Integer> cuts;
  private int cut;
  private int cutsLeft;
  private final ByteBuffer there = ByteBuffer.allocate(1 << 20);
  private final ByteBuffer back = ByteBuffer.allocate(1 << 20);
  private final ByteBuffer clientIn = ByteBuffer.allocate(PACKET);
  private final ByteBuffer serverIn = ByteBuffer.allocate(PACKET);
  private final ByteBuffer out = ByteBuffer.allocate(2 * PACKET);
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private boolean isOpen;

  /** Runs after each call of an engine. */
  Runnable afterStep = () -> {};

  EnginePair(
      SSLContext context,
      BooleanSupplier clientEncrypts,
      BooleanSupplier serverRequires,
      List<Integer> cuts) {
    client = new SwitchingEngine(() -> engine(context, true), clientEncrypts, e -> {});
    server = new SwitchingEngine(() -> engine(context, false), serverRequires, e -> {});
    this.cuts = cuts;
  }

  private static SSLEngine engine(SSLContext context, boolean isClient) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(isClient);
    if (!isClient) engine.setNeedClientAuth(true);
    return engine;
  }

  byte[] received() {
    return received.toByteArray();
  }

  /** Sends bytes and delivers everything that is on its way. */
  void send(byte[] bytes) throws SSLException {
    ByteBuffer user = ByteBuffer.wrap(bytes);
    cutsLeft = MAX_CUTS;
    int idle = 0;
    while (idle < 3) {
      int before = user.remaining() + there.position() + back.position() + received.size();
      boolean hasAdvanced = write(client, user, there);
      hasAdvanced |= read(server, there, serverIn, true);
      hasAdvanced |= write(server, ByteBuffer.allocate(0), back);
      hasAdvanced |= read(client, back, clientIn, false);
      int after = user.remaining() + there.position() + back.position() + received.size();
      idle = hasAdvanced || before != after ? 0 : idle + 1;
    }
    if (user.hasRemaining()) throw new SSLException(user.remaining() + " bytes were not sent");
  }

  private int nextCut(int max) {
    return cutsLeft-- > 0 ? Math.min(max, cuts.get(cut++ % cuts.size())) : max;
  }

  private boolean write(SwitchingEngine engine, ByteBuffer user, ByteBuffer network)
      throws SSLException {
    boolean isClient = engine == client;
    HandshakeStatus status = engine.getHandshakeStatus();
    boolean mayWriteData = isClient && isOpen && user.hasRemaining();
    if (status != HandshakeStatus.NEED_WRAP
        && (!mayWriteData || status == HandshakeStatus.NEED_UNWRAP)) return false;
    ByteBuffer part = ByteBuffer.allocate(0);
    if (mayWriteData) part = user.slice(user.position(), nextCut(user.remaining()));
    SSLEngineResult result = engine.wrap(part, network);
    user.position(user.position() + result.bytesConsumed());
    finish(engine, result);
    return true;
  }

  private boolean read(SwitchingEngine engine, ByteBuffer network, ByteBuffer in, boolean isServer)
      throws SSLException {
    network.flip();
    int size = nextCut(Math.min(network.remaining(), in.remaining()));
    in.put(network.slice(network.position(), size));
    network.position(network.position() + size);
    network.compact();
    in.flip();
    boolean hasAdvanced = size > 0;
    SSLEngineResult result;
    do {
      result = engine.unwrap(in, out.clear());
      if (isServer) received.write(out.array(), 0, out.position());
      finish(engine, result);
      hasAdvanced |= result.bytesConsumed() > 0;
    } while (in.hasRemaining()
        && result.getStatus() == SSLEngineResult.Status.OK
        && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP);
    in.compact();
    return hasAdvanced;
  }

  private void finish(SwitchingEngine engine, SSLEngineResult result) {
    if (engine == client && result.getHandshakeStatus() == HandshakeStatus.FINISHED) isOpen = true;
    for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask())
      task.run();
    afterStep.run();
  }
}
