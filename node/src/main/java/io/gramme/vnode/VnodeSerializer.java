package io.gramme.vnode;

import io.gramme.causality.ReplicationPolicy;
import io.gramme.causality.Siblings;
import io.gramme.codec.ByteReader;
import io.gramme.codec.ByteWriter;
import io.gramme.codec.MalformedBytesException;
import io.gramme.merkle.Branch;
import io.gramme.merkle.LeafEntry;
import io.gramme.merkle.TreeNode;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;
import io.gramme.model.Durability;
import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.vnode.BatchProtocol.CommandBatch;
import io.gramme.vnode.BatchProtocol.ReplyBatch;
import io.gramme.vnode.MaintenanceProtocol.MatchingSynced;
import io.gramme.vnode.MaintenanceProtocol.ReapTombstones;
import io.gramme.vnode.MaintenanceProtocol.SyncMatching;
import io.gramme.vnode.MaintenanceProtocol.TombstonesReaped;
import io.gramme.vnode.TransferProtocol.Fence;
import io.gramme.vnode.TransferProtocol.Fenced;
import io.gramme.vnode.TransferProtocol.FetchRecords;
import io.gramme.vnode.TransferProtocol.FindMatching;
import io.gramme.vnode.TransferProtocol.MatchingFound;
import io.gramme.vnode.TransferProtocol.RecordCopy;
import io.gramme.vnode.TransferProtocol.RecordPage;
import io.gramme.vnode.TreeProtocol.Branches;
import io.gramme.vnode.TreeProtocol.GetBranches;
import io.gramme.vnode.TreeProtocol.GetLeaves;
import io.gramme.vnode.TreeProtocol.GetRoots;
import io.gramme.vnode.TreeProtocol.Leaves;
import io.gramme.vnode.TreeProtocol.Roots;
import io.gramme.vnode.VnodeProtocol.DigestRead;
import io.gramme.vnode.VnodeProtocol.Get;
import io.gramme.vnode.VnodeProtocol.KeyRead;
import io.gramme.vnode.VnodeProtocol.ListNames;
import io.gramme.vnode.VnodeProtocol.Merge;
import io.gramme.vnode.VnodeProtocol.MergeCause;
import io.gramme.vnode.VnodeProtocol.NamesListed;
import io.gramme.vnode.VnodeProtocol.Reason;
import io.gramme.vnode.VnodeProtocol.Refused;
import io.gramme.vnode.VnodeProtocol.Stored;
import io.gramme.wire.BinarySerializer;
import io.gramme.wire.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * The binary form of {@link VnodeProtocol}. Peers depend on the manifests and on the order of the
 * fields.
 */
public final class VnodeSerializer extends BinarySerializer<WireMessage> {

  private static final int IDENTIFIER = 730_001;
  private static final int MIN_ROOT_BYTES = 9;
  private static final int MIN_BRANCH_BYTES = 3;
  private static final int MIN_NODE_BYTES = 2;
  private static final int MIN_ENTRY_BYTES = 14;
  private static final int MIN_COPY_BYTES = 6;
  private static final int MIN_BATCHED_BYTES = 6;

  private final UnaryOperator<ActorRef<VnodeProtocol.Reply>> batching;
  private final ConcurrentMap<String, ActorRef<VnodeProtocol.Reply>> batchingRefs =
      new ConcurrentHashMap<>();

  public VnodeSerializer(ExtendedActorSystem system) {
    super(system, IDENTIFIER, WireMessage.class);
    batching = replyTo -> BatchProtocol.batchingReplies(replyTo, Adapter.toTyped(system));
  }

  @Override
  protected String letterOf(WireMessage message) {
    if (message instanceof CommandBatch) return "Q";
    if (message instanceof ReplyBatch) return "q";
    if (message instanceof Get) return "g";
    if (message instanceof Merge) return "m";
    if (message instanceof GetRoots) return "R";
    if (message instanceof GetBranches) return "B";
    if (message instanceof GetLeaves) return "L";
    if (message instanceof SyncMatching) return "C";
    if (message instanceof ReapTombstones) return "F";
    if (message instanceof Fence) return "E";
    if (message instanceof FetchRecords) return "S";
    if (message instanceof FindMatching) return "H";
    if (message instanceof ListNames) return "K";
    if (message instanceof VnodeProtocol.Reply reply) return letterOf(reply);
    throw notSerializable(message);
  }

  private static String letterOf(VnodeProtocol.Reply message) {
    if (message instanceof KeyRead) return "f";
    if (message instanceof DigestRead) return "d";
    if (message instanceof Stored) return "s";
    if (message instanceof Refused) return "r";
    if (message instanceof Roots) return "o";
    if (message instanceof Branches) return "b";
    if (message instanceof Leaves) return "l";
    if (message instanceof MatchingSynced) return "c";
    if (message instanceof TombstonesReaped) return "n";
    if (message instanceof Fenced) return "e";
    if (message instanceof RecordPage) return "i";
    if (message instanceof MatchingFound) return "h";
    if (message instanceof NamesListed) return "k";
    throw notSerializable(message);
  }

  private static IllegalArgumentException notSerializable(WireMessage message) {
    return new IllegalArgumentException(message.getClass() + " does not leave its node");
  }

  @Override
  protected void write(WireMessage message, ByteWriter out) {
    if (message instanceof Get get) {
      writeHead(get, out);
      out.writeLong(get.stamp());
      writeKey(get.key(), out);
      if (get.digestAboveBytes() != Get.NO_DIGEST) out.writeVarLong(get.digestAboveBytes());
    } else if (message instanceof Merge merge) {
      writeHead(merge, out);
      out.writeLong(merge.stamp());
      writeKey(merge.key(), out);
      merge.policy().writeTo(out);
      out.writeByte(merge.cause().ordinal()).writeByte(merge.durability().ordinal());
      merge.siblings().writeTo(out);
    } else if (message instanceof VnodeProtocol.Command command) {
      writeHead(command, out);
      writeRest(command, out);
    } else if (message instanceof CommandBatch batch) {
      writeBatch(batch.commands(), out);
    } else if (message instanceof ReplyBatch batch) {
      writeBatch(batch.replies(), out);
    } else {
      writeReply((VnodeProtocol.Reply) message, out);
    }
  }

  /** Each message has a length, because some end with an optional field. */
  private void writeBatch(List<?> messages, ByteWriter out) {
    out.writeVarLong(messages.size());
    for (Object each : messages)
      out.writeText(manifest(each)).writeSection(() -> write((WireMessage) each, out));
  }

  private static void writeRest(VnodeProtocol.Command command, ByteWriter out) {
    if (command instanceof GetBranches get) {
      out.writeVarLong(get.replicas()).writeVarLong(get.nodes().size());
      get.nodes().forEach(node -> writeNode(node, out));
    } else if (command instanceof GetLeaves get) {
      out.writeVarLong(get.replicas()).writeVarLong(get.leaves().size());
      get.leaves().forEach(out::writeVarLong);
      out.writeVarLong(get.part()).writeVarLong(get.parts());
    } else if (command instanceof SyncMatching confirm) {
      writeEntries(confirm.entries(), out);
    } else if (command instanceof ReapTombstones reap) {
      writeEntries(reap.entries(), out);
    } else if (command instanceof FindMatching ask) {
      writeEntries(ask.entries(), out);
    } else if (command instanceof Fence fence) {
      out.writeLong(fence.minStamp());
    } else if (command instanceof FetchRecords fetch) {
      out.writeBlob(fetch.after()).writeVarLong(fetch.bytesLimit());
      out.writeVarLong(fetch.minReplicas()).writeVarLong(fetch.maxReplicas());
    } else if (command instanceof ListNames listNames) {
      out.writeText(listNames.type()).writeBlob(listNames.bucket()).writeBlob(listNames.after());
      out.writeVarLong(listNames.limit());
    }
  }

  private void writeHead(VnodeProtocol.Command command, ByteWriter out) {
    out.writeLong(command.request()).writeVarLong(command.partition());
    out.writeLong(command.deadlineMillis());
    writeRef(command.replyTo(), out);
  }

  private static void writeReply(VnodeProtocol.Reply reply, ByteWriter out) {
    out.writeLong(reply.request()).writeText(reply.from().value());
    if (reply instanceof KeyRead read) writeKeyRead(read, out);
    if (reply instanceof DigestRead digested) writeDigestRead(digested, out);
    if (reply instanceof Refused refused) out.writeByte(refused.why().ordinal());
    if (reply instanceof Roots roots) writeRoots(roots, out);
    if (reply instanceof Branches branches) writeBranches(branches, out);
    if (reply instanceof Leaves leaves) writeEntries(leaves.entries(), out);
    if (reply instanceof MatchingSynced confirmed) writeEntries(confirmed.entries(), out);
    if (reply instanceof TombstonesReaped reaped) out.writeVarLong(reaped.count());
    if (reply instanceof MatchingFound matching) writeEntries(matching.entries(), out);
    if (reply instanceof RecordPage page) writeRecordPage(page, out);
    if (reply instanceof NamesListed listed) writeNamesListed(listed, out);
  }

  private static void writeDigestRead(DigestRead digested, ByteWriter out) {
    out.writeLong(digested.digest());
    if (digested.bytes() != 0) out.writeVarLong(digested.bytes());
  }

  private static void writeRecordPage(RecordPage page, ByteWriter out) {
    out.writeVarLong(page.copies().size());
    page.copies().forEach(copy -> writeCopy(copy, out));
    out.writeBlob(page.last()).writeBoolean(page.isEnd());
    out.writeVarLong(page.bytes()).writeLong(page.bytesLeft());
  }

  private static void writeNamesListed(NamesListed listed, ByteWriter out) {
    out.writeVarLong(listed.names().size());
    listed.names().forEach(out::writeBlob);
    out.writeBlob(listed.last()).writeBoolean(listed.isEnd()).writeBoolean(listed.isVerified());
  }

  static void writeCopy(RecordCopy copy, ByteWriter out) {
    writeKey(copy.key(), out);
    copy.policy().writeTo(out);
    copy.siblings().writeTo(out);
  }

  private static void writeRoots(Roots roots, ByteWriter out) {
    out.writeVarLong(roots.roots().size());
    roots.roots().forEach((replicas, root) -> out.writeVarLong(replicas).writeLong(root));
  }

  private static void writeBranches(Branches branches, ByteWriter out) {
    out.writeVarLong(branches.branches().size());
    for (Branch branch : branches.branches()) {
      writeNode(branch.node(), out);
      out.writeVarLong(branch.childHashes().size());
      branch.childHashes().forEach(out::writeLong);
    }
  }

  private static void writeNode(TreeNode node, ByteWriter out) {
    out.writeVarLong(node.level()).writeVarLong(node.index());
  }

  private static void writeEntries(List<LeafEntry> entries, ByteWriter out) {
    out.writeVarLong(entries.size());
    for (LeafEntry entry : entries) {
      writeKey(entry.key(), out);
      out.writeLong(entry.digest());
    }
  }

  private static void writeKeyRead(KeyRead read, ByteWriter out) {
    read.policy().writeTo(out);
    out.writeBoolean(read.isVerified());
    read.siblings().writeTo(out);
  }

  @Override
  protected WireMessage read(String letter, ByteReader in) {
    return switch (letter) {
      case "Q" -> new CommandBatch(readBatch(in, this::readBatchedCommand));
      case "q" -> new ReplyBatch(readBatch(in, VnodeSerializer::readBatchedReply));
      case "g", "m", "R", "B", "L", "C", "F", "E", "S", "H", "K" ->
          readCommand(letter, in, this::readRef);
      case "f", "d", "s", "r", "o", "b", "l", "c", "n", "e", "i", "h", "k" -> readReply(letter, in);
      default -> throw unknown(letter);
    };
  }

  private static <M> List<M> readBatch(ByteReader in, BiFunction<String, ByteReader, M> message) {
    int count = in.readCount(MIN_BATCHED_BYTES);
    List<M> messages = new ArrayList<>(count);
    for (int i = 0; i < count; i++) messages.add(message.apply(in.readText(), in.readSection()));
    return messages;
  }

  private VnodeProtocol.Command readBatchedCommand(String letter, ByteReader in) {
    return switch (letter) {
      case "g", "m" ->
          (VnodeProtocol.Command)
              readCommand(letter, in, ref -> readRef(ref, batchingRefs, batching));
      default -> throw unknown(letter);
    };
  }

  private static VnodeProtocol.Reply readBatchedReply(String letter, ByteReader in) {
    return switch (letter) {
      case "f", "d", "s", "r" -> readReply(letter, in);
      default -> throw unknown(letter);
    };
  }

  private static WireMessage readCommand(
      String letter, ByteReader in, Function<ByteReader, ActorRef<VnodeProtocol.Reply>> ref) {
    long request = in.readLong();
    int partition = (int) in.readVarLong();
    long deadline = in.readLong();
    var replyTo = ref.apply(in);
    return switch (letter) {
      case "g" -> readGet(request, partition, deadline, replyTo, in);
      case "m" -> readMerge(request, partition, deadline, replyTo, in);
      case "R" -> new GetRoots(request, partition, deadline, replyTo);
      case "B" -> new GetBranches(request, partition, number(in), readNodes(in), deadline, replyTo);
      case "L" ->
          new GetLeaves(
              request,
              partition,
              number(in),
              readNumbers(in),
              number(in),
              number(in),
              deadline,
              replyTo);
      case "C" -> new SyncMatching(request, partition, readEntries(in), deadline, replyTo);
      case "F" -> new ReapTombstones(request, partition, readEntries(in), deadline, replyTo);
      case "E" -> new Fence(request, partition, in.readLong(), deadline, replyTo);
      case "H" -> new FindMatching(request, partition, readEntries(in), deadline, replyTo);
      case "K" -> readListNames(request, partition, deadline, replyTo, in);
      default ->
          new FetchRecords(
              request,
              partition,
              in.readBlob(),
              in.readVarLong(),
              number(in),
              number(in),
              deadline,
              replyTo);
    };
  }

  /** The size limit is an optional last field: released nodes neither send nor read it. */
  private static Get readGet(
      long request,
      int partition,
      long deadline,
      ActorRef<VnodeProtocol.Reply> replyTo,
      ByteReader in) {
    long stamp = in.readLong();
    Key key = readKey(in);
    long digestAboveBytes = in.isAtEnd() ? Get.NO_DIGEST : in.readVarLong();
    if (digestAboveBytes < 0)
      throw new MalformedBytesException("invalid size limit " + digestAboveBytes);
    return new Get(request, partition, stamp, key, digestAboveBytes, deadline, replyTo);
  }

  private static ListNames readListNames(
      long request,
      int partition,
      long deadline,
      ActorRef<VnodeProtocol.Reply> replyTo,
      ByteReader in) {
    String type = in.readText();
    Blob bucket = in.readBlob();
    return new ListNames(
        request, partition, type, bucket, in.readBlob(), number(in), deadline, replyTo);
  }

  private static NamesListed readNamesListed(long request, NodeId from, ByteReader in) {
    List<Blob> names = new ArrayList<>();
    int count = in.readCount(1);
    for (int i = 0; i < count; i++) names.add(in.readBlob());
    return new NamesListed(request, from, names, in.readBlob(), in.readBoolean(), in.readBoolean());
  }

  private static Merge readMerge(
      long request,
      int partition,
      long deadline,
      ActorRef<VnodeProtocol.Reply> replyTo,
      ByteReader in) {
    long stamp = in.readLong();
    Key key = readKey(in);
    ReplicationPolicy policy = ReplicationPolicy.readFrom(in);
    MergeCause cause = choice(MergeCause.values(), in.readByte());
    Durability durability = choice(Durability.values(), in.readByte());
    Siblings siblings = Siblings.readFrom(in);
    return new Merge(
        request, partition, stamp, key, siblings, policy, cause, durability, deadline, replyTo);
  }

  private static VnodeProtocol.Reply readReply(String letter, ByteReader in) {
    long request = in.readLong();
    NodeId from = new NodeId(in.readText());
    return switch (letter) {
      case "f" -> readKeyRead(request, from, in);
      case "d" -> new DigestRead(request, from, in.readLong(), in.isAtEnd() ? 0 : in.readVarLong());
      case "s" -> new Stored(request, from);
      case "o" -> new Roots(request, from, readRoots(in));
      case "b" -> new Branches(request, from, readBranches(in));
      case "l" -> new Leaves(request, from, readEntries(in));
      case "c" -> new MatchingSynced(request, from, readEntries(in));
      case "n" -> new TombstonesReaped(request, from, number(in));
      case "e" -> new Fenced(request, from);
      case "i" -> readRecordPage(request, from, in);
      case "h" -> new MatchingFound(request, from, readEntries(in));
      case "k" -> readNamesListed(request, from, in);
      default -> new Refused(request, from, choice(Reason.values(), in.readByte()));
    };
  }

  private static KeyRead readKeyRead(long request, NodeId from, ByteReader in) {
    ReplicationPolicy policy = ReplicationPolicy.readFrom(in);
    boolean isVerified = in.readBoolean();
    return new KeyRead(request, from, Siblings.readFrom(in), policy, isVerified);
  }

  private static RecordPage readRecordPage(long request, NodeId from, ByteReader in) {
    List<RecordCopy> copies = new ArrayList<>();
    int count = in.readCount(MIN_COPY_BYTES);
    for (int i = 0; i < count; i++) {
      Key key = readKey(in);
      ReplicationPolicy policy = ReplicationPolicy.readFrom(in);
      copies.add(new RecordCopy(key, Siblings.readFrom(in), policy));
    }
    Blob last = in.readBlob();
    boolean isEnd = in.readBoolean();
    return new RecordPage(request, from, copies, last, isEnd, in.readVarLong(), in.readLong());
  }

  private static SortedMap<Integer, Long> readRoots(ByteReader in) {
    SortedMap<Integer, Long> roots = new TreeMap<>();
    int count = in.readCount(MIN_ROOT_BYTES);
    for (int i = 0; i < count; i++) roots.put(number(in), in.readLong());
    return roots;
  }

  private static List<Branch> readBranches(ByteReader in) {
    List<Branch> branches = new ArrayList<>();
    int count = in.readCount(MIN_BRANCH_BYTES);
    for (int i = 0; i < count; i++) {
      TreeNode node = readNode(in);
      List<Long> hashes = new ArrayList<>();
      int children = in.readCount(Long.BYTES);
      for (int n = 0; n < children; n++) hashes.add(in.readLong());
      branches.add(new Branch(node, hashes));
    }
    return branches;
  }

  private static List<TreeNode> readNodes(ByteReader in) {
    List<TreeNode> nodes = new ArrayList<>();
    int count = in.readCount(MIN_NODE_BYTES);
    for (int i = 0; i < count; i++) nodes.add(readNode(in));
    return nodes;
  }

  private static TreeNode readNode(ByteReader in) {
    return new TreeNode(number(in), number(in));
  }

  private static List<Integer> readNumbers(ByteReader in) {
    List<Integer> numbers = new ArrayList<>();
    int count = in.readCount(1);
    for (int i = 0; i < count; i++) numbers.add(number(in));
    return numbers;
  }

  private static List<LeafEntry> readEntries(ByteReader in) {
    List<LeafEntry> entries = new ArrayList<>();
    int count = in.readCount(MIN_ENTRY_BYTES);
    for (int i = 0; i < count; i++) entries.add(new LeafEntry(readKey(in), in.readLong()));
    return entries;
  }

  private static int number(ByteReader in) {
    long number = in.readVarLong();
    if (number < 0 || number > Integer.MAX_VALUE)
      throw new MalformedBytesException("invalid number " + number);
    return (int) number;
  }

  /** Writes a key. Other protocols use it too. */
  public static void writeKey(Key key, ByteWriter out) {
    out.writeText(key.bucket().type()).writeBlob(key.bucket().name()).writeBlob(key.name());
  }

  /** Reads what {@link #writeKey} wrote. */
  public static Key readKey(ByteReader in) {
    String type = in.readText();
    Blob bucket = in.readBlob();
    return new Key(new Bucket(type, bucket), in.readBlob());
  }

  /** The enum constant with an ordinal from a message. */
  public static <T> T choice(T[] cases, int ordinal) {
    if (ordinal >= cases.length)
      throw new MalformedBytesException(
          "unknown constant "
              + ordinal
              + " of "
              + cases.length
              + "; the peer may have a later version");
    return cases[ordinal];
  }
}
