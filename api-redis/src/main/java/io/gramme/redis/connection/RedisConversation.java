package io.gramme.redis.connection;

import com.google.common.collect.Comparators;
import io.gramme.api.connection.Connection;
import io.gramme.api.connection.ConnectionSettings;
import io.gramme.api.connection.Conversation;
import io.gramme.api.connection.Deadline;
import io.gramme.api.connection.Handshake;
import io.gramme.api.connection.Order;
import io.gramme.api.connection.Transport;
import io.gramme.api.limits.ByteBudget;
import io.gramme.redis.keys.KeyQueues;
import io.gramme.redis.keys.ScriptTexts;
import io.gramme.redis.resp.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import javax.net.ssl.SSLException;
import org.apache.pekko.util.ByteString;

/**
 * The socket of one Redis client: TLS, timeouts, and the end of the connection. It takes a step
 * only after the socket has accepted all earlier bytes, so a client that does not read begins no
 * further command. What it sends meanwhile waits in a {@link Backlog}.
 */
public final class RedisConversation implements Conversation {

  /** The first byte of a TLS handshake. No command begins with it. */
  private static final byte HANDSHAKE_RECORD = 0x16;

  private enum Phase {
    SERVING,
    HANDSHAKE
  }

  /** A client that reads while it sends can pause for this time with a full backlog. */
  private static final Duration MAX_FULL_TIME = Duration.ofSeconds(5);

  /** What happens to the bytes of a client that receives nothing. */
  private enum Intake {
    KEEPING,
    /** The backlog has no room. */
    FULL,
    /** It has stayed full. The next bytes are dropped, so that the client can begin to read. */
    OVERDUE,
    /** Bytes were dropped. The connection ends after the commands before them. */
    DROPPING
  }

  private final Connection<RedisClient> connection;
  private final Deadline deadline;
  private final Shell shell;
  private final ConnectionSettings settings;
  private final RedisClient client;
  private final Transport transport;
  private final Handshake handshake;
  private final Pipeline pipeline;
  private final Backlog backlog;

  private Phase phase = Phase.SERVING;
  private Intake intake = Intake.KEEPING;
  private boolean isSending;
  private boolean isFinishing;
  private boolean isLeaving;

  /** Whether bytes were requested after the order to finish. They complete the last command. */
  private boolean isLastCommand;

  /** When the node began to wait for the rest of a command, as {@link System#nanoTime}. */
  private OptionalLong stalledNanos = OptionalLong.empty();

  /** When the connection last had nothing to do. */
  private long startNanos = System.nanoTime();

  /**
   * @param queues those of the node
   */
  public RedisConversation(
      Connection<RedisClient> connection,
      Deadline deadline,
      Shell shell,
      KeyQueues queues,
      ScriptTexts scripts) {
    this.connection = connection;
    this.deadline = deadline;
    this.shell = shell;
    this.settings = connection.settings();
    this.client = connection.state();
    this.transport = connection.transport();
    this.handshake = new Handshake(connection, shell, this);
    this.pipeline = new Pipeline(connection, shell, queues, scripts);
    this.backlog = pipeline.backlog();
  }

  @Override
  public boolean step() throws SSLException {
    if (intake != Intake.DROPPING) intake = Intake.KEEPING;
    isSending = transport.hasOutput();
    if (isSending) return sendPiece();
    return switch (phase) {
      case SERVING -> serve();
      case HANDSHAKE -> shakeHands();
    };
  }

  @Override
  public void whileBlocked() {
    if (phase != Phase.SERVING || isFinishing || isLeaving || connection.lacksLogin()) return;
    if (intake == Intake.KEEPING && !backlog.makeRoom()) {
      intake = Intake.FULL;
      deadline.set(Comparators.min(MAX_FULL_TIME, settings.bodyTimeout()), System.nanoTime());
    }
    if (intake != Intake.FULL) shell.read();
  }

  @Override
  public boolean isServed() {
    return pipeline.isWorking()
        || client.heldBytes() > ByteBudget.LARGE_BYTES && client.commands.isInCommand();
  }

  private boolean sendPiece() throws SSLException {
    if (phase == Phase.SERVING) deadline.set(settings.bodyTimeout(), System.nanoTime());
    shell.write(transport.takeOutput());
    return false;
  }

  /** Commands begin before replies leave, so that the replies of one read share a write. */
  private boolean serve() {
    deadline.clear();
    if (pipeline.begin()) return true;
    boolean isReading =
        pipeline.hasRoom()
            && !pipeline.isEnded()
            && !(isLastCommand && !client.commands.isInCommand());
    if (isReading && client.hasBytes() && pipeline.read()) {
      stalledNanos = OptionalLong.empty();
      return true;
    }
    if (isReading && (!backlog.isEmpty() || intake == Intake.DROPPING)) {
      if (backlog.isEmpty()) pipeline.end(Backlog.OVERFLOW);
      else receive(backlog.take());
      return true;
    }
    Optional<byte[]> replies = pipeline.takeReplies();
    if (replies.isPresent()) {
      transport.send(replies.get());
      return true;
    }
    if (isReading && expectsBytes()) return awaitBytes();
    return pipeline.isIdle() && close();
  }

  private boolean expectsBytes() {
    return !shell.isAtEnd()
        && !transport.isEnded()
        && (!isFinishing || client.commands.isInCommand());
  }

  /** An idle connection has no deadline, unless its open block occupies the budget. */
  private boolean awaitBytes() {
    boolean isInCommand = client.commands.isInCommand();
    if (isInCommand || client.session.blockBytes() > ByteBudget.LARGE_BYTES) {
      long now = System.nanoTime();
      if (stalledNanos.isEmpty()) stalledNanos = OptionalLong.of(now);
      if (isInCommand) connection.onStalled(now);
      long leftNanos = settings.bodyTimeout().toNanos() - (now - stalledNanos.getAsLong());
      deadline.set(Duration.ofNanos(Math.max(0, leftNanos)), now);
    } else if (pipeline.isIdle()) {
      connection.recordWaits(startNanos);
    }
    isLastCommand = isFinishing;
    // A connection that leaves lets its commands end first.
    if (isLeaving && !isInCommand && !pipeline.isIdle()) return false;
    // The socket may have bytes for this demand. The order arrives after them.
    boolean isNewDemand = shell.read();
    if (isLeaving && !isInCommand) {
      if (isNewDemand) connection.order(Order.LEAVE);
      else leaveIfIdle();
    }
    return false;
  }

  private boolean shakeHands() {
    return switch (handshake.step()) {
      case COMPLETE -> {
        phase = Phase.SERVING;
        yield true;
      }
      case NEEDS_BYTES -> {
        if (shell.isAtEnd() || transport.isEnded()) yield close();
        shell.read();
        yield false;
      }
      case COMPUTING -> false;
    };
  }

  @Override
  public void onBytes(ByteString bytes) {
    connection.onBytes();
    if (intake == Intake.OVERDUE) intake = Intake.DROPPING;
    if (intake == Intake.DROPPING) return;
    if (phase == Phase.SERVING && (isSending || hasUnreadBytes())) backlog.add(bytes);
    else receive(bytes);
  }

  private boolean hasUnreadBytes() {
    return client.hasBytes() || !backlog.isEmpty();
  }

  private void receive(ByteString bytes) {
    if (pipeline.isIdle() && !client.commands.isInCommand()) startNanos = System.nanoTime();
    if (!client.hasBegun && bytes.nonEmpty()) onFirstByte(bytes.head());
    try {
      byte[] plain = transport.received(bytes);
      if (plain.length > 0) client.commands.add(plain);
    } catch (SSLException e) {
      handshake.onFailure(e);
    }
  }

  private void onFirstByte(byte first) {
    client.hasBegun = true;
    if (first != HANDSHAKE_RECORD) return;
    if (connection.services().shared().tls().isEmpty()) {
      pipeline.end(Reply.error("Protocol error: this node has no certificate; use redis://"));
      return;
    }
    client.wantsTls = true;
    handshake.start();
    phase = Phase.HANDSHAKE;
    deadline.set(settings.headTimeout(), System.nanoTime());
  }

  private boolean close() {
    shell.close();
    return true;
  }

  @Override
  public void onDeadline() {
    if (intake == Intake.FULL) {
      intake = Intake.OVERDUE;
      deadline.set(settings.bodyTimeout(), System.nanoTime());
    } else if (phase != Phase.SERVING || isSending) {
      shell.abort();
    } else {
      pipeline.end(
          Reply.error(
              "Protocol error: the command did not arrive within "
                  + settings.bodyTimeout().toMillis()
                  + " ms"));
    }
  }

  @Override
  public void onOrder(Order order) {
    switch (order) {
      case FINISH -> isFinishing = true;
      case LEAVE -> leaveIfIdle();
      case GIVE_UP -> {
        if (phase == Phase.SERVING && !isSending) pipeline.giveUp();
        else shell.abort();
      }
    }
  }

  private void leaveIfIdle() {
    isLeaving = true;
    boolean isQuiet = !isSending && !transport.hasOutput() && shell.isReading();
    if (hasUnreadBytes() || intake == Intake.DROPPING) return;
    if (phase != Phase.SERVING || !isQuiet || !pipeline.isIdle() || client.commands.isInCommand())
      return;
    connection.leave();
    shell.abort();
  }

  @Override
  public void onStopped() {
    handshake.stop();
    pipeline.stop();
  }
}
