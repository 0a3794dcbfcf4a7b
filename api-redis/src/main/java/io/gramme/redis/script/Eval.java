package io.gramme.redis.script;

import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.Decimal;
import io.gramme.redis.command.Draft;
import io.gramme.redis.command.KeyCommand.Step;
import io.gramme.redis.command.KeyCommands;
import io.gramme.redis.command.KeyContext;
import io.gramme.redis.command.Refusals;
import io.gramme.redis.command.RefusedCommand;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** An {@code EVAL} or {@code EVALSHA}: the name, a text or a digest, 1, the key, and arguments. */
public record Eval(Command command) {

  /** The reply for a digest without a text. Clients then send the text. */
  public static final Reply NO_SCRIPT =
      new Reply.Failure("NOSCRIPT No matching script. Please use EVAL.");

  private static final int KEY_INDEX = 3;

  /**
   * The result of a script.
   *
   * @param workBytes the size of a value that would take as long to read
   * @param callNeeds the permissions that its calls have needed, granted or not
   * @param refused its refused calls, each kind once, also those that {@code pcall} has hidden
   */
  public record Run(
      Step step, long workBytes, Set<Permission> callNeeds, Set<RefusedCommand> refused) {}

  /** Whether a command runs a script. */
  public static boolean is(Command command) {
    return command.name().equals("eval") || command.name().equals("evalsha");
  }

  /** Checks the words of a client. */
  public static Eval of(Command command) throws CommandException {
    CommandException.requireArity(command, -KEY_INDEX);
    long keys = Decimal.parse(command.word(2));
    if (keys < 0) throw CommandException.of("Number of keys can't be negative");
    if (keys > command.size() - KEY_INDEX)
      throw CommandException.of("Number of keys can't be greater than number of args");
    if (keys != 1)
      throw CommandException.refused(
          Reason.SEVERAL_KEYS,
          "a script has exactly one key, not " + keys + ": nothing is atomic across keys");
    return new Eval(command);
  }

  /** The {@code EVAL} of a script with the same key and arguments. */
  public Eval with(Script script) {
    List<Blob> words = new ArrayList<>(List.of(Blob.utf8("eval"), script.text()));
    words.addAll(command.from(2));
    return new Eval(new Command(words));
  }

  /** The script; empty if the command has only its {@link #digest}. */
  public Optional<Script> script() {
    return command.name().equals("eval")
        ? Optional.of(new Script(command.word(1)))
        : Optional.empty();
  }

  /** The digest of an {@code EVALSHA}, in lower case. */
  public String digest() {
    return command.option(1);
  }

  public Blob key() {
    return command.word(KEY_INDEX);
  }

  /** Runs the script. One that fails changes nothing; one that returns an error has not failed. */
  public Run apply(Optional<Draft> before, KeyContext context) {
    if (script().isEmpty()) return new Run(new Step(before, NO_SCRIPT), 0, Set.of(), Set.of());
    KeyCalls calls = new KeyCalls(before, context);
    Script.Outcome outcome = script().get().run(key(), command.from(KEY_INDEX + 1), calls);
    // A failure also discards the order of a sorted set, which the next range creates again.
    long lostBytes = outcome.isComplete() ? 0 : before.map(Draft::bytes).orElse(0);
    return new Run(
        new Step(outcome.isComplete() ? calls.value : before, outcome.reply()),
        outcome.workBytes() + lostBytes,
        calls.needs,
        calls.refused);
  }

  /** The calls of a script, on a value that only it sees. The table checks key and permissions. */
  private static final class KeyCalls implements Calls {

    private final KeyContext context;
    private final Set<Permission> needs = EnumSet.noneOf(Permission.class);
    private final Set<RefusedCommand> refused = new LinkedHashSet<>();
    private Optional<Draft> value;

    /** The time of this run, once the script has asked for it. */
    private OptionalLong micros = OptionalLong.empty();

    KeyCalls(Optional<Draft> value, KeyContext context) {
      this.value = value;
      this.context = context;
    }

    @Override
    public Reply call(Command called) {
      Reply reply = called.name().equals("time") && called.size() == 1 ? time() : onKey(called);
      RefusedCommand.of(called, reply).ifPresent(refused::add);
      return reply;
    }

    private Reply time() {
      if (micros.isEmpty()) micros = OptionalLong.of(context.time().uniqueMicros());
      return Reply.time(micros.getAsLong());
    }

    private Reply onKey(Command called) {
      if (!KeyCommands.has(called.name()))
        return Reply.refused(
            Reason.COMMAND,
            "Unknown Redis command called from script: '"
                + called.text(0)
                + "', "
                + Refusals.inScript(called));
      try {
        KeyCommands.split(called);
      } catch (CommandException wrongArity) {
        return Reply.error("Wrong number of args calling Redis command from script");
      }
      needs.addAll(KeyCommands.needs(called));
      Step step = KeyCommands.ALL.apply(called, value, context);
      value = step.value();
      return step.reply();
    }

    @Override
    public long workBytes(Command called) {
      return KeyCommands.workBytes(called, value);
    }
  }
}
