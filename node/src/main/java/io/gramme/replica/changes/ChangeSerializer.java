package io.gramme.replica.changes;

import static io.gramme.platform.wire.Format.format;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.platform.wire.BinarySerializer;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.RefSerializer;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.changes.ChangeProtocol.ChangesRefused;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.ChangeProtocol.Reason;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;

/** The binary formats of {@link ChangeProtocol}. */
public final class ChangeSerializer extends BinarySerializer {

  private static final int IDENTIFIER = 730_005;

  /** Called by Pekko. */
  public ChangeSerializer(ExtendedActorSystem system) {
    super(IDENTIFIER, formats(new RefSerializer(system)));
  }

  private static List<Format<String, ? extends WireMessage>> formats(RefSerializer refs) {
    return List.of(
        format(
            "r",
            ReadChanges.class,
            (it, out) -> {
              out.writeLong(it.request());
              out.writeText(it.bucket().type()).writeBlob(it.bucket().name()).writeLong(it.id());
              writePosition(it.after(), out).writeVarLong(it.max()).writeLong(it.deadlineMillis());
              refs.write(it.replyTo(), out);
            },
            in ->
                new ReadChanges(
                    in.readLong(),
                    new Bucket(in.readText(), in.readBlob()),
                    in.readLong(),
                    readPosition(in),
                    in.readVarInt(),
                    in.readLong(),
                    refs.read(in))),
        format(
            "p",
            ChangesRead.class,
            (it, out) -> {
              out.writeLong(it.request()).writeNode(it.from()).writeVarLong(it.replicas());
              writePage(it.page(), out);
            },
            in -> new ChangesRead(in.readLong(), in.readNode(), in.readVarInt(), readPage(in))),
        format(
            "x",
            ChangesRefused.class,
            (it, out) -> out.writeLong(it.request()).writeNode(it.from()).writeEnum(it.why()),
            in -> new ChangesRefused(in.readLong(), in.readNode(), in.readEnum(Reason.values()))));
  }

  private static void writePage(LogPage page, ByteWriter out) {
    writePosition(page.trimmed(), out.writeLong(page.id()).writeBoolean(page.isContinued()));
    out.writeList(
        page.entries(),
        it -> writePosition(it.position(), out).writeLong(it.millis()).writeBlob(it.key()));
    writePosition(page.end(), out).writeBoolean(page.isCut()).writeBoolean(page.isRefilling());
  }

  private static LogPage readPage(ByteReader in) {
    return new LogPage(
        in.readLong(),
        in.readBoolean(),
        readPosition(in),
        in.readList(it -> new LogPage.Entry(readPosition(it), it.readLong(), it.readBlob())),
        readPosition(in),
        in.readBoolean(),
        in.readBoolean());
  }

  private static ByteWriter writePosition(LogPosition position, ByteWriter out) {
    return out.writeInt(position.start()).writeLong(position.counter());
  }

  private static LogPosition readPosition(ByteReader in) {
    return new LogPosition(in.readInt(), in.readLong());
  }
}
