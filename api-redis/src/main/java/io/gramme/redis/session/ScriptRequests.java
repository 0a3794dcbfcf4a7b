package io.gramme.redis.session;

import io.gramme.cluster.access.Permission;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.Refusals;
import io.gramme.redis.keys.Block;
import io.gramme.redis.keys.Database;
import io.gramme.redis.keys.Ordering;
import io.gramme.redis.keys.ScriptTexts;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.script.Eval;
import io.gramme.redis.script.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The requests of {@code EVAL}, {@code EVALSHA} and {@code SCRIPT}. */
record ScriptRequests(ScriptTexts texts) {

  /** Even a script without a permitted call could measure the value by its limit of steps. */
  private static final Set<Permission> READS = Set.of(Permission.GET);

  private static final Set<Permission> WRITES = Set.of(Permission.PUT);

  /** All digests of one {@code SCRIPT EXISTS} can be read at once. */
  private static final int MAX_DIGESTS = Request.PLACES;

  /**
   * A command that must read its text runs alone, so that no later one for its key overtakes it.
   */
  Request eval(Command command, Session session) throws CommandException {
    Eval eval = Eval.of(command);
    Database.requireKey(eval.key());
    Optional<Script> known = eval.script().or(() -> texts.inMemory(eval.digest()));
    Request.Work work =
        session.block.isPresent()
            ? call -> queue(eval, known, call)
            : call -> call.onDatabase(WRITES, database -> run(eval, known, database));
    Ordering ordering = session.block.isPresent() ? Ordering.NONE : Ordering.of(command);
    Request request = new Request(command.name(), false, READS, 1, ordering, work);
    return known.isPresent() ? request : request.alone();
  }

  private CompletionStage<Reply> run(Eval eval, Optional<Script> known, Database database) {
    return script(eval, known, database)
        .thenCompose(script ->
            script.isEmpty()
                ? CompletableFuture.completedFuture(Eval.NO_SCRIPT)
                : database
                    .run(eval.key(), List.of(eval.with(script.get()).command()))
                    .thenApply(replies -> replies.get(0)));
  }

  /** As in Redis, a digest without a text is an error among the replies of {@code EXEC}. */
  private CompletionStage<Reply> queue(Eval eval, Optional<Script> known, Call call)
      throws CommandException {
    Block block = call.session().block.orElseThrow();
    block.add(eval);
    return script(eval, known, call.database())
        .thenApply(script -> {
          script.map(eval::with).ifPresent(block::replaceLast);
          return Requests.QUEUED;
        });
  }

  /** The run reports a text that does not compile. */
  private CompletionStage<Optional<Script>> script(
      Eval eval, Optional<Script> known, Database database) {
    eval.script().ifPresent(texts::keep);
    return known.isPresent()
        ? CompletableFuture.completedFuture(known)
        : texts.find(eval.digest(), database);
  }

  /** The request of {@code SCRIPT}, which runs alone. */
  Request script(Command command, Session session) throws CommandException {
    CommandException.requireArity(command, -2);
    if (session.block.isPresent()) throw Requests.notInBlock();
    return switch (command.option(1)) {
      case "load" -> {
        if (command.size() != 3) throw CommandException.arity("script|load");
        yield alone("script load", WRITES, it -> texts.load(new Script(command.word(2)), it));
      }
      case "exists" -> {
        if (command.size() < 3) throw CommandException.arity("script|exists");
        if (command.size() - 2 > MAX_DIGESTS)
          throw CommandException.refused(
              Reason.LIMIT, "SCRIPT EXISTS takes at most " + MAX_DIGESTS + " digests");
        yield alone("script exists", READS, it -> exist(command, it));
      }
      default -> throw Refusals.unknownSubcommand(command);
    };
  }

  private static Request alone(String name, Set<Permission> needs, Call.DataWork work) {
    return new Request(name, false, needs, Request.PLACES, call -> call.onDatabase(needs, work));
  }

  private CompletionStage<Reply> exist(Command command, Database database) {
    List<CompletableFuture<Reply>> replies = new ArrayList<>();
    for (int i = 2; i < command.size(); i++)
      replies.add(
          texts
              .find(command.option(i), database)
              .thenApply(script -> Reply.of(script.isPresent()))
              .toCompletableFuture());
    return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> new Reply.Array(replies.stream().map(CompletableFuture::join).toList()));
  }
}
