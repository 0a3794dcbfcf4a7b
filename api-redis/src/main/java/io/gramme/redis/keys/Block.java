package io.gramme.redis.keys;

import com.google.common.collect.Lists;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.redis.change.Batch;
import io.gramme.redis.change.Task;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.KeyCommands;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.script.Eval;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * One command or the commands of {@code MULTI}, divided among their keys. The share of each key is
 * one task, and so is atomic. It is filled by one thread, and then runs once.
 */
public final class Block {

  /** The limit of the {@linkplain Command#memoryBytes size} of a command or a block. */
  public static final long MAX_BYTES = 8 << 20;

  static final int MAX_KEYS = 1_000;

  /** The texts of digests are not among the bytes of a block, so their number has a limit. */
  static final int MAX_SCRIPTS = 16;

  /** The place of a command's reply among those of a key. */
  private record Part(Blob key, int index) {}

  /**
   * One command.
   *
   * @param reply combines the replies of its parts
   */
  private record Entry(List<Part> parts, Function<List<Reply>, Reply> reply) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Map<Blob, List<Command>> shares = new LinkedHashMap<>();
  private final Set<Permission> needs = EnumSet.noneOf(Permission.class);
  private boolean isSeparable = true;
  private long bytes;
  private int scripts;

  /** Adds a command of {@link KeyCommands}. After an exception, the block must not run. */
  public Block add(Command command) throws CommandException {
    List<Command> split = KeyCommands.split(command);
    List<Part> parts = new ArrayList<>(split.size());
    for (Command each : split) parts.add(addPart(each.word(1), each));
    count(command);
    needs.addAll(KeyCommands.needs(command));
    isSeparable &= KeyCommands.isSeparable(command);
    entries.add(new Entry(parts, Block::combined));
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
      throw CommandException.of("a block has at most " + MAX_SCRIPTS + " scripts");
    Part part = addPart(eval.key(), eval.command());
    count(eval.command());
    needs.add(Permission.GET);
    isSeparable = false;
    entries.add(new Entry(List.of(part), Block::combined));
  }

  /** Replaces the script that was added last by the same with its text. */
  public void replaceLast(Eval eval) {
    List<Command> share = shares.get(eval.key());
    share.set(share.size() - 1, eval.command());
  }

  private Part addPart(Blob key, Command command) throws CommandException {
    List<Command> share = shares.computeIfAbsent(Database.requireKey(key), it -> new ArrayList<>());
    if (shares.size() > MAX_KEYS)
      throw CommandException.of("a command or a block has at most " + MAX_KEYS + " keys");
    share.add(command);
    return new Part(key, share.size() - 1);
  }

  private void count(Command command) throws CommandException {
    if (bytes + command.memoryBytes() > MAX_BYTES) throw tooLarge();
    bytes += command.memoryBytes();
  }

  /** The error for a command or a block above {@link #MAX_BYTES}. */
  public static CommandException tooLarge() {
    return CommandException.of(
        "a command or a block has at most "
            + MAX_BYTES
            + " bytes, with "
            + Command.BYTES_PER_WORD
            + " for each word");
  }

  /** The memory of the commands. */
  public long bytes() {
    return bytes;
  }

  /** The number of different keys. */
  public int keys() {
    return shares.size();
  }

  /** The number of replies that can each hold a value. */
  public int parts() {
    return shares.values().stream().mapToInt(List::size).sum();
  }

  /** The permissions of all commands. */
  public Set<Permission> needs() {
    return needs;
  }

  /** Whether its client could rely on an atomicity across keys, which does not exist. */
  public boolean needsTransaction() {
    return shares.size() > 1 && !isSeparable;
  }

  /** Runs the block. The result is the list of its replies, or one error. */
  public CompletionStage<Reply> run(Database database) {
    List<Blob> names = List.copyOf(shares.keySet());
    if (names.size() == 1)
      return database
          .run(names.get(0), shares.get(names.get(0)))
          .thenApply(it -> replyOf(List.of(it)));
    return database
        .runEach(
            names,
            name -> new Task(shares.get(name), database.permissions()),
            needs.contains(Permission.GET) ? Batch.MAX_REPLY_BYTES : 0)
        .thenApply(results -> replyOf(results.stream().map(Database.Replies::all).toList()));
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

  /**
   * @param results those of the first keys
   */
  Reply replyOf(List<List<Reply>> results) {
    Map<Blob, List<Reply>> byKey = new HashMap<>();
    Iterator<List<Reply>> next = results.iterator();
    for (Map.Entry<Blob, List<Command>> share : shares.entrySet()) {
      if (!next.hasNext()) return failed(incomplete(results));
      List<Reply> replies = next.next();
      if (replies.size() < share.getValue().size() || Failures.isUnavailable(replies.get(0)))
        return failed((Reply.Failure) replies.get(0));
      byKey.put(share.getKey(), replies);
    }
    List<Reply> all = new ArrayList<>(entries.size());
    for (Entry entry : entries)
      all.add(
          entry
              .reply()
              .apply(Lists.transform(entry.parts(), it -> byKey.get(it.key()).get(it.index()))));
    Reply reply = new Reply.Array(all);
    boolean fits = shares.size() == 1 || reply.memoryBytes() <= Batch.MAX_REPLY_BYTES;
    return fits ? reply : failed(Batch.REPLY_TOO_LARGE);
  }

  private static Reply.Failure incomplete(List<List<Reply>> results) {
    long replyBytes = results.stream().mapToLong(it -> new Reply.Array(it).memoryBytes()).sum();
    return replyBytes >= Batch.MAX_REPLY_BYTES
        ? Batch.REPLY_TOO_LARGE
        : Failures.tryAgain("overloaded: the node lacks the time or the memory for all keys");
  }

  private Reply failed(Reply.Failure cause) {
    boolean writes = needs.contains(Permission.PUT) || needs.contains(Permission.DELETE);
    if (shares.size() == 1 || !writes || Failures.isUnknown(cause)) return cause;
    // Clients take the word TRYAGAIN for a promise that nothing has changed.
    String sentence = cause.text().substring(cause.text().indexOf(' ') + 1);
    return Failures.unknown("some keys may have changed, and one has failed: " + sentence);
  }

  /** The sum for {@code DEL} and {@code EXISTS}, the list for {@code MGET}, or the first error. */
  private static Reply combined(List<Reply> parts) {
    if (parts.size() == 1) return parts.get(0);
    long sum = 0;
    List<Reply> elements = new ArrayList<>();
    for (Reply part : parts) {
      if (part instanceof Reply.Failure) return part;
      if (part instanceof Reply.Int it) sum += it.value();
      if (part instanceof Reply.Array it) elements.addAll(it.elements());
    }
    if (parts.get(0) instanceof Reply.Int) return Reply.of(sum);
    return elements.isEmpty() ? parts.get(0) : new Reply.Array(elements);
  }
}
