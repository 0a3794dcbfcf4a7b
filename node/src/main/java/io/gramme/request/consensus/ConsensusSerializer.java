package io.gramme.request.consensus;

import static io.gramme.platform.wire.Format.format;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.platform.wire.BinarySerializer;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.FormatTable;
import io.gramme.platform.wire.WireMessage;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.consensus.ConsensusProtocol.Addressed;
import io.gramme.request.consensus.ConsensusProtocol.Confirm;
import io.gramme.request.consensus.ConsensusProtocol.Confirmed;
import io.gramme.request.consensus.ConsensusProtocol.Decided;
import io.gramme.request.consensus.ConsensusProtocol.Forward;
import io.gramme.request.consensus.ConsensusProtocol.Withdrawn;
import io.gramme.request.coordination.OutcomeFormats;
import java.util.List;

/** The binary formats of {@link ConsensusProtocol}. */
public final class ConsensusSerializer extends BinarySerializer {

  private static final int IDENTIFIER = 730_004;

  private static final FormatTable<Integer, KeyOperation> OPERATIONS =
      new FormatTable<>("operation", operations());
  private static final FormatTable<Integer, Decision> DECISIONS =
      new FormatTable<>("decision", decisions());

  /** Called by Pekko. */
  public ConsensusSerializer() {
    super(IDENTIFIER, formats());
  }

  private static List<Format<String, ? extends WireMessage>> formats() {
    return List.of(
        format(
            "f",
            Forward.class,
            (it, out) -> {
              writeAddress(it.from(), out);
              writePlan(it.plan(), out);
              out.writeVarLong(it.timeoutMillis());
            },
            in -> new Forward(readAddress(in), readPlan(in), in.readVarLong())),
        format(
            "g",
            ConsensusProtocol.GiveWay.class,
            (it, out) -> out.writeNode(it.node()).writeKey(it.key()),
            in -> new ConsensusProtocol.GiveWay(in.readNode(), in.readKey())),
        format(
            "q",
            Confirm.class,
            ConsensusSerializer::writeAddresses,
            in -> new Confirm(readAddress(in), in.readLong())),
        format(
            "c",
            Confirmed.class,
            ConsensusSerializer::writeAddresses,
            in -> new Confirmed(readAddress(in), in.readLong())),
        format(
            "w",
            Withdrawn.class,
            ConsensusSerializer::writeAddresses,
            in -> new Withdrawn(readAddress(in), in.readLong())),
        format(
            "d",
            Decided.class,
            (it, out) -> {
              writeAddresses(it, out);
              DECISIONS.write(it.decision(), out.writeByte(DECISIONS.tagOf(it.decision())));
              if (it.isContended()) out.writeBoolean(true);
            },
            in ->
                new Decided(
                    readAddress(in),
                    in.readLong(),
                    DECISIONS.read(in.readByte(), in),
                    !in.isAtEnd() && in.readBoolean())));
  }

  private static List<Format<Integer, ? extends KeyOperation>> operations() {
    return List.of(
        format(0, KeyOperation.Read.class, (it, out) -> {}, in -> new KeyOperation.Read()),
        format(
            1,
            KeyOperation.Write.class,
            (it, out) -> {
              writeCondition(it.condition(), out);
              Version.writePayload(it.payload(), out);
            },
            in -> new KeyOperation.Write(readCondition(in), Version.readPayload(in))),
        format(
            2,
            KeyOperation.Change.class,
            (it, out) -> {
              out.writeText(it.kind()).writeBlob(it.content());
              writeCondition(it.condition(), out);
              out.writeBoolean(it.isAlone());
            },
            in ->
                new KeyOperation.Change(
                    in.readText(), in.readBlob(), readCondition(in), in.readBoolean())),
        format(
            3, KeyOperation.Conditional.class, ConditionalFormat::write, ConditionalFormat::read));
  }

  private static void writeCondition(Condition condition, ByteWriter out) {
    out.writeList(condition.revisions(), out::writeVarLong);
    out.writeBoolean(condition.isExcluding()).writeLong(condition.latestMillis());
  }

  private static Condition readCondition(ByteReader in) {
    return new Condition(in.readList(ByteReader::readVarLong), in.readBoolean(), in.readLong());
  }

  private static List<Format<Integer, ? extends Decision>> decisions() {
    return List.of(
        format(
            0,
            Decision.Chosen.class,
            (it, out) -> it.siblings().writeTo(out),
            in -> new Decision.Chosen(Siblings.readFrom(in))),
        format(
            1,
            Decision.Refused.class,
            (it, out) -> OutcomeFormats.writeRefusal(it.why(), out),
            in -> new Decision.Refused(OutcomeFormats.readRefusal(in))),
        format(
            2,
            Decision.NothingToDelete.class,
            (it, out) -> {},
            in -> new Decision.NothingToDelete()),
        format(
            3,
            Decision.Changed.class,
            (it, out) ->
                out.writeBlob(it.reply()).writeVarLong(it.revision()).writeLong(it.time().packed()),
            in ->
                new Decision.Changed(
                    in.readBlob(), in.readVarLong(), new HybridTime(in.readLong()))));
  }

  private static void writePlan(ConsensusPlan plan, ByteWriter out) {
    out.writeKey(plan.key()).writeVarLong(plan.partition()).writeVarLong(plan.replicas());
    OPERATIONS.write(plan.operation(), out.writeByte(OPERATIONS.tagOf(plan.operation())));
  }

  private static ConsensusPlan readPlan(ByteReader in) {
    return new ConsensusPlan(
        in.readKey(), in.readVarInt(), in.readVarInt(), OPERATIONS.read(in.readByte(), in));
  }

  private static void writeAddresses(Addressed message, ByteWriter out) {
    writeAddress(message.from(), out);
    out.writeLong(message.to());
  }

  private static void writeAddress(Address address, ByteWriter out) {
    out.writeNode(address.node()).writeLong(address.id());
  }

  private static Address readAddress(ByteReader in) {
    return new Address(in.readNode(), in.readLong());
  }
}
