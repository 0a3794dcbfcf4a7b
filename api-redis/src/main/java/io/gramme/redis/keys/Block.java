package io.gramme.redis.keys;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.gramme.cluster.access.Permission;
import io.gramme.config.RedisSettings;
import io.gramme.core.model.Blob;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.change.Batch;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.KeyCommands;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.script.Eval;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/** One command or the commands of {@code MULTI}. It is filled by one thread, and then runs once. */
public final class Block {
  /**
   * The limit of the {@linkplain Command#memoryBytes size} of a command or a block. Any result of a
   * scan fits.
   */
  public static final long MAX_BYTES = Batch.MAX_REPLY_BYTES + (1 << 10);

  /** The texts of digests are not among the bytes of a block, so their number has a limit. */
  static final int MAX_SCRIPTS = 16;

  /**
   * One command.
   *
   * @param parts a command for each of its keys
   * @param reply combines their replies
   */
  private record Entry(List<Command> parts, Function<List<Reply>, Reply> reply) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Set<Permission> needs = EnumSet.noneOf(Permission.class);
  private Ordering ordering = Ordering.NONE;
  private boolean isSeparable = true;
  private long bytes;
  private int parts;
  private int scripts;

  /** Adds a command of {@link KeyCommands}. After an exception, the block must not run. */
  public Block add(Command command) throws CommandException {
    addParts(command, KeyCommands.split(command));
    needs.addAll(KeyCommands.needs(command));
    isSeparable &= KeyCommands.isSeparable(command);
    return this;
  }

  /** Adds a command that concerns no key, with its reply. */
  public void add(Command command, Reply reply) throws CommandException {
    count(command);
    entries.add(new Entry(List.of(), none -> reply));
  }

  /** Adds a script. Its calls are checked when they run. */
  public void add(Eval eval) throws CommandException {
    if (++scripts > MAX_SCRIPTS)
      throw CommandException.refused(
          Reason.LIMIT, "a transaction has at most " + MAX_SCRIPTS + " scripts");
    addParts(eval.command(), List.of(eval.command()));
    needs.add(Permission.GET);
    isSeparable = false;
  }

  /** Replaces the script that was added last by the same with its text. */
  public void replaceLast(Eval eval) {
    entries.set(entries.size() - 1, new Entry(List.of(eval.command()), Block::combined));
  }

  private void addParts(Command command, List<Command> split) throws CommandException {
    for (Command each : split) {
      Ordering ofPart = Ordering.of(each);
      Database.requireKey(Iterables.getOnlyElement(ofPart.keys()));
      ordering = ordering.and(ofPart);
    }
    count(command);
    parts += split.size();
    entries.add(new Entry(split, Block::combined));
  }

  private void count(Command command) throws CommandException {
    if (bytes + command.memoryBytes() > MAX_BYTES) throw tooLarge();
    bytes += command.memoryBytes();
  }

  /** The error for a command or a block above {@link #MAX_BYTES}. */
  public static CommandException tooLarge() {
    return CommandException.refused(
        Reason.LIMIT,
        "a command or a transaction has at most "
            + MAX_BYTES
            + " bytes, with "
            + Command.BYTES_PER_WORD
            + " for each word");
  }

  /** The memory of the commands. */
  public long bytes() {
    return bytes;
  }

  public Ordering ordering() {
    return ordering;
  }

  /** The number of replies that can each hold a value. */
  public int parts() {
    return parts;
  }

  /** The permissions of all commands. */
  public Set<Permission> needs() {
    return needs;
  }

  /** Whether its client could rely on an atomicity across keys, which does not exist. */
  public boolean needsTransaction() {
    return hasSeveralKeys() && !isSeparable;
  }

  /** Whether all its commands are in the queues of their keys when {@link #run} returns. */
  public boolean beginsAtOnce(RedisSettings.Order order) {
    if (!hasSeveralKeys() || needsTransaction()) return true;
    Stages stages = new Stages(order);
    if (!Iterables.all(allParts(), stages::add)) return false;
    List<List<Blob>> keys = stages.keys();
    return keys.size() == 1 && keys.get(0).size() <= Database.KEYS_AT_A_TIME;
  }

  /** Runs the block. The result is the list of its replies, or one error. */
  public CompletionStage<Reply> run(Database database) {
    if (hasSeveralKeys())
      return new StagedRun(database, allParts().iterator(), needs.contains(Permission.GET))
          .run()
          .thenApply(all -> all instanceof Reply.Failure it ? failed(it) : replyOf(all.elements()));
    List<Command> commands = new ArrayList<>(parts);
    for (Entry entry : entries) commands.addAll(entry.parts());
    return database
        .run(Iterables.getOnlyElement(ordering.keys()), commands)
        .thenApply(all -> Failures.isForAll(all, parts) ? all.get(0) : replyOf(all));
  }

  /** The replies of a block without keys, which needs no database. */
  public Reply replyWithoutKeys() {
    return replyOf(List.of());
  }

  /** Runs a block of one command, and returns its reply. */
  public CompletionStage<Reply> runAlone(Database database) {
    return run(database)
        .thenApply(all -> all instanceof Reply.Array it ? it.elements().get(0) : all);
  }

  private boolean hasSeveralKeys() {
    return ordering.keys().size() > 1;
  }

  /**
   * A view, because the parts of a large command take several times its memory. It has no scripts.
   */
  private Iterable<Stages.Part> allParts() {
    Iterable<List<Stages.Part>> ofEntries =
        () -> IntStream.range(0, entries.size()).mapToObj(this::partsOf).iterator();
    return Iterables.concat(ofEntries);
  }

  private List<Stages.Part> partsOf(int entry) {
    return Lists.transform(
        entries.get(entry).parts(), it -> new Stages.Part(entry, it.word(1), it));
  }

  private Reply replyOf(List<Reply> ofParts) {
    List<Reply> all = new ArrayList<>(entries.size());
    int from = 0;
    for (Entry entry : entries) {
      all.add(entry.reply().apply(ofParts.subList(from, from + entry.parts().size())));
      from += entry.parts().size();
    }
    return new Reply.Array(all);
  }

  private Reply failed(Reply.Failure cause) {
    boolean writes = needs.contains(Permission.PUT) || needs.contains(Permission.DELETE);
    return !writes || Failures.isUnknown(cause) ? cause : partly(cause);
  }

  /** Clients take any other error for a promise that nothing has changed. */
  private static Reply partly(Reply.Failure cause) {
    String sentence = cause.text().substring(cause.text().indexOf(' ') + 1);
    return new Reply.Failure(
        Failures.unknown("some keys may have changed, and one has failed: " + sentence).text(),
        cause.refusal());
  }

  /** The sum for {@code DEL} and {@code EXISTS}, the list for {@code MGET}, or the first error. */
  private static Reply combined(List<Reply> parts) {
    if (parts.size() == 1) return parts.get(0);
    long sum = 0;
    List<Reply> elements = new ArrayList<>();
    for (Reply part : parts) {
      if (part instanceof Reply.Failure it)
        return parts.contains(Reply.Status.OK) ? partly(it) : it;
      if (part instanceof Reply.Int it) sum += it.value();
      if (part instanceof Reply.Array it) elements.addAll(it.elements());
    }
    if (parts.get(0) instanceof Reply.Int) return Reply.of(sum);
    return elements.isEmpty() ? parts.get(0) : new Reply.Array(elements);
  }
}
