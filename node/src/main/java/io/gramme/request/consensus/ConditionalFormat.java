package io.gramme.request.consensus;

import static io.gramme.platform.wire.Format.format;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.FormatTable;
import java.util.List;

/** The bytes of a forwarded conditional write. */
final class ConditionalFormat {

  private static final FormatTable<Integer, Check> CHECKS = new FormatTable<>("check", checks());

  private ConditionalFormat() {}

  static void write(KeyOperation.Conditional operation, ByteWriter out) {
    ConditionalWrite write = operation.write();
    out.writeList(write.checks(), it -> CHECKS.write(it, out.writeByte(CHECKS.tagOf(it))));
    Version.writePayload(write.payload(), out);
    operation.identity().writeTo(out.writeBoolean(write.isRenewal()));
    Majorities majorities = operation.majorities();
    out.writeEnum(operation.reconciliation()).writeVarLong(majorities.ofBucket());
    out.writeVarLong(majorities.filled()).writeVarLong(majorities.required());
  }

  static KeyOperation.Conditional read(ByteReader in) {
    return new KeyOperation.Conditional(
        new ConditionalWrite(
            in.readList(it -> CHECKS.read(it.readByte(), it)),
            Version.readPayload(in),
            in.readBoolean()),
        WriteIdentity.readFrom(in),
        in.readEnum(Reconciliation.values()),
        new Majorities(in.readVarInt(), in.readVarInt(), in.readVarInt()));
  }

  private static List<Format<Integer, ? extends Check>> checks() {
    return List.of(
        format(0, Check.HasValue.class, (it, out) -> {}, in -> new Check.HasValue()),
        format(1, Check.HasNoValue.class, (it, out) -> {}, in -> new Check.HasNoValue()),
        format(
            2,
            Check.TagIn.class,
            (it, out) -> writeTags(it.tags(), out),
            in -> new Check.TagIn(readTags(in))),
        format(
            3,
            Check.TagNotIn.class,
            (it, out) -> writeTags(it.tags(), out),
            in -> new Check.TagNotIn(readTags(in))),
        format(
            4,
            Check.UnmodifiedSince.class,
            (it, out) -> out.writeLong(it.millis()),
            in -> new Check.UnmodifiedSince(in.readLong())),
        format(
            5,
            Check.Unchanged.class,
            (it, out) -> it.seen().writeTo(out),
            in -> new Check.Unchanged(VersionVector.readFrom(in))),
        format(
            6,
            Check.Covered.class,
            (it, out) -> it.seen().writeTo(out),
            in -> new Check.Covered(VersionVector.readFrom(in))));
  }

  private static void writeTags(List<Tag> tags, ByteWriter out) {
    out.writeList(tags, it -> out.writeText(it.text()));
  }

  private static List<Tag> readTags(ByteReader in) {
    return in.readList(it -> new Tag(it.readText()));
  }
}
