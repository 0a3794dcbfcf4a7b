package io.gramme.redis.connection;

import com.google.common.primitives.Bytes;
import io.gramme.api.access.Decision;
import io.gramme.api.connection.Connection;
import io.gramme.api.connection.Conversation;
import io.gramme.api.keys.RefusalText;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.api.limits.RequestsInFlight;
import io.gramme.cluster.access.Permission;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.keys.Block;
import io.gramme.redis.keys.Failures;
import io.gramme.redis.keys.KeyQueues;
import io.gramme.redis.keys.Ordering;
import io.gramme.redis.keys.ScriptTexts;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.CommandReader;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.resp.Version;
import io.gramme.redis.session.Call;
import io.gramme.redis.session.Request;
import io.gramme.redis.session.Requests;
import io.gramme.redis.session.Session;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commands of one connection, from their bytes to those of their replies. They begin in their
 * order, run at the same time as far as their {@link Ordering} allows, and keep their places until
 * the socket takes their replies. Only the thread of the connection calls it.
 *
 * <pre>
 *   read ──▶ wait for places ──▶ check ──▶ run ──▶ encoded ──▶ taken ──▶ sent
 * </pre>
 */
final class Pipeline {

  private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);

  /** The size of a command before a required login. */
  private static final int MAX_BYTES_BEFORE_LOGIN = 4 << 10;

  /** The size of the commands in flight above which the next one waits in the socket. */
  private static final int MAX_BYTES_IN_FLIGHT = 1 << 20;

  /**
   * Each batch reads or writes the whole value of its key, so a pipeline for a large one needs
   * large batches. A command that joins one takes a single share of a place.
   */
  private static final int SHARES_PER_PLACE = 16;

  private static final int SHARES = Request.PLACES * SHARES_PER_PLACE;

  /** The size up to which replies share one write. */
  private static final int WRITE_BYTES = 32 << 10;

  /** The number of places bounds replies of this size, such as {@code OK}, without the budget. */
  private static final int UNCOUNTED_REPLY_BYTES = 256;

  private static final Reply INTERNAL_ERROR = Failures.unknown(RefusalText.INTERNAL_ERROR);
  private static final Reply REPLY_LOST = Failures.unknown(RefusalText.STORED_WITHOUT_RESPONSE);

  /**
   * A command that has not begun.
   *
   * @param bytes its part of the memory for requests
   */
  private record Next(Request request, long bytes) {}

  private record Running(
      int shares, Ordering ordering, CompletableFuture<byte[]> reply, Account.Part memory) {}

  private final Connection<RedisClient> connection;
  private final Conversation.Shell shell;
  private final KeyQueues queues;
  private final ScriptTexts scripts;
  private final CommandReader commands;
  private final Session session;
  private final Account requests;
  private final Account replies;
  private final Backlog backlog;
  private final Deque<Running> running = new ArrayDeque<>();
  private final List<Account.Part> taken = new ArrayList<>();
  private Optional<Next> next = Optional.empty();
  private int shares;
  private boolean isChecking;
  private boolean isBroken;
  private volatile boolean isStopped;

  Pipeline(
      Connection<RedisClient> connection,
      Conversation.Shell shell,
      KeyQueues queues,
      ScriptTexts scripts) {
    this.connection = connection;
    this.shell = shell;
    this.queues = queues;
    this.scripts = scripts;
    this.commands = connection.state().commands;
    this.session = connection.state().session;
    InetAddress address = connection.peer().address();
    MemoryBudget memory = connection.services().memory();
    this.requests = new Account(memory.requests(), () -> session.requester(address));
    this.replies = new Account(memory.responses(), () -> session.requester(address));
    this.backlog = new Backlog(requests);
    // An open block has outlasted the budget of an earlier actor system.
    if (!requests.reserve(session.blockBytes())) session.failBlock();
  }

  /** It shares the reservation of the commands, so that it does not compete with them. */
  Backlog backlog() {
    return backlog;
  }

  /** Whether no command waits, runs or has a reply to send. */
  boolean isIdle() {
    return running.isEmpty() && next.isEmpty();
  }

  /** Whether the reply that is due next does not exist yet. */
  boolean isWorking() {
    return isChecking || !running.isEmpty() && !running.peek().reply().isDone();
  }

  /** Whether the next command can be read. */
  boolean hasRoom() {
    long bytesInFlight = requests.bytes() - backlog.reservedBytes();
    boolean isSmall =
        running.isEmpty() || bytesInFlight < MAX_BYTES_IN_FLIGHT || commands.isInCommand();
    return next.isEmpty() && shares < SHARES && isSmall;
  }

  /** Whether no further command may be read. Valid while it {@link #hasRoom}. */
  boolean isEnded() {
    return isBroken || session.isEnded();
  }

  /** Reads a command if it {@link #hasRoom}. Returns false if that needs more bytes. */
  boolean read() {
    boolean lacksLogin = connection.lacksLogin();
    Optional<CommandReader.Found> found =
        commands.next(lacksLogin ? MAX_BYTES_BEFORE_LOGIN : Block.MAX_BYTES, requests);
    if (found.isEmpty()) return false;
    if (found.get() instanceof CommandReader.Complete it) {
      next =
          Optional.of(
              new Next(Requests.of(it.command(), session, scripts), it.command().memoryBytes()));
    } else if (found.get() instanceof CommandReader.Dropped it) {
      CommandException error =
          it.isTooLarge() ? Block.tooLarge() : new CommandException(Failures.NO_MEMORY.text());
      next = Optional.of(new Next(Requests.rejected(new Command(List.of(it.name())), error), 0));
    } else {
      end(Reply.error("Protocol error: " + ((CommandReader.Malformed) found.get()).problem()));
    }
    return true;
  }

  /** Adds a last reply, after those of the commands in flight. */
  void end(Reply error) {
    count("pipeline", error);
    isBroken = true;
    running.add(
        new Running(
            0,
            Ordering.NONE,
            CompletableFuture.completedFuture(session.version().encode(error)),
            replies.new Part()));
  }

  /** Begins the command that was read, if it need not wait. Returns whether it has done so. */
  boolean begin() {
    if (next.isEmpty() || isChecking) return false;
    int needed = sharesOf(next.get().request());
    if (shares + needed > SHARES || mustWait(next.get().request())) return false;
    Account.Part memory = replies.new Part();
    Call call =
        new Call(
            connection.services(),
            queues,
            connection.peer(),
            session,
            memory::resize,
            () -> isStopped || connection.isReset());
    CompletableFuture<Decision> check = call.check(next.get().request()).toCompletableFuture();
    isChecking = !check.isDone();
    if (isChecking)
      check.whenComplete(
          (decision, failure) -> shell.execute(() -> run(call, check, memory, needed)));
    else run(call, check, memory, needed);
    return true;
  }

  /** Joined commands count in the budget, so they must leave most of it to those that need it. */
  private int sharesOf(Request request) {
    ByteBudget budget = connection.services().memory().requests();
    boolean joins =
        request.joinable().filter(queues::isJoinable).isPresent()
            && budget.taken() < budget.limitBytes() / 4;
    return joins ? 1 : request.places() * SHARES_PER_PLACE;
  }

  private boolean mustWait(Request request) {
    for (Running earlier : running)
      if (request.ordering().waitsFor(earlier.ordering(), session.order())
          && !earlier.reply().isDone()) return true;
    return false;
  }

  private void count(String command, Reply reply) {
    reply
        .refusal()
        .ifPresent(it ->
            connection.services().admin().refusedCommands().add(it, command, System.nanoTime()));
  }

  private void run(Call call, CompletableFuture<Decision> check, Account.Part memory, int needed) {
    isChecking = false;
    if (next.isEmpty()) return;
    Request request = next.get().request();
    long bytesWithBlock = next.get().bytes() + session.blockBytes();
    next = Optional.empty();
    RequestsInFlight inFlight = connection.services().shared().inFlight();
    inFlight.begin();
    // The check is complete, so the command begins on this thread, and before the next one.
    CompletableFuture<Reply> result = check.thenCompose(decision -> call.begin(request, decision));
    // A block keeps the memory of its commands, and passes it to the command that ends it.
    long heldBytes = bytesWithBlock - session.blockBytes();
    Version before = session.version();
    CompletableFuture<byte[]> reply =
        result.handle((found, failure) -> {
          requests.release(heldBytes);
          inFlight.end(failure != null);
          if (failure != null)
            LOG.error("Command failed: {}. The client received an error.", request.name(), failure);
          else count(request.name(), found);
          Version version = request.places() == Request.PLACES ? session.version() : before;
          return encoded(failure == null ? found : INTERNAL_ERROR, request, version, memory);
        });
    shares += needed;
    running.add(new Running(needed, request.ordering(), reply, memory));
    if (!reply.isDone()) reply.thenRun(() -> shell.execute(() -> {}));
  }

  /** A write whose reply has no room must not look like one that has changed nothing. */
  private static byte[] encoded(
      Reply reply, Request request, Version version, Account.Part memory) {
    long bytes = version.sizeOf(reply);
    if (memory.resize(bytes > UNCOUNTED_REPLY_BYTES ? bytes : 0)) return version.encode(reply);
    memory.release();
    boolean writes =
        request.name().startsWith("eval")
            || request.name().equals("exec")
            || !Set.of(Permission.GET, Permission.INDEX).containsAll(request.needs());
    return version.encode(writes ? REPLY_LOST : Failures.NO_MEMORY);
  }

  /** Removes the replies that are due, after the socket has accepted all earlier ones. */
  Optional<byte[]> takeReplies() {
    releaseTaken();
    if (running.isEmpty() || !running.peek().reply().isDone()) return Optional.empty();
    List<byte[]> due = new ArrayList<>();
    long bytes = 0;
    while (!running.isEmpty() && running.peek().reply().isDone()) {
      byte[] reply = running.peek().reply().join();
      bytes += reply.length;
      if (bytes > WRITE_BYTES && !due.isEmpty()) break;
      Running ended = running.remove();
      shares -= ended.shares();
      taken.add(ended.memory());
      due.add(reply);
    }
    return Optional.of(due.size() == 1 ? due.get(0) : Bytes.concat(due.toArray(byte[][]::new)));
  }

  private void releaseTaken() {
    taken.forEach(Account.Part::release);
    taken.clear();
  }

  /** Gives each command in flight an error in place of its reply, and begins no other. */
  void giveUp() {
    isBroken = true;
    dropNext();
    byte[] error = Version.RESP2.encode(Failures.OUTCOME_UNKNOWN);
    List<Running> all = List.copyOf(running);
    running.clear();
    for (Running each : all)
      running.add(
          new Running(
              each.shares(),
              each.ordering(),
              CompletableFuture.completedFuture(each.reply().getNow(error)),
              each.memory()));
  }

  private void dropNext() {
    next.ifPresent(it -> requests.release(it.bytes()));
    next = Optional.empty();
  }

  /** Frees the memory when the stream has ended. A running command frees its words at its end. */
  void stop() {
    isStopped = true;
    dropNext();
    backlog.clear();
    commands.release(requests);
    requests.release(session.blockBytes());
    running.forEach(each -> each.memory().release());
    releaseTaken();
  }
}
