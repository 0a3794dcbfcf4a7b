package io.gramme.replica.vnode.protocol;

import com.google.common.collect.Iterables;
import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.index.IndexPage;
import io.gramme.core.index.TermEntry;
import io.gramme.core.merkle.Branch;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsFound;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsOfNode;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceEntry;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceRead;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fenced;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.protocol.TreeProtocol.Branches;
import io.gramme.replica.vnode.protocol.TreeProtocol.Leaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.NamesListed;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.HighestPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.Outbid;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The bytes of the responses of a vnode. Each begins with request and sender. */
final class ReplyFormats {

  /** Reads the fields that follow those of all responses. */
  private interface Reader<R> {
    R read(long request, NodeId from, ByteReader in);
  }

  private ReplyFormats() {}

  /** The responses to reads and writes. */
  static List<Format<String, ? extends WireMessage>> ofKeys() {
    return List.of(
        format(
            "f",
            KeyRead.class,
            (it, out) -> {
              it.policy().writeTo(out);
              out.writeBoolean(it.isVerified());
              it.siblings().writeTo(out);
            },
            (request, from, in) -> {
              ReplicationPolicy policy = ReplicationPolicy.readFrom(in);
              boolean isVerified = in.readBoolean();
              return new KeyRead(request, from, Siblings.readFrom(in), policy, isVerified);
            }),
        format(
            "d",
            DigestRead.class,
            (it, out) -> {
              out.writeLong(it.digest());
              if (it.bytes() != 0) out.writeVarLong(it.bytes());
            },
            (request, from, in) ->
                new DigestRead(request, from, in.readLong(), in.isAtEnd() ? 0 : in.readVarLong())),
        format(
            "s",
            Stored.class,
            (it, out) -> it.later().ifPresent(later -> later.writeTo(out)),
            (request, from, in) ->
                new Stored(
                    request,
                    from,
                    in.isAtEnd() ? Optional.empty() : Optional.of(LaterWrite.readFrom(in)))),
        format(
            "p",
            Promised.class,
            (it, out) -> {
              it.siblings().writeTo(out);
              out.writeBoolean(it.isVoted()).writeVarLong(it.omittedBytes());
            },
            (request, from, in) ->
                new Promised(
                    request, from, Siblings.readFrom(in), in.readBoolean(), in.readVarLong())),
        format(
            "u",
            Outbid.class,
            (it, out) -> it.floor().writeTo(out),
            (request, from, in) -> new Outbid(request, from, Floor.readFrom(in))),
        format(
            "r",
            Refused.class,
            (it, out) -> out.writeEnum(it.why()),
            (request, from, in) -> new Refused(request, from, in.readEnum(Reason.values()))));
  }

  /** The responses to listings, anti-entropy, reaping, transfers and enrolments. */
  static List<Format<String, ? extends WireMessage>> ofPartitions() {
    return List.of(
        format(
            "k",
            NamesListed.class,
            (it, out) -> {
              out.writeList(it.names(), out::writeBlob).writeBlob(it.last());
              out.writeBoolean(it.isEnd()).writeBoolean(it.isVerified());
            },
            (request, from, in) ->
                new NamesListed(
                    request,
                    from,
                    in.readList(ByteReader::readBlob),
                    in.readBlob(),
                    in.readBoolean(),
                    in.readBoolean())),
        format(
            "x",
            RangeRead.class,
            (it, out) ->
                out.writeList(it.entries(), entry -> entry.writeTo(out)).writeBoolean(it.isEnd()),
            (request, from, in) ->
                new RangeRead(request, from, in.readList(RangeEntry::readFrom), in.readBoolean())),
        format(
            "V",
            SliceRead.class,
            (it, out) ->
                out.writeList(it.entries(), entry -> entry.writeTo(out)).writeVarLong(it.end()),
            (request, from, in) ->
                new SliceRead(request, from, in.readList(SliceEntry::readFrom), in.readVarLong())),
        format(
            "o",
            Roots.class,
            (it, out) ->
                out.writeList(
                    it.roots().entrySet(),
                    root -> out.writeVarLong(root.getKey()).writeLong(root.getValue())),
            (request, from, in) -> new Roots(request, from, readRoots(in))),
        format(
            "b",
            Branches.class,
            (it, out) -> out.writeList(it.branches(), branch -> branch.writeTo(out)),
            (request, from, in) -> new Branches(request, from, in.readList(Branch::readFrom))),
        format(
            "l",
            Leaves.class,
            (it, out) -> out.writeList(it.entries(), entry -> entry.writeTo(out)),
            (request, from, in) -> new Leaves(request, from, in.readList(LeafEntry::readFrom))),
        format(
            "c",
            MatchingSynced.class,
            (it, out) -> out.writeList(it.entries(), entry -> entry.writeTo(out)),
            (request, from, in) ->
                new MatchingSynced(request, from, in.readList(LeafEntry::readFrom))),
        format(
            "n",
            TombstonesReaped.class,
            (it, out) -> out.writeVarLong(it.count()),
            (request, from, in) -> new TombstonesReaped(request, from, in.readVarInt())),
        format(
            "e", Fenced.class, (it, out) -> {}, (request, from, in) -> new Fenced(request, from)),
        format(
            "v",
            HighestPromise.class,
            (it, out) -> it.floor().writeTo(out),
            (request, from, in) -> new HighestPromise(request, from, Floor.readFrom(in))),
        format(
            "i",
            RecordPage.class,
            (it, out) -> {
              out.writeList(it.copies(), copy -> copy.writeTo(out)).writeBlob(it.last());
              out.writeBoolean(it.isEnd()).writeVarLong(it.bytes()).writeLong(it.bytesLeft());
            },
            (request, from, in) ->
                new RecordPage(
                    request,
                    from,
                    in.readList(RecordCopy::readFrom),
                    in.readBlob(),
                    in.readBoolean(),
                    in.readVarLong(),
                    in.readLong())),
        format(
            "h",
            MatchingFound.class,
            (it, out) -> out.writeList(it.entries(), entry -> entry.writeTo(out)),
            (request, from, in) ->
                new MatchingFound(request, from, in.readList(LeafEntry::readFrom))));
  }

  /** The response to a search. Its position is sent only if the last entry differs from it. */
  static Format<String, TermsFound> termsFound() {
    return format(
        "t",
        TermsFound.class,
        (it, out) -> {
          List<TermEntry> entries = it.page().entries();
          TermEntry last = it.page().last();
          boolean isLastEntry = !entries.isEmpty() && entries.get(entries.size() - 1).equals(last);
          out.writeList(entries, entry -> entry.writeTo(out)).writeBoolean(isLastEntry);
          if (!isLastEntry) last.writeTo(out);
          out.writeBoolean(it.page().isEnd());
          writeContested(entries, it.page().contested(), out);
        },
        (request, from, in) -> {
          List<TermEntry> entries = in.readList(TermEntry::readFrom);
          boolean isLastEntry = in.readBoolean() && !entries.isEmpty();
          TermEntry last = isLastEntry ? entries.get(entries.size() - 1) : TermEntry.readFrom(in);
          return new TermsFound(
              request,
              from,
              new IndexPage(entries, last, in.readBoolean(), readContested(entries, in)));
        });
  }

  static Format<String, QueryProtocol.LimitExceeded> limitExceeded() {
    return format(
        "j",
        QueryProtocol.LimitExceeded.class,
        (it, out) -> out.writeBlob(it.key()),
        (request, from, in) -> new QueryProtocol.LimitExceeded(request, from, in.readBlob()));
  }

  static Format<String, TermsOfNode> termsOfNode() {
    return Format.format(
        "w",
        TermsOfNode.class,
        (it, out) -> {
          out.writeNode(it.from()).writeList(it.parts(), part -> write(part, out));
          it.last().writeTo(out);
          out.writeBoolean(it.isEnd());
          writeContested(entriesOf(it.parts()), it.contested(), out);
        },
        in -> {
          NodeId from = in.readNode();
          List<TermsOfNode.Part> parts = in.readList(ReplyFormats::readPart);
          TermEntry last = TermEntry.readFrom(in);
          return new TermsOfNode(
              from, parts, last, in.readBoolean(), readContested(entriesOf(parts), in));
        });
  }

  private static Iterable<TermEntry> entriesOf(List<TermsOfNode.Part> parts) {
    return Iterables.concat(Iterables.transform(parts, TermsOfNode.Part::entries));
  }

  /** An optional last field with one flag for each entry. */
  private static void writeContested(
      Iterable<TermEntry> entries, Set<TermEntry> contested, ByteWriter out) {
    if (contested.isEmpty()) return;
    for (TermEntry entry : entries) out.writeBoolean(contested.contains(entry));
  }

  private static Set<TermEntry> readContested(Iterable<TermEntry> entries, ByteReader in) {
    if (in.isAtEnd()) return Set.of();
    Set<TermEntry> contested = new HashSet<>();
    for (TermEntry entry : entries) if (in.readBoolean()) contested.add(entry);
    return contested;
  }

  private static void write(TermsOfNode.Part part, ByteWriter out) {
    out.writeLong(part.request()).writeList(part.entries(), entry -> entry.writeTo(out));
  }

  private static TermsOfNode.Part readPart(ByteReader in) {
    return new TermsOfNode.Part(in.readLong(), in.readList(TermEntry::readFrom));
  }

  private static SortedMap<Integer, Long> readRoots(ByteReader in) {
    SortedMap<Integer, Long> roots = new TreeMap<>();
    for (int left = in.readCount(1); left > 0; left--) roots.put(in.readVarInt(), in.readLong());
    return roots;
  }

  private static <R extends Reply> Format<String, R> format(
      String letter, Class<R> type, BiConsumer<R, ByteWriter> writer, Reader<R> reader) {
    return Format.format(
        letter,
        type,
        (it, out) -> writer.accept(it, out.writeLong(it.request()).writeNode(it.from())),
        in -> reader.read(in.readLong(), in.readNode(), in));
  }
}
