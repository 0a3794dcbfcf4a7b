package io.gramme.redis.change;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Feature;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeKind;
import io.gramme.core.patch.ChangeTime;
import io.gramme.redis.resp.Reply;
import java.util.List;
import java.util.Optional;

/** The kind of change whose bytes are a {@link Batch}, and whose reply has those of its tasks. */
public record RedisKind() implements ChangeKind {

  @Override
  public Feature feature() {
    return Feature.REDIS;
  }

  @Override
  public Result apply(Blob bytes, Optional<Value> value, ChangeTime time) {
    Batch.Applied applied = Batch.decode(bytes).applyTo(value, time);
    byte[] results =
        ByteWriter.bytesOf(out -> out.writeList(applied.results(), each -> write(each, out)));
    return new Result(applied.value(), Blob.wrap(results));
  }

  /** The {@linkplain Batch.Applied#results results} in the reply of a change. */
  public static List<Task.Result> results(Blob bytes) {
    return ByteReader.of(bytes.bytes())
        .readList(
            in -> new Task.Result(in.readList(RedisKind::read), Task.permissionsIn(in.readByte())));
  }

  private static void write(Task.Result result, ByteWriter out) {
    writeAll(result.replies(), out);
    out.writeByte(Task.bitsOf(result.callNeeds()));
  }

  private static void writeAll(List<Reply> replies, ByteWriter out) {
    out.writeList(replies, each -> write(each, out));
  }

  /** Each reply begins with its type in RESP3. */
  private static void write(Reply reply, ByteWriter out) {
    if (reply instanceof Reply.Status it) out.writeByte('+').writeText(it.text());
    else if (reply instanceof Reply.Failure it) out.writeByte('-').writeText(it.text());
    else if (reply instanceof Reply.Int it) out.writeByte(':').writeVarLong(it.value());
    else if (reply instanceof Reply.Bulk it) out.writeByte('$').writeBlob(it.bytes());
    else if (reply instanceof Reply.Verbatim it) out.writeByte('=').writeBlob(it.bytes());
    else if (reply instanceof Reply.Array it) writeAll(it.elements(), out.writeByte('*'));
    else if (reply instanceof Reply.Pairs it) writeAll(it.elements(), out.writeByte('%'));
    else if (reply instanceof Reply.Members it) writeAll(it.elements(), out.writeByte('~'));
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
      case '_' -> Reply.Nil.NIL;
      default -> throw new MalformedBytesException("unknown type of reply " + type);
    };
  }
}
