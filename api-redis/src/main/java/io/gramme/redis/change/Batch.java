package io.gramme.redis.change;

import io.gramme.cluster.access.Permission;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.Draft;
import io.gramme.redis.command.KeyCommand;
import io.gramme.redis.command.KeyCommands;
import io.gramme.redis.command.KeyContext;
import io.gramme.redis.command.RefusedCommand;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.script.Eval;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The tasks for one key that run in one read or one change.
 *
 * <p>It runs its first tasks, and at least one unless a {@link Hold} delays them. It leaves the
 * others for the next batch when the work or the replies become large. A large task thus delays
 * those of other clients, and never fails them.
 *
 * @param key the name of the key
 * @param lifetime that of the bucket
 * @param maxValueBytes the size of a string, or of a whole hash or set
 */
public record Batch(Blob key, Lifetime lifetime, int maxValueBytes, List<Task> tasks) {

  /** The size of the reply to a command or a block. */
  public static final long MAX_REPLY_BYTES = 16 << 20;

  /** The size of several tasks in one change, and of their replies. */
  public static final long SHARED_BYTES = 256 << 10;

  /** The error for a reply above its limit. */
  public static final Reply.Failure REPLY_TOO_LARGE =
      Reply.refused(
          Reason.LIMIT, "a reply has at most " + MAX_REPLY_BYTES + " bytes; read less at a time");

  /** The sum of the {@link KeyCommands#workBytes} of one task, and the work of its scripts. */
  private static final long MAX_TASK_WORK_BYTES = 64 << 20;

  /** The work after which a batch begins no further task, because it runs in an actor. */
  private static final long SHARED_WORK_BYTES = 4 << 20;

  private static final Reply TOO_MUCH_WORK =
      Reply.refused(
          Reason.LIMIT,
          "the commands of a transaction read at most "
              + MAX_TASK_WORK_BYTES
              + " bytes of one key; send fewer scripts, or fewer commands that read its whole value");

  private static final int FORMAT = 1;

  /** The value after the tasks that have run, and the result of each. */
  public record Applied(Optional<Value> value, List<Task.Result> results) {}

  private record Run(Optional<Draft> value, Task.Result result, long workBytes, long replyBytes) {}

  /** Whether a task may change the key. */
  public boolean canWrite() {
    return tasks.stream().anyMatch(Task::canWrite);
  }

  /**
   * Applies the first tasks in order. Only a vote ends a value, so they run before the expiry of
   * the one that a round has found, whatever the clock of this node shows.
   */
  public Applied applyTo(Optional<Value> found, ChangeTime now) {
    ChangeTime time =
        found.isPresent()
                && found.get().expiry() instanceof Expiry.At end
                && end.hasPassed(now.nowMillis())
            ? now.withMillis(end.millis() - 1)
            : now;

    Optional<Draft> value = found.map(it -> Draft.of(Hold.at(it, now)));
    long maxReplyBytes = tasks.size() > 1 && canWrite() ? SHARED_BYTES : MAX_REPLY_BYTES;
    List<Task.Result> results = new ArrayList<>();
    long workBytes = 0;
    long replyBytes = 0;
    for (Task task : tasks) {
      if (Hold.delays(task, value)) break;
      var context = new KeyContext(key, time, task.permissions(), lifetime, maxValueBytes);
      Run run = run(task, value, context);
      workBytes += Math.max(run.workBytes(), run.replyBytes());
      replyBytes += run.replyBytes();
      if (replyBytes > maxReplyBytes && !results.isEmpty()) break;
      value = run.value();
      results.add(run.result());
      if (workBytes >= SHARED_WORK_BYTES || replyBytes >= maxReplyBytes) break;
    }
    return new Applied(value.map(Draft::toValue), results);
  }

  /** A task above a limit changes nothing. */
  private static Run run(Task task, Optional<Draft> before, KeyContext context) {
    Optional<Draft> value = before;
    List<Reply> replies = new ArrayList<>(task.commands().size());
    Set<Permission> callNeeds = EnumSet.noneOf(Permission.class);
    Set<RefusedCommand> refused = new LinkedHashSet<>();
    long workBytes = 0;
    long replyBytes = 0;
    for (Command command : task.commands()) {
      workBytes += KeyCommands.workBytes(command, value);
      if (workBytes > MAX_TASK_WORK_BYTES) return failed(before, TOO_MUCH_WORK, callNeeds);
      KeyCommand.Step step;
      if (Eval.is(command)) {
        Eval.Run script = new Eval(command).apply(value, context);
        workBytes += script.workBytes();
        callNeeds.addAll(script.callNeeds());
        refused.addAll(script.refused());
        step = script.step();
      } else if (command.equals(Hold.COMMAND)) step = Hold.begin(value, context.time());
      else step = KeyCommands.ALL.apply(command, value, context);
      replyBytes += step.reply().memoryBytes();
      if (replyBytes > MAX_REPLY_BYTES) return failed(before, REPLY_TOO_LARGE, callNeeds);
      value = step.value();
      RefusedCommand.of(command, step.reply()).ifPresent(refused::add);
      replies.add(counted(step.reply()));
    }
    return new Run(
        value, new Task.Result(replies, callNeeds, List.copyOf(refused)), workBytes, replyBytes);
  }

  private static Run failed(Optional<Draft> before, Reply error, Set<Permission> callNeeds) {
    var refused = List.of(new RefusedCommand(Reason.LIMIT, "exec"));
    return new Run(
        before, new Task.Result(List.of(counted(error)), callNeeds, refused), SHARED_WORK_BYTES, 0);
  }

  private static Reply counted(Reply reply) {
    return reply instanceof Reply.Failure it ? new Reply.Failure(it.text()) : reply;
  }

  /** The bytes of the change. */
  public Blob encoded() {
    return Blob.wrap(
        ByteWriter.bytesOf(out ->
            out.writeByte(FORMAT)
                .writeBlob(key)
                .writeVarLong(lifetime.seconds())
                .writeVarLong(maxValueBytes)
                .writeList(tasks, task -> task.writeTo(out))));
  }

  static Batch decode(Blob bytes) {
    ByteReader in = ByteReader.of(bytes.bytes());
    int format = in.readByte();
    if (format != FORMAT) throw new MalformedBytesException("unknown format of commands " + format);
    Batch batch =
        new Batch(
            in.readBlob(),
            new Lifetime(in.readVarLong()),
            in.readVarInt(),
            in.readList(Task::readFrom));
    in.expectEnd();
    return batch;
  }
}
