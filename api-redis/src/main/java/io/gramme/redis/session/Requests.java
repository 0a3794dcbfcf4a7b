package io.gramme.redis.session;

import static io.gramme.cluster.access.Permission.DELETE;
import static io.gramme.cluster.access.Permission.INDEX;
import static io.gramme.cluster.access.Permission.PUT;

import com.google.common.collect.Sets;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Key;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.KeyCommands;
import io.gramme.redis.command.Refusals;
import io.gramme.redis.keys.Block;
import io.gramme.redis.keys.Database;
import io.gramme.redis.keys.Rename;
import io.gramme.redis.keys.Scan;
import io.gramme.redis.keys.ScriptTexts;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.script.Eval;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The table of all commands of the port. It finds the request of a command, and changes nothing.
 */
public final class Requests {

  static final Reply QUEUED = new Reply.Status("QUEUED");

  /** The commands that run inside a block, and do not enter it. */
  private static final Set<String> AROUND_BLOCKS =
      Set.of("multi", "exec", "discard", "quit", "reset");

  /** The commands without a key that can enter a block. */
  private static final Set<String> WITHOUT_EFFECT = Set.of("ping", "echo", "time", "unwatch");

  private static final Map<String, Row> ROWS = new HashMap<>();

  private record Row(int arity, BiFunction<Command, Session, Request> request) {}

  private interface Local {
    Reply run(Command command, Call call) throws CommandException;
  }

  private interface OnKeys {
    CompletionStage<Reply> run(Command command, Database database) throws CommandException;
  }

  static {
    local("ping", -1, LocalCommands::ping, it -> it);
    local("echo", 2, (command, call) -> new Reply.Bulk(command.word(1)), it -> it);
    local("time", 1, LocalCommands::time, it -> it);
    local("info", -1, LocalCommands::info, it -> it);
    local("command", -1, LocalCommands::command, it -> it);
    local("config", -2, LocalCommands::config, it -> it);
    local("client", -2, LocalCommands::client, it -> it);
    local("select", 2, LocalCommands::select, Request::alone);
    local("quit", -1, LocalCommands::quit, Request::open);
    local("reset", 1, LocalCommands::reset, it -> it.open().alone());
    local("multi", 1, Requests::multi, it -> it);
    local("discard", 1, Requests::discard, it -> it);
    local("unwatch", 1, Requests::unwatch, it -> it);
    add("exec", 1, (command, session) -> exec(session));
    add("auth", -2, (command, session) -> login("auth", call -> Logins.auth(command, call)));
    add("hello", -1, (command, session) -> login("hello", call -> Logins.hello(command, call)));
    onKeys("rename", 3, Rename::run, PUT, DELETE);
    onKeys("scan", -2, Scan::scan, INDEX);
    onKeys("keys", 2, Scan::keys, INDEX);
    onKeys("dbsize", 1, Scan::size, INDEX);
    onKeys("flushdb", -1, Scan::flush, INDEX, DELETE);
  }

  private Requests() {}

  private static void add(String name, int arity, BiFunction<Command, Session, Request> request) {
    ROWS.put(name, new Row(arity, request));
  }

  private static void local(String name, int arity, Local local, UnaryOperator<Request> kind) {
    add(
        name,
        arity,
        (command, session) -> kind.apply(Request.local(name, call -> local.run(command, call))));
  }

  private static void onKeys(
      String name, int arity, OnKeys work, Permission first, Permission... more) {
    Set<Permission> needs = Sets.immutableEnumSet(first, more);
    add(
        name,
        arity,
        (command, session) ->
            new Request(
                name,
                false,
                needs,
                Request.PLACES,
                call -> call.onDatabase(needs, it -> work.run(command, it))));
  }

  private static Request login(String name, Request.Work work) {
    return new Request(name, true, Set.of(), Request.PLACES, work);
  }

  /** The request of the next command of a session. */
  public static Request of(Command command, Session session, ScriptTexts scripts) {
    String name = command.name();
    try {
      if (KeyCommands.has(name))
        return session.block.isPresent() ? queued(command) : ofKeys(command, session);
      if (Eval.is(command)) return new ScriptRequests(scripts).eval(command, session);
      if (name.equals("script")) return new ScriptRequests(scripts).script(command, session);
      Row row = ROWS.get(name);
      if (row == null) throw Refusals.unknown(command);
      CommandException.requireArity(command, row.arity());
      if (Refusals.knownName(command).isPresent()) throw Refusals.unknownSubcommand(command);
      Request request = row.request().apply(command, session);
      if (session.block.isEmpty() || AROUND_BLOCKS.contains(name)) return request;
      if (WITHOUT_EFFECT.contains(name)) return queued(command, request);
      throw notInBlock();
    } catch (CommandException e) {
      return rejected(command, e);
    }
  }

  /** The request of a command that does not run. Only its first words matter. */
  public static Request rejected(Command command, CommandException error) {
    boolean isOurs =
        ROWS.containsKey(command.name()) || Eval.is(command) || command.name().equals("script");
    return Request.rejected(
        Refusals.knownName(command).orElse(isOurs ? command.name() : "unknown command"), error);
  }

  static CommandException notInBlock() {
    return CommandException.refused(Reason.COMMAND, "Command not allowed inside a transaction");
  }

  private static Request ofKeys(Command command, Session session) throws CommandException {
    Request request = single(command.name(), new Block().add(command), session);
    return KeyCommands.isPiecewise(command)
        ? request.joining(new Key(Database.bucketOf(session.database), command.word(1)))
        : request;
  }

  private static Request single(String name, Block block, Session session) {
    return new Request(
        name,
        false,
        block.needs(),
        places(block, session),
        block.ordering(),
        call -> call.onDatabase(block.needs(), block::runAlone));
  }

  /**
   * Each reply that can hold a value takes a place. Keys beyond the first few, and those of later
   * stages, enter their queues later, so such a block runs alone, and no later command overtakes
   * it.
   */
  private static int places(Block block, Session session) {
    return block.beginsAtOnce(session.order)
        ? Math.max(1, Math.min(block.parts(), Database.KEYS_AT_A_TIME))
        : Request.PLACES;
  }

  private static Request queued(Command command) {
    return Request.local(
            command.name(),
            call -> {
              call.session().block.orElseThrow().add(command);
              return QUEUED;
            })
        .needing(KeyCommands.needs(command));
  }

  private static Request queued(Command command, Request local) {
    return Request.local(
        local.name(),
        call -> {
          Reply reply = local.work().begin(call).toCompletableFuture().join();
          call.session().block.orElseThrow().add(command, reply);
          return QUEUED;
        });
  }

  private static Reply multi(Command command, Call call) {
    if (call.session().block.isPresent()) return Reply.error("MULTI calls can not be nested");
    call.session().block = Optional.of(new Block());
    return Reply.Status.OK;
  }

  /** Inside a block it comes too late, as in Redis. */
  private static Reply unwatch(Command command, Call call) {
    if (call.session().block.isEmpty()) call.session().isWatchRefused = false;
    return Reply.Status.OK;
  }

  private static Reply discard(Command command, Call call) {
    if (call.session().block.isEmpty()) return Reply.error("DISCARD without MULTI");
    call.session().endBlock();
    return Reply.Status.OK;
  }

  private static Request exec(Session session) {
    if (session.block.isEmpty())
      return Request.rejected("exec", CommandException.of("EXEC without MULTI"));
    Block block = session.block.get();
    return new Request(
        "exec",
        false,
        block.needs(),
        places(block, session),
        block.ordering(),
        call -> exec(block, call));
  }

  private static CompletionStage<Reply> exec(Block block, Call call) throws CommandException {
    if (call.session().isBlockFailed)
      throw new CommandException("EXECABORT Transaction discarded because of previous errors.");
    if (call.session().isWatchRefused)
      throw new CommandException(
          "EXECABORT Transaction discarded because its WATCH was refused: use a script");
    if (block.needsTransaction())
      throw new CommandException(
          new Reply.Failure(
              "EXECABORT Transaction discarded because nothing is atomic across keys: a transaction for several"
                  + " keys can only read and set strings, delete keys, and change TTLs",
              Optional.of(Reason.SEVERAL_KEYS)));
    call.session().endBlock();
    // Such a block needs no permission, so it also passes the check of a node without a ring.
    if (block.parts() == 0) return CompletableFuture.completedFuture(block.replyWithoutKeys());
    return call.onDatabase(block.needs(), block::run);
  }
}
