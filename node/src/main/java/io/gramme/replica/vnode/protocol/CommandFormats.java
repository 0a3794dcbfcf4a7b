package io.gramme.replica.vnode.protocol;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermExpression;
import io.gramme.core.index.TermOrder;
import io.gramme.core.index.TermRange;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeNode;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.platform.wire.Format;
import io.gramme.platform.wire.RefSerializer;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import io.gramme.replica.vnode.protocol.SliceProtocol.ReadSlice;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetBranches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetLeaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListSmallBuckets;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.GetPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The bytes of the commands of a vnode. Each begins with request, partition, deadline and ref. */
final class CommandFormats {

  /** Reads the fields that follow those of all commands. */
  private interface Reader<C> {
    C read(long request, int partition, long deadline, ActorRef<Reply> replyTo, ByteReader in);
  }

  private final RefSerializer refs;

  CommandFormats(RefSerializer refs) {
    this.refs = refs;
  }

  /** The commands of reads and writes. */
  List<Format<String, ? extends WireMessage>> ofKeys() {
    return List.of(get(), merge(), prepare(), accept());
  }

  /** The commands of listings, anti-entropy, reaping, transfers and enrolments. */
  List<Format<String, ? extends WireMessage>> ofPartitions() {
    return List.of(
        format(
            "K",
            ListNames.class,
            (it, out) -> {
              out.writeText(it.type()).writeBlob(it.bucket()).writeBlob(it.after());
              out.writeVarLong(it.limit());
            },
            (request, partition, deadline, replyTo, in) ->
                new ListNames(
                    request,
                    partition,
                    in.readText(),
                    in.readBlob(),
                    in.readBlob(),
                    in.readVarInt(),
                    deadline,
                    replyTo)),
        format(
            "U",
            ListSmallBuckets.class,
            (it, out) -> out.writeLong(it.stamp()).writeText(it.type()).writeBlob(it.after()),
            (request, partition, deadline, replyTo, in) ->
                new ListSmallBuckets(
                    request,
                    partition,
                    in.readLong(),
                    in.readText(),
                    in.readBlob(),
                    deadline,
                    replyTo)),
        format(
            "X",
            ReadRange.class,
            (it, out) -> {
              out.writeLong(it.stamp()).writeText(it.bucket().type()).writeBlob(it.bucket().name());
              out.writeBlob(it.after()).writeVarLong(it.bytesLimit());
            },
            (request, partition, deadline, replyTo, in) ->
                new ReadRange(
                    request,
                    partition,
                    in.readLong(),
                    new Bucket(in.readText(), in.readBlob()),
                    in.readBlob(),
                    in.readVarInt(),
                    deadline,
                    replyTo)),
        format(
            "Z",
            ReadSlice.class,
            (it, out) -> {
              out.writeLong(it.stamp()).writeText(it.bucket().type()).writeBlob(it.bucket().name());
              out.writeBlob(it.prefix()).writeVarLong(it.from()).writeVarLong(it.limit());
            },
            (request, partition, deadline, replyTo, in) ->
                new ReadSlice(
                    request,
                    partition,
                    in.readLong(),
                    new Bucket(in.readText(), in.readBlob()),
                    in.readBlob(),
                    in.readVarLong(),
                    in.readVarInt(),
                    deadline,
                    replyTo)),
        format(
            "R",
            GetRoots.class,
            (it, out) -> {},
            (request, partition, deadline, replyTo, in) ->
                new GetRoots(request, partition, deadline, replyTo)),
        format(
            "B",
            GetBranches.class,
            (it, out) ->
                out.writeVarLong(it.replicas()).writeList(it.nodes(), node -> node.writeTo(out)),
            (request, partition, deadline, replyTo, in) ->
                new GetBranches(
                    request,
                    partition,
                    in.readVarInt(),
                    in.readList(TreeNode::readFrom),
                    deadline,
                    replyTo)),
        format(
            "L",
            GetLeaves.class,
            (it, out) -> {
              out.writeVarLong(it.replicas())
                  .writeList(it.leaves(), leaf -> out.writeVarLong(leaf));
              out.writeVarLong(it.part()).writeVarLong(it.parts());
            },
            (request, partition, deadline, replyTo, in) ->
                new GetLeaves(
                    request,
                    partition,
                    in.readVarInt(),
                    in.readList(ByteReader::readVarInt),
                    in.readVarInt(),
                    in.readVarInt(),
                    deadline,
                    replyTo)),
        format(
            "C",
            SyncMatching.class,
            (it, out) -> out.writeList(it.entries(), entry -> entry.writeTo(out)),
            (request, partition, deadline, replyTo, in) ->
                new SyncMatching(
                    request, partition, in.readList(LeafEntry::readFrom), deadline, replyTo)),
        format(
            "F",
            ReapTombstones.class,
            (it, out) -> out.writeList(it.entries(), entry -> entry.writeTo(out)),
            (request, partition, deadline, replyTo, in) ->
                new ReapTombstones(
                    request, partition, in.readList(LeafEntry::readFrom), deadline, replyTo)),
        format(
            "E",
            Fence.class,
            (it, out) -> out.writeLong(it.minStamp()),
            (request, partition, deadline, replyTo, in) ->
                new Fence(request, partition, in.readLong(), deadline, replyTo)),
        format(
            "G",
            GetPromise.class,
            (it, out) -> out.writeLong(it.stamp()),
            (request, partition, deadline, replyTo, in) ->
                new GetPromise(request, partition, in.readLong(), deadline, replyTo)),
        format(
            "S",
            FetchRecords.class,
            (it, out) -> {
              out.writeBlob(it.after()).writeVarLong(it.bytesLimit());
              out.writeVarLong(it.minReplicas()).writeVarLong(it.maxReplicas());
            },
            (request, partition, deadline, replyTo, in) ->
                new FetchRecords(
                    request,
                    partition,
                    in.readBlob(),
                    in.readVarLong(),
                    in.readVarInt(),
                    in.readVarInt(),
                    deadline,
                    replyTo)),
        format(
            "H",
            FindMatching.class,
            (it, out) -> out.writeList(it.entries(), entry -> entry.writeTo(out)),
            (request, partition, deadline, replyTo, in) ->
                new FindMatching(
                    request, partition, in.readList(LeafEntry::readFrom), deadline, replyTo)));
  }

  /** A search has several partitions, so it lacks the fields of the commands. */
  Format<String, SearchPartitions> search() {
    return Format.format(
        "T",
        SearchPartitions.class,
        (it, out) -> {
          write(it.search(), out);
          out.writeList(
              it.targets(),
              each ->
                  out.writeLong(each.request())
                      .writeVarLong(each.partition())
                      .writeLong(each.stamp()));
          refs.write(it.replyTo(), out.writeLong(it.deadlineMillis()));
          writeLaterFields(it, out);
        },
        in -> {
          TermSearch search = readSearch(in);
          List<Target> targets =
              in.readList(each -> new Target(each.readLong(), each.readVarInt(), each.readLong()));
          long deadlineMillis = in.readLong();
          ActorRef<Reply> replyTo = refs.read(in);
          boolean isShared = !in.isAtEnd() && in.readBoolean();
          Query query = search.query();
          if (!in.isAtEnd()) query = query.declaring(FieldIndexes.readFrom(in));
          if (!in.isAtEnd())
            query =
                query
                    .resolving(in.readEnum(Reconciliation.values()))
                    .in(in.readEnum(TermOrder.values()));
          return new SearchPartitions(search.of(query), targets, isShared, deadlineMillis, replyTo);
        });
  }

  /** A message omits the last fields that have their defaults. Version 0.6.0 does so too. */
  private static void writeLaterFields(SearchPartitions search, ByteWriter out) {
    Query query = search.search().query();
    boolean needsAll =
        query.reconciliation() != Reconciliation.KEEP_SIBLINGS || query.range().isDescending();
    boolean needsTwo = needsAll || !query.declared().isEmpty();
    if (needsTwo || search.isShared()) out.writeBoolean(search.isShared());
    if (needsTwo) query.declared().writeTo(out);
    if (needsAll) out.writeEnum(query.reconciliation()).writeEnum(query.range().order());
  }

  private static void write(TermSearch search, ByteWriter out) {
    Query query = search.query();
    query.range().writeTo(out.writeText(query.bucket().type()).writeBlob(query.bucket().name()));
    search.after().writeTo(out.writeBlob(query.expression().text()));
    out.writeVarLong(search.limit()).writeVarLong(search.maxBytes());
  }

  /** The expression passes its guard again, and is compiled once for all partitions. */
  private static TermSearch readSearch(ByteReader in) {
    Bucket bucket = new Bucket(in.readText(), in.readBlob());
    Query query = new Query(bucket, TermRange.readFrom(in), TermExpression.parse(in.readBlob()));
    return new TermSearch(query, TermEntry.readFrom(in), in.readVarInt(), in.readVarLong());
  }

  /** The size limit is an optional last field. */
  private Format<String, Get> get() {
    return format(
        "g",
        Get.class,
        (it, out) -> {
          out.writeLong(it.stamp()).writeKey(it.key());
          if (it.digestAboveBytes() != Get.NO_DIGEST) out.writeVarLong(it.digestAboveBytes());
        },
        (request, partition, deadline, replyTo, in) -> {
          long stamp = in.readLong();
          Key key = in.readKey();
          long digestAboveBytes = in.isAtEnd() ? Get.NO_DIGEST : in.readVarLong();
          return new Get(request, partition, stamp, key, digestAboveBytes, deadline, replyTo);
        });
  }

  private Format<String, Merge> merge() {
    return format(
        "m",
        Merge.class,
        (it, out) -> {
          out.writeLong(it.stamp()).writeKey(it.key());
          it.policy().writeTo(out);
          out.writeEnum(it.cause()).writeEnum(it.durability());
          it.siblings().writeTo(out);
        },
        (request, partition, deadline, replyTo, in) -> {
          long stamp = in.readLong();
          Key key = in.readKey();
          ReplicationPolicy policy = ReplicationPolicy.readFrom(in);
          MergeCause cause = in.readEnum(MergeCause.values());
          Durability durability = in.readEnum(Durability.values());
          Siblings siblings = Siblings.readFrom(in);
          return new Merge(
              request,
              partition,
              stamp,
              key,
              siblings,
              policy,
              cause,
              durability,
              deadline,
              replyTo);
        });
  }

  private Format<String, Prepare> prepare() {
    return format(
        "P",
        Prepare.class,
        (it, out) -> {
          out.writeLong(it.stamp()).writeKey(it.key());
          out.writeVarLong(it.ballot()).writeVarLong(it.omitAboveBytes());
          if (it.isOfCondition()) out.writeLong(it.horizon());
        },
        (request, partition, deadline, replyTo, in) ->
            new Prepare(
                request,
                partition,
                in.readLong(),
                in.readKey(),
                in.readVarLong(),
                in.readVarLong(),
                in.isAtEnd() ? Prepare.CONSISTENT : in.readLong(),
                deadline,
                replyTo));
  }

  private Format<String, Accept> accept() {
    return format(
        "A",
        Accept.class,
        (it, out) -> {
          it.proposal().writeTo(out.writeLong(it.stamp()).writeKey(it.key()));
          out.writeVarLong(it.policy().replicas());
          if (!it.policy().isConsistent()) out.writeEnum(it.policy().reconciliation());
        },
        (request, partition, deadline, replyTo, in) ->
            new Accept(
                request,
                partition,
                in.readLong(),
                in.readKey(),
                Version.readFrom(in),
                new ReplicationPolicy(
                    in.readVarInt(),
                    in.isAtEnd()
                        ? Reconciliation.HIGHEST_BALLOT
                        : in.readEnum(Reconciliation.values())),
                deadline,
                replyTo));
  }

  private <C extends Command> Format<String, C> format(
      String letter, Class<C> type, BiConsumer<C, ByteWriter> writer, Reader<C> reader) {
    return Format.format(
        letter,
        type,
        (it, out) -> {
          out.writeLong(it.request()).writeVarLong(it.partition()).writeLong(it.deadlineMillis());
          refs.write(it.replyTo(), out);
          writer.accept(it, out);
        },
        in -> reader.read(in.readLong(), in.readVarInt(), in.readLong(), refs.read(in), in));
  }
}
