package io.gramme.redis.change;

import com.google.common.base.Enums;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeKind;
import io.gramme.core.patch.ChangeTime;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.RefusedCommand;
import io.gramme.redis.resp.Reply;
import java.util.List;
import java.util.Optional;

/**
 * The kinds of change whose bytes are a {@link Batch}, and whose reply has those of its tasks.
 *
 * @param hasRefusals whether the reply names the refused commands
 */
public record RedisKind(String name, boolean hasRefusals) implements ChangeKind {

  /** The kind that this version sends. */
  public static final RedisKind OURS = new RedisKind("sorted_sets", true);

  /** Version 0.6.0 sends the second kind while it does not know the features of a member. */
  public static final List<ChangeKind> ALL = List.of(OURS, new RedisKind("redis", false));

  /** A node sends one batch of a key at a time. */
  @Override
  public boolean isBlocking() {
    return true;
  }

  @Override
  public Result apply(Blob bytes, Optional<Value> value, ChangeTime time) {
    Batch.Applied applied = Batch.decode(bytes).applyTo(value, time);
    byte[] results =
        ByteWriter.bytesOf(out -> out.writeList(applied.results(), each -> write(each, out)));
    return new Result(applied.value(), Blob.wrap(results));
  }

  /**
   * The {@linkplain Batch.Applied#results results} in the reply of a change of the kind {@link
   * #OURS}.
   */
  public static List<Task.Result> results(Blob bytes) {
    return ByteReader.of(bytes.bytes())
        .readList(in ->
            new Task.Result(
                in.readList(RedisKind::read), Task.permissionsIn(in.readByte()), readRefused(in)));
  }

  private static List<RefusedCommand> readRefused(ByteReader in) {

    return in.readList(it ->
        new RefusedCommand(
            Enums.getIfPresent(Reason.class, it.readText()).or(Reason.COMMAND), it.readText()));
  }

  private void write(Task.Result result, ByteWriter out) {
    writeAll(result.replies(), out);
    out.writeByte(Task.bitsOf(result.callNeeds()));
    if (hasRefusals)
      out.writeList(result.refused(), it -> out.writeText(it.reason().name()).writeText(it.name()));
  }

  private static void writeAll(List<Reply> replies, ByteWriter out) {
    out.writeList(replies, each -> write(each, out));
  }

  /** Each reply begins with its type in RESP3, if it has its own. */
  private static void write(Reply reply, ByteWriter out) {
    switch (reply) {
      case Reply.Status it -> out.writeByte('+').writeText(it.text());
      case Reply.Failure it -> out.writeByte('-').writeText(it.text());
      case Reply.Int it -> out.writeByte(':').writeVarLong(it.value());
      case Reply.Bulk it -> out.writeByte('$').writeBlob(it.bytes());
      case Reply.Verbatim it -> out.writeByte('=').writeBlob(it.bytes());
      case Reply.Array it -> writeAll(it.elements(), out.writeByte('*'));
      case Reply.Pairs it -> writeAll(it.elements(), out.writeByte('%'));
      case Reply.Members it -> writeAll(it.elements(), out.writeByte('~'));
      case Reply.Real it -> out.writeByte(',').writeBlob(it.bytes());
      case Reply.Scored it -> writeAll(it.elements(), out.writeByte('z'));
      case Reply.Nil _ -> out.writeByte('_');
    }
  }

  private static Reply read(ByteReader in) {
    int type = in.readByte();
    return switch (type) {
      case '+' -> new Reply.Status(in.readText());
      case '-' -> new Reply.Failure(in.readText());
      case ':' -> new Reply.Int(in.readVarLong());
      case '$' -> new Reply.Bulk(in.readBlob());
      case '=' -> new Reply.Verbatim(in.readBlob());
      case '*' -> new Reply.Array(in.readList(RedisKind::read));
      case '%' -> new Reply.Pairs(in.readList(RedisKind::read));
      case '~' -> new Reply.Members(in.readList(RedisKind::read));
      case ',' -> new Reply.Real(in.readBlob());
      case 'z' -> new Reply.Scored(in.readList(RedisKind::read));
      case '_' -> Reply.Nil.NIL;
      default -> throw new MalformedBytesException("unknown type of reply " + type);
    };
  }
}
