package io.gramme.api.connection;

import java.util.Optional;
import javax.net.ssl.SSLException;
import org.apache.pekko.util.ByteString;

/** The TLS handshake of one connection. Other threads compute its steps. */
public final class Handshake {

  /** What a handshake waits for. */
  public enum Progress {
    COMPLETE,
    NEEDS_BYTES,
    /** Meanwhile the conversation must not request bytes, or end the transport. */
    COMPUTING
  }

  private final Connection<?> connection;
  private final Conversation.Shell shell;
  private final Conversation conversation;
  private boolean isComputing;
  private boolean isRunning;

  /** The thread of a computation reads it. */
  private volatile boolean isStopped;

  /**
   * @param conversation receives empty bytes after each computation, which continue the handshake
   */
  public Handshake(Connection<?> connection, Conversation.Shell shell, Conversation conversation) {
    this.connection = connection;
    this.shell = shell;
    this.conversation = conversation;
  }

  /** Expects the handshake in the next bytes. The node has a certificate. */
  public void start() {
    isRunning = true;
    connection.transport().startTls(connection.tls());
  }

  /** Begins the next computation, if there is one. */
  public Progress step() {
    if (isComputing) return Progress.COMPUTING;
    isRunning = !connection.transport().finishHandshake(connection.tls());
    if (!isRunning) return Progress.COMPLETE;
    Optional<Runnable> task = connection.transport().task();
    if (task.isEmpty()) return Progress.NEEDS_BYTES;
    isComputing = true;
    connection.tls().compute(() -> compute(task.get()));
    return Progress.COMPUTING;
  }

  private void compute(Runnable task) {
    if (isStopped) return;
    task.run();
    shell.execute(() -> {
      isComputing = false;
      conversation.onBytes(ByteString.emptyByteString());
    });
  }

  /** A failed handshake logs and sends its reason. A later failure resets the connection. */
  public void onFailure(SSLException cause) {
    if (isRunning) {
      connection.tls().handshakeFailed(connection.client.address, cause);
      shell.close();
    } else {
      shell.abort();
    }
  }

  /** Skips a computation that has not begun, when the stream has ended. */
  public void stop() {
    isStopped = true;
  }
}
