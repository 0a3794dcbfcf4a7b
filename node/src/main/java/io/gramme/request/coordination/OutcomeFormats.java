package io.gramme.request.coordination;

import static io.gramme.platform.wire.Format.format;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.quorum.Requirement;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.FormatTable;
import io.gramme.request.coordination.Refusal.ConditionFailed;
import io.gramme.request.coordination.Refusal.ContextOutdated;
import io.gramme.request.coordination.Refusal.DiskError;
import io.gramme.request.coordination.Refusal.FailedOnDisk;
import io.gramme.request.coordination.Refusal.NoMajority;
import io.gramme.request.coordination.Refusal.NotReady;
import io.gramme.request.coordination.Refusal.ObjectTooLarge;
import io.gramme.request.coordination.Refusal.OutcomeUnknown;
import io.gramme.request.coordination.Refusal.Overloaded;
import io.gramme.request.coordination.Refusal.QuorumExceedsReplicas;
import io.gramme.request.coordination.Refusal.RingChanged;
import io.gramme.request.coordination.Refusal.StateTooLarge;
import io.gramme.request.coordination.Refusal.TimedOut;
import io.gramme.request.coordination.Refusal.TooManySiblings;
import io.gramme.request.coordination.Refusal.Unsatisfied;
import io.gramme.request.coordination.Refusal.WrongDataType;
import io.gramme.request.coordination.Refusal.WrongTime;
import io.gramme.request.coordination.WriteOutcome.NothingToDelete;
import io.gramme.request.coordination.WriteOutcome.Refused;
import io.gramme.request.coordination.WriteOutcome.Written;
import java.util.List;
import java.util.Optional;

/** The bytes of a {@link WriteOutcome} and of its {@link Refusal}: a number, then the fields. */
public final class OutcomeFormats {

  private static final FormatTable<Integer, WriteOutcome> OUTCOMES =
      new FormatTable<>("write outcome", outcomes());
  private static final FormatTable<Integer, Refusal> REFUSALS =
      new FormatTable<>("refusal", refusals());

  private OutcomeFormats() {}

  public static void write(WriteOutcome outcome, ByteWriter out) {
    OUTCOMES.write(outcome, out.writeByte(OUTCOMES.tagOf(outcome)));
  }

  public static WriteOutcome read(ByteReader in) {
    return OUTCOMES.read(in.readByte(), in);
  }

  private static List<Format<Integer, ? extends WriteOutcome>> outcomes() {
    return List.of(
        format(
            0,
            Written.class,
            (it, out) -> {
              it.siblings().writeTo(out);
              out.writeText(it.context().fastest());
              it.context().seen().writeTo(out);
              it.raiseTo().ifPresent(time -> out.writeLong(time.packed()));
            },
            in -> {
              Siblings siblings = Siblings.readFrom(in);
              String fastest = in.readText();
              var context = new Context(VersionVector.readFrom(in), fastest);
              return in.isAtEnd()
                  ? new Written(siblings, context)
                  : new Written(siblings, context, Optional.of(new HybridTime(in.readLong())));
            }),
        format(
            1,
            Refused.class,
            (it, out) -> writeRefusal(it.why(), out),
            in -> new Refused(readRefusal(in))),
        format(2, NothingToDelete.class, (it, out) -> {}, in -> new NothingToDelete()));
  }

  /** A disk error travels as an overload, as version 0.6.0 sends it. */
  public static void writeRefusal(Refusal refusal, ByteWriter out) {
    Refusal sent = refusal instanceof DiskError it ? new Overloaded(it.kind().wireText()) : refusal;
    REFUSALS.write(sent, out.writeByte(REFUSALS.tagOf(sent)));
  }

  public static Refusal readRefusal(ByteReader in) {
    Refusal sent = REFUSALS.read(in.readByte(), in);
    for (DiskError.Kind kind : DiskError.Kind.values()) {
      if (sent.equals(new Overloaded(kind.wireText()))) return new DiskError(kind);
    }
    return sent;
  }

  private static List<Format<Integer, ? extends Refusal>> refusals() {
    return List.of(
        format(
            0,
            Unsatisfied.class,
            (it, out) -> {
              out.writeEnum(it.requirement()).writeVarLong(it.got()).writeVarLong(it.required());
              out.writeList(it.unverified(), out::writeNode);
            },
            in ->
                new Unsatisfied(
                    in.readEnum(Requirement.values()),
                    in.readVarInt(),
                    in.readVarInt(),
                    in.readList(ByteReader::readNode))),
        format(1, TimedOut.class, (it, out) -> {}, in -> new TimedOut()),
        format(
            2,
            Overloaded.class,
            (it, out) -> out.writeText(it.what()),
            in -> new Overloaded(in.readText())),
        format(
            3,
            QuorumExceedsReplicas.class,
            (it, out) -> out.writeVarLong(it.replicas()),
            in -> new QuorumExceedsReplicas(in.readVarInt())),
        format(
            4,
            TooManySiblings.class,
            (it, out) -> out.writeVarLong(it.limit()),
            in -> new TooManySiblings(in.readVarInt())),
        format(
            5,
            ObjectTooLarge.class,
            (it, out) -> out.writeVarLong(it.limitBytes()),
            in -> new ObjectTooLarge(in.readVarLong())),
        format(
            6,
            NotReady.class,
            (it, out) -> out.writeText(it.why()),
            in -> new NotReady(in.readText())),
        format(7, RingChanged.class, (it, out) -> {}, in -> new RingChanged()),
        format(8, WrongDataType.class, (it, out) -> {}, in -> new WrongDataType()),
        format(
            9,
            StateTooLarge.class,
            (it, out) -> out.writeVarLong(it.limitBytes()),
            in -> new StateTooLarge(in.readVarLong())),
        format(10, OutcomeUnknown.class, (it, out) -> {}, in -> new OutcomeUnknown()),
        format(
            11,
            WrongTime.class,
            (it, out) -> out.writeLong(it.required().packed()),
            in -> new WrongTime(new HybridTime(in.readLong()))),
        format(12, ContextOutdated.class, (it, out) -> {}, in -> new ContextOutdated()),
        format(13, FailedOnDisk.class, (it, out) -> {}, in -> new FailedOnDisk()),
        format(
            14,
            ConditionFailed.class,
            (it, out) -> out.writeVarLong(it.revision()).writeVarLong(it.modifiedMillis()),
            in -> new ConditionFailed(in.readVarLong(), in.readVarLong())),
        format(
            15,
            NoMajority.class,
            (it, out) -> out.writeText(it.why()),
            in -> new NoMajority(in.readText())),
        format(
            16,
            Refusal.CheckFailed.class,
            (it, out) -> out.writeVarLong(it.index()),
            in -> new Refusal.CheckFailed(in.readVarInt())),
        format(
            17,
            Refusal.ExceedsIndex.class,
            (it, out) -> out.writeText(it.sentence()),
            in -> new Refusal.ExceedsIndex(in.readText())));
  }
}
