package io.gramme.request.coordination.running;

import static io.gramme.platform.wire.Format.format;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Durability;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.platform.wire.BinarySerializer;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.RefSerializer;
import io.gramme.platform.wire.WireMessage;
import io.gramme.request.coordination.OutcomeFormats;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.running.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.running.CoordinationProtocol.WriteAnswered;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The binary formats of {@link CoordinationProtocol}. A message that gains a field gets a new
 * letter. {@code w} and {@code W} are taken: version 0.6.0 still reads them.
 */
public final class CoordinationSerializer extends BinarySerializer {

  private static final int IDENTIFIER = 730_002;

  /** Called by Pekko. */
  public CoordinationSerializer(ExtendedActorSystem system) {
    super(IDENTIFIER, formats(new RefSerializer(system)));
  }

  private static List<Format<String, ? extends WireMessage>> formats(RefSerializer refs) {
    return List.of(
        format(
            "I",
            ForwardedWrite.class,
            (it, out) -> writeWrite(it, refs, out),
            in -> readWrite(refs, in)),
        format(
            "s",
            CoordinationProtocol.Stopping.class,
            (it, out) -> out.writeNode(it.node()),
            in -> new CoordinationProtocol.Stopping(in.readNode())),
        format(
            "a",
            WriteAnswered.class,
            (it, out) -> {
              out.writeLong(it.request()).writeNode(it.from());
              OutcomeFormats.write(it.outcome(), out);
            },
            in -> new WriteAnswered(in.readLong(), in.readNode(), OutcomeFormats.read(in))));
  }

  private static void writeWrite(ForwardedWrite write, RefSerializer refs, ByteWriter out) {
    out.writeLong(write.request()).writeLong(write.deadlineMillis());
    refs.write(write.replyTo(), out);
    writePlan(write.plan(), out);
  }

  private static ForwardedWrite readWrite(RefSerializer refs, ByteReader in) {
    long request = in.readLong();
    long deadline = in.readLong();
    ActorRef<WriteAnswered> replyTo = refs.read(in);
    return new ForwardedWrite(request, readPlan(in), deadline, replyTo);
  }

  private static void writePlan(WritePlan plan, ByteWriter out) {
    out.writeKey(plan.key()).writeVarLong(plan.partition());
    writeReplicaSet(plan.replicas(), out);
    out.writeList(plan.fallbacks(), out::writeNode);
    plan.seen().writeTo(out);
    Version.writePayload(plan.payload(), out);
    out.writeList(plan.needs(), it -> out.writeEnum(it.requirement()).writeVarLong(it.required()));
    plan.policy().writeTo(out);
    out.writeEnum(plan.durability()).writeVarLong(plan.syncedReplicas());
    plan.identity().writeTo(out);
  }

  private static WritePlan readPlan(ByteReader in) {
    return new WritePlan(
            in.readKey(),
            in.readVarInt(),
            readReplicaSet(in),
            in.readList(ByteReader::readNode),
            VersionVector.readFrom(in),
            Version.readPayload(in),
            WriteIdentity.NONE,
            in.readList(need -> new Need(need.readEnum(Requirement.values()), need.readVarInt())),
            ReplicationPolicy.readFrom(in),
            in.readEnum(Durability.values()),
            in.readVarInt())
        .with(WriteIdentity.readFrom(in));
  }

  private static void writeReplicaSet(ReplicaSet replicas, ByteWriter out) {
    out.writeList(replicas.primaries(), out::writeNode);
    out.writeList(
        replicas.groups(), group -> out.writeList(group.slots(), slot -> out.writeVarLong(slot)));
    out.writeList(replicas.learners(), out::writeNode);
    out.writeLong(replicas.stamp());
  }

  private static ReplicaSet readReplicaSet(ByteReader in) {
    return new ReplicaSet(
        in.readList(ByteReader::readNode),
        in.readList(group -> new Group(group.readList(ByteReader::readVarInt))),
        in.readList(ByteReader::readNode),
        in.readLong());
  }
}
