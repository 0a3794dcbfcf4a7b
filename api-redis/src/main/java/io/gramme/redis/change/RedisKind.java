package io.gramme.redis.change;

import com.google.common.base.Enums;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Feature;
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
 * {@link Feature#REDIS} is that of a ring with version 0.4.0, whose replies have no refusals.
 */
public record RedisKind(Feature feature) implements ChangeKind {
  public static final List<ChangeKind> ALL =
      List.of(new RedisKind(Feature.REDIS), new RedisKind(Feature.SORTED_SETS));

  /** A node sends one batch of a key at a time. */
  @Override
  public boolean isBlocking() {
    return true;
  }

  @Override
  public Result apply(Blob bytes, Optional<Value> value, ChangeTime time) {
    Batch.Applied applied = Batch.decode(feature, bytes).applyTo(value, time);
    byte[] results =
        ByteWriter.bytesOf(out -> out.writeList(applied.results(), each -> write(each, out)));
    return new Result(applied.value(), Blob.wrap(results));
  }

  /** The {@linkplain Batch.Applied#results results} in the reply of a change. */
  public List<Task.Result> results(Blob bytes) {
    return ByteReader.of(bytes.bytes())
        .readList(
            in ->
                new Task.Result(
                    in.readList(RedisKind::read),
                    Task.permissionsIn(in.readByte()),
                    readRefused(in)));
  }

  private List<RefusedCommand> readRefused(ByteReader in) {
    if (feature == Feature.REDIS) return List.of();
    return in.readList(
        it ->
            new RefusedCommand(
                Enums.getIfPresent(Reason.class, it.readText()).or(Reason.COMMAND), it.readText()));
  }

  private void write(Task.Result result, ByteWriter out) {
    writeAll(result.replies(), out);
    out.writeByte(Task.bitsOf(result.callNeeds()));
    if (feature != Feature.REDIS)
      out.writeList(result.refused(), it -> out.writeText(it.reason().name()).writeText(it.name()));
  }

  private static void writeAll(List<Reply> replies, ByteWriter out) {
    out.writeList(replies, each -> write(each, out));
  }

  /** Each reply begins with its type in RESP3, if it has its own. */
  private static void write(Reply reply, ByteWriter out) {
    if (reply instanceof Reply.Status it) out.writeByte('+').writeText(it.text());
    else if (reply instanceof Reply.Failure it) out.writeByte('-').writeText(it.text());
    else if (reply instanceof Reply.Int it) out.writeByte(':').writeVarLong(it.value());
    else if (reply instanceof Reply.Bulk it) out.writeByte('$').writeBlob(it.bytes());
    else if (reply instanceof Reply.Verbatim it) out.writeByte('=').writeBlob(it.bytes());
    else if (reply instanceof Reply.Array it) writeAll(it.elements(), out.writeByte('*'));
    else if (reply instanceof Reply.Pairs it) writeAll(it.elements(), out.writeByte('%'));
    else if (reply instanceof Reply.Members it) writeAll(it.elements(), out.writeByte('~'));
    else if (reply instanceof Reply.Real it) out.writeByte(',').writeBlob(it.bytes());
    else if (reply instanceof Reply.Scored it) writeAll(it.elements(), out.writeByte('z'));
    else out.writeByte('_');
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
