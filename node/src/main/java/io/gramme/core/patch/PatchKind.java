package io.gramme.core.patch;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import java.util.Optional;

/** The kind of change whose bytes are a {@link Patch}, and whose reply is a {@link PatchResult}. */
public record PatchKind() implements ChangeKind {

  public static final String NAME = "patch";

  private static final int RENEWAL = 0;
  private static final int MERGE = 1;
  private static final int INCREMENT = 2;

  /**
   * The bytes of a change.
   *
   * @param patch without {@link Lifetime#DEFAULT}
   * @param returnsContent whether the reply has the data and the attributes of the value
   */
  public static Blob encode(Patch patch, boolean returnsContent) {
    return Blob.wrap(ByteWriter.bytesOf(out -> write(patch, out.writeBoolean(returnsContent))));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Result apply(Blob bytes, Optional<Value> value, ChangeTime time) {
    ByteReader in = ByteReader.of(bytes.bytes());
    boolean returnsContent = in.readBoolean();
    PatchResult result = read(in).applyTo(value, time);
    return new Result(
        result.value().or(() -> value),
        (returnsContent ? result : result.withoutContent()).encoded());
  }

  private static void write(Patch patch, ByteWriter out) {
    if (patch instanceof Patch.Renewal it) {
      out.writeByte(RENEWAL).writeVarLong(it.lifetime().seconds());
    } else if (patch instanceof Patch.Merge it) {
      out.writeByte(MERGE).writeVarLong(it.renewal().lifetime().seconds());
      out.writeBlob(it.document()).writeVarLong(it.maxBytes());
    } else if (patch instanceof Patch.Increment it) {
      out.writeByte(INCREMENT).writeVarLong(it.lifetime().seconds()).writeLong(it.amount());
    }
  }

  private static Patch read(ByteReader in) {
    int form = in.readByte();
    Lifetime lifetime = new Lifetime(in.readVarLong());
    return switch (form) {
      case RENEWAL -> new Patch.Renewal(lifetime);
      case MERGE -> new Patch.Merge(in.readBlob(), new Patch.Renewal(lifetime), in.readVarInt());
      case INCREMENT -> new Patch.Increment(in.readLong(), lifetime);
      default -> throw new MalformedBytesException("unknown form of patch " + form);
    };
  }
}
