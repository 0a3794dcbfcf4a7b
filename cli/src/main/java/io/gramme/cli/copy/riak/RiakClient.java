package io.gramme.cli.copy.riak;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.gramme.cli.session.Credentials;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.Retries;
import io.gramme.cli.session.ServerTrust;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.pb.frame.Code;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends requests to Riak, and repeats them after temporary errors and lost connections. It has one
 * connection for each thread that sends. Thread-safe.
 */
final class RiakClient implements AutoCloseable {

  /** The time that Riak receives for a list. It reads all of its keys for each. */
  static final Duration LIST_TIMEOUT = Duration.ofHours(6);

  /** Longer than Riak's own timeout of a request. */
  private static final Duration TIMEOUT = Duration.ofSeconds(70);

  private static final Retries RETRIES = new Retries(6, Duration.ofMillis(100));

  /** One request, and all of its responses. */
  interface Exchange<T> {
    T on(RiakConnection connection) throws IOException;
  }

  /** The result of one attempt, which can throw. */
  private record Attempt<T>(Supplier<T> result, boolean isTemporary) {

    static <T> Attempt<T> failed(RuntimeException failure, boolean isTemporary) {
      return new Attempt<>(
          () -> {
            throw failure;
          },
          isTemporary);
    }
  }

  private final RiakOptions options;
  private final Console console;
  private final Optional<SSLContext> encryption;
  private final Optional<Credentials> user;
  private final Queue<RiakConnection> idle = new ConcurrentLinkedQueue<>();

  RiakClient(RiakOptions options, Console console) {
    this.options = options;
    this.console = console;
    this.encryption = options.ca().map(ServerTrust::ofAuthorities);
    if (options.user().isPresent() && options.passwordFile().isEmpty() && System.console() == null)
      throw new IllegalArgumentException(
          "--riak-user needs --riak-password-file FILE, because there is no terminal to ask for the password");
    this.user =
        options
            .user()
            .map(name -> Credentials.read(name, options.passwordFile().map(Path::toString)));
  }

  /** The subject of messages. */
  String name() {
    return "Riak at " + options.address();
  }

  /**
   * Sends a request with one response.
   *
   * @throws RiakErrorException if Riak's error remains
   * @throws StoppedException if Riak does not answer
   */
  <T> T call(Code code, MessageLite request, Parser<T> response) {
    return repeat(connection -> {
      connection.waitAtMost(TIMEOUT);
      connection.send(code, request);
      return response.parseFrom(connection.receive(code));
    });
  }

  /** Runs an exchange that can be repeated. It throws like {@link #call}. */
  <T> T repeat(Exchange<T> exchange) {
    return RETRIES.of(console, () -> attempt(exchange), Attempt::isTemporary).result().get();
  }

  /** After an error, the connection can have unread frames of a stream, so it is not used again. */
  private <T> Attempt<T> attempt(Exchange<T> exchange) {
    try {
      RiakConnection connection = connection();
      try {
        T result = exchange.on(connection);
        idle.add(connection);
        return new Attempt<>(() -> result, false);
      } catch (IOException | RuntimeException e) {
        connection.close();
        throw e;
      }
    } catch (RiakErrorException e) {
      return Attempt.failed(e, e.isTemporary());
    } catch (ProtocolException | InvalidProtocolBufferException | SSLHandshakeException e) {
      return Attempt.failed(
          new StoppedException(Exit.REFUSED, name() + " cannot be read: " + e.getMessage()), false);
    } catch (IOException e) {
      close();
      return Attempt.failed(
          new StoppedException(Exit.UNREACHABLE, name() + " does not answer: " + e.getMessage()),
          !(e instanceof SocketTimeoutException));
    }
  }

  private RiakConnection connection() throws IOException {
    RiakConnection connection = idle.poll();
    try {
      return connection == null ? new RiakConnection(options, encryption, user) : connection;
    } catch (RiakErrorException e) {
      throw e.stop(name() + " rejects the connection");
    }
  }

  /** Closes the idle connections. */
  @Override
  public void close() {
    for (RiakConnection each = idle.poll(); each != null; each = idle.poll()) each.close();
  }
}
