package io.gramme.replica.hints;

import static io.gramme.platform.wire.Format.format;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.BinarySerializer;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.RefSerializer;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.hints.HintProtocol.CountHints;
import io.gramme.replica.hints.HintProtocol.GetHints;
import io.gramme.replica.hints.HintProtocol.HintsCounted;
import io.gramme.replica.hints.HintProtocol.RangeRepaired;
import io.gramme.replica.hints.HintProtocol.RepairRange;
import io.gramme.replica.hints.HintProtocol.StoreHint;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;

/** The binary formats of {@link HintProtocol}. */
public final class HintSerializer extends BinarySerializer {

  private static final int IDENTIFIER = 730_003;

  /** Called by Pekko. */
  public HintSerializer(ExtendedActorSystem system) {
    super(IDENTIFIER, formats(new RefSerializer(system)));
  }

  private static List<Format<String, ? extends WireMessage>> formats(RefSerializer refs) {
    return List.of(
        storeHint(refs),
        getHints(refs),
        countHints(refs),
        format(
            "n",
            HintsCounted.class,
            (it, out) -> out.writeLong(it.request()).writeNode(it.from()).writeVarLong(it.count()),
            in -> new HintsCounted(in.readLong(), in.readNode(), in.readVarLong())),
        format(
            "r",
            RepairRange.class,
            (it, out) -> refs.write(it.replyTo(), out.writeVarLong(it.partition())),
            in -> new RepairRange(in.readVarInt(), refs.read(in))),
        format(
            "d",
            RangeRepaired.class,
            (it, out) -> out.writeNode(it.from()).writeVarLong(it.partition()),
            in -> new RangeRepaired(in.readNode(), in.readVarInt())));
  }

  /** The stamp is an optional last field. */
  private static Format<String, CountHints> countHints(RefSerializer refs) {
    return format(
        "c",
        CountHints.class,
        (it, out) -> {
          out.writeLong(it.request()).writeVarLong(it.partition()).writeLong(it.deadlineMillis());
          refs.write(it.replyTo(), out);
          if (it.participantsStamp() != 0) out.writeLong(it.participantsStamp());
        },
        in -> {
          long request = in.readLong();
          int partition = in.readVarInt();
          long deadline = in.readLong();
          ActorRef<HintsCounted> replyTo = refs.read(in);
          long stamp = in.isAtEnd() ? 0 : in.readLong();
          return new CountHints(request, partition, stamp, deadline, replyTo);
        });
  }

  /** The stamp is an optional last field here too. */
  private static Format<String, StoreHint> storeHint(RefSerializer refs) {
    return format(
        "k",
        StoreHint.class,
        (it, out) -> {
          out.writeLong(it.request()).writeNode(it.target()).writeVarLong(it.partition());
          out.writeKey(it.key());
          it.policy().writeTo(out);
          out.writeEnum(it.durability()).writeLong(it.deadlineMillis());
          refs.write(it.replyTo(), out);
          it.siblings().writeTo(out);
          if (it.stamp() != VnodeProtocol.UNFENCED) out.writeLong(it.stamp());
        },
        in -> {
          long request = in.readLong();
          NodeId target = in.readNode();
          int partition = in.readVarInt();
          Key key = in.readKey();
          ReplicationPolicy policy = ReplicationPolicy.readFrom(in);
          Durability durability = in.readEnum(Durability.values());
          long deadline = in.readLong();
          ActorRef<Reply> replyTo = refs.read(in);
          Siblings siblings = Siblings.readFrom(in);
          long stamp = in.isAtEnd() ? VnodeProtocol.UNFENCED : in.readLong();
          return new StoreHint(
              request,
              target,
              partition,
              stamp,
              key,
              siblings,
              policy,
              durability,
              deadline,
              replyTo);
        });
  }

  /** The size limit is an optional last field. */
  private static Format<String, GetHints> getHints(RefSerializer refs) {
    return format(
        "l",
        GetHints.class,
        (it, out) -> {
          out.writeLong(it.request()).writeVarLong(it.partition()).writeKey(it.key());
          out.writeLong(it.deadlineMillis());
          refs.write(it.replyTo(), out);
          if (it.bytesLimit() != Long.MAX_VALUE) out.writeVarLong(it.bytesLimit());
        },
        in -> {
          long request = in.readLong();
          int partition = in.readVarInt();
          Key key = in.readKey();
          long deadline = in.readLong();
          ActorRef<Reply> replyTo = refs.read(in);
          long bytesLimit = in.isAtEnd() ? Long.MAX_VALUE : in.readVarLong();
          return new GetHints(request, partition, key, bytesLimit, deadline, replyTo);
        });
  }
}
