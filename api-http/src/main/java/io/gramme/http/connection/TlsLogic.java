package io.gramme.http.connection;

import io.gramme.api.limits.ConnectionBudget;
import io.gramme.api.socket.ConnectionAbortedException;
import io.gramme.api.socket.ServerTls;
import io.gramme.api.socket.TlsChannel;
import io.gramme.http.connection.Connection.Phase;
import javax.net.ssl.SSLException;
import org.apache.pekko.Done;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/** The logic of {@link TlsStage} for one connection. */
final class TlsLogic extends GraphStageLogic {

  private final TlsStage ports;
  private final Connection connection;
  private final ServerTls tls;
  private final TlsChannel channel;
  private final ConnectionBudget.Share memory;
  private final AsyncCallback<Done> computed = createAsyncCallback(done -> onComputed());
  private boolean isComputing;

  /** Whether the connection ends. The thread of the handshake reads this too. */
  private volatile boolean isAbandoned;

  private boolean isRejected;
  private boolean isEnded;

  /** The bytes that arrived before the stage; empty once they are decrypted. */
  private ByteString first;

  TlsLogic(
      TlsStage ports,
      Connection connection,
      ServerTls tls,
      TlsChannel channel,
      ConnectionBudget.Share memory,
      ByteString first) {
    super(ports.shape());
    this.ports = ports;
    this.connection = connection;
    this.tls = tls;
    this.channel = channel;
    this.memory = memory;
    this.first = first;
    setHandler(ports.fromClient, new FromClient());
    setHandler(ports.toServer, new ToServer());
    setHandler(ports.fromServer, new FromServer());
    setHandler(ports.toClient, new ToClient());
  }

  @Override
  public void postStop() {
    memory.resize(0);
    isAbandoned = true;
  }

  private void decrypt(ByteString bytes) {
    try {
      ByteString plain = channel.decrypt(bytes);
      if (channel.isOpen() && connection.phase() == Phase.HANDSHAKE)
        connection.encrypted(tls.identity(channel.session()));
      // A request in flight has its own limits, and does not give way.
      memory.resize(connection.hasRequest() ? 0 : channel.pendingBytes());
      if (plain.nonEmpty()) push(ports.toServer, plain);
      isEnded = channel.isEnded();
      if (channel.hasTask()) compute();
      write();
      read();
    } catch (SSLException e) {
      reject(e);
    }
  }

  private void compute() {
    isComputing = true;
    Runnable task = channel.task();
    tls.compute(() -> {
      if (isAbandoned) return;
      task.run();
      computed.invoke(Done.getInstance());
    });
  }

  private void onComputed() {
    isComputing = false;
    if (!isClosed(ports.fromServer)) decrypt(ByteString.emptyByteString());
  }

  /** Sends the reason for a failed handshake. Later failures reset the connection. */
  private void reject(SSLException cause) {
    if (channel.isOpen()) {
      failStage(new ConnectionAbortedException());
      return;
    }
    tls.handshakeFailed(connection.address(), cause);
    isRejected = true;
    write();
    connection.order(Order.CLOSE);
  }

  /** Reads more bytes if the server is ready for them. */
  private void read() {
    boolean isBusy = isComputing || isRejected || channel.hasOutput();
    if (isBusy && !isClosed(ports.fromServer)) return;
    if (isEnded || isClosed(ports.fromClient)) complete(ports.toServer);
    else if (isAvailable(ports.toServer) && !hasBeenPulled(ports.fromClient))
      pull(ports.fromClient);
  }

  /** Sends the output, or requests more bytes from the server. */
  private void write() {
    if (isAvailable(ports.toClient)) {
      if (channel.hasOutput()) push(ports.toClient, channel.takeOutput());
      else if (!isClosed(ports.fromServer) && !hasBeenPulled(ports.fromServer))
        pull(ports.fromServer);
    }
    if (!isClosed(ports.fromServer) || channel.hasOutput()) return;
    // After the end of the channel, the client need not close the connection.
    if (isClosed(ports.toServer)) completeStage();
    else complete(ports.toClient);
  }

  private final class FromClient extends AbstractInHandler {

    @Override
    public void onPush() {
      ByteString bytes = grab(ports.fromClient);
      // After its last response, the server counts and drops all bytes.
      if (isClosed(ports.fromServer)) push(ports.toServer, bytes);
      else decrypt(bytes);
    }

    @Override
    public void onUpstreamFinish() {
      read();
    }
  }

  private final class ToServer extends AbstractOutHandler {

    @Override
    public void onPull() {
      if (first.isEmpty()) {
        read();
        return;
      }
      ByteString bytes = first;
      first = ByteString.emptyByteString();
      connection.enter(Phase.HANDSHAKE);
      decrypt(bytes);
    }
  }

  private final class FromServer extends AbstractInHandler {

    @Override
    public void onPush() {
      try {
        channel.encrypt(grab(ports.fromServer));
        write();
      } catch (SSLException e) {
        failStage(new ConnectionAbortedException());
      }
    }

    @Override
    public void onUpstreamFinish() {
      isAbandoned = true;
      if (!isComputing) channel.end();
      write();
      read();
    }
  }

  private final class ToClient extends AbstractOutHandler {

    @Override
    public void onPull() {
      write();
      read();
    }
  }
}
