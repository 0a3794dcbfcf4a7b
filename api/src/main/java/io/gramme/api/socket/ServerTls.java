package io.gramme.api.socket;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.gramme.cluster.tls.Certificates;
import io.gramme.cluster.tls.RefusalLog;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Creates the TLS engines of the listeners of a node, and computes their handshakes. Thread-safe.
 *
 * <p>A handshake takes milliseconds. Separate threads compute it, so that a thousand new clients do
 * not delay requests and heartbeats.
 */
public final class ServerTls {

  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
  private static final long THREAD_IDLE_SECONDS = 10;

  private final Certificates certificates;
  private final Executor threads = threads(Math.max(1, processors() / 2));
  private final RefusalLog refusals = new RefusalLog();

  /**
   * @param certificates the certificate of the node, and the CAs of clients
   */
  public ServerTls(Certificates certificates) {
    this.certificates = certificates;
  }

  private static int processors() {
    return Runtime.getRuntime().availableProcessors();
  }

  /** The number of connections limits the queue. */
  private static Executor threads(int count) {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            count,
            count,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new ThreadFactoryBuilder().setNameFormat("gramme-handshakes").setDaemon(true).build());
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  /** An engine with the current certificate of the node. Clients can have a certificate too. */
  public SSLEngine newEngine() {
    SSLEngine engine = certificates.context().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(PROTOCOLS);
    engine.setWantClientAuth(true);
    return engine;
  }

  /** Runs the computations of a handshake. */
  public void compute(Runnable task) {
    threads.execute(task);
  }

  /** The identity of a client. Each call checks its certificate again. */
  public Supplier<Optional<String>> identity(SSLSession session) {
    try {
      session.getPeerCertificates();
      return () -> certificates.identity(session);
    } catch (SSLPeerUnverifiedException e) {
      return Optional::empty;
    }
  }

  /** Logs the reason for a failed handshake. */
  public void handshakeFailed(InetAddress client, SSLException cause) {
    refusals.log("TLS handshake with " + client.getHostAddress() + ": " + cause.getMessage());
  }
}
