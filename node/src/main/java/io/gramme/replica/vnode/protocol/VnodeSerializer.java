package io.gramme.replica.vnode.protocol;

import static io.gramme.platform.wire.Format.format;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.platform.wire.BinarySerializer;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.FormatTable;
import io.gramme.platform.wire.RefSerializer;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.BatchProtocol.CommandBatch;
import io.gramme.replica.vnode.protocol.BatchProtocol.ReplyBatch;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;

/** The binary formats of {@link VnodeProtocol}: commands, responses, batches and bundles. */
public final class VnodeSerializer extends BinarySerializer {

  private static final int IDENTIFIER = 730_001;

  /** Called by Pekko. */
  public VnodeSerializer(ExtendedActorSystem system) {
    super(IDENTIFIER, formats(system));
  }

  private static List<Format<String, ? extends WireMessage>> formats(ExtendedActorSystem system) {
    CommandFormats commands = new CommandFormats(new RefSerializer(system));
    List<Format<String, ? extends WireMessage>> all = new ArrayList<>();
    all.addAll(commands.ofKeys());
    all.addAll(commands.ofPartitions());
    all.addAll(ReplyFormats.ofKeys());
    all.addAll(ReplyFormats.ofPartitions());
    all.add(commands.search());
    all.add(ReplyFormats.termsFound());
    all.add(ReplyFormats.termsOfNode());
    all.add(ReplyFormats.limitExceeded());
    all.addAll(batches(commands));
    return all;
  }

  private static List<Format<String, ? extends WireMessage>> batches(CommandFormats formats) {
    var commands = new FormatTable<>("batched message", formats.ofKeys());
    List<Format<String, ? extends WireMessage>> batched = new ArrayList<>(ReplyFormats.ofKeys());
    batched.add(ReplyFormats.termsFound());
    batched.add(ReplyFormats.termsOfNode());
    batched.add(ReplyFormats.limitExceeded());
    var replies = new FormatTable<>("batched message", batched);
    return List.of(
        format(
            "Q",
            CommandBatch.class,
            (it, out) ->
                out.writeList(it.commands(), each -> writeOne((WireMessage) each, commands, out)),
            in -> new CommandBatch(in.readList(each -> (Command) readOne(commands, each)))),
        format(
            "q",
            ReplyBatch.class,
            (it, out) -> out.writeList(it.replies(), each -> writeOne(each, replies, out)),
            in -> new ReplyBatch(in.readList(each -> (Reply) readOne(replies, each)))),
        format(
            "Y",
            Bundle.class,
            (it, out) ->
                out.writeList(it.commands(), each -> writeOne((WireMessage) each, commands, out)),
            in -> new Bundle(in.readList(each -> (Command) readOne(commands, each)))),
        format(
            "y",
            BundleAnswered.class,
            (it, out) ->
                out.writeLong(it.request())
                    .writeNode(it.from())
                    .writeList(it.replies(), each -> writeOne(each, replies, out)),
            in ->
                new BundleAnswered(
                    in.readLong(),
                    in.readNode(),
                    in.readList(each -> (Reply) readOne(replies, each)))));
  }

  /** Each message of a batch has a length, because some end with an optional field. */
  private static void writeOne(
      WireMessage message, FormatTable<String, WireMessage> formats, ByteWriter out) {
    out.writeText(formats.tagOf(message)).writeSection(() -> formats.write(message, out));
  }

  private static WireMessage readOne(FormatTable<String, WireMessage> formats, ByteReader in) {
    return formats.read(in.readText(), in.readSection());
  }
}
