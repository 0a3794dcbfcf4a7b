package io.gramme.platform.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexPage;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermExpression;
import io.gramme.core.index.TermRange;
import io.gramme.core.merkle.Branch;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeNode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.changes.ChangeProtocol;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintSerializer;
import io.gramme.replica.vnode.protocol.BatchProtocol.CommandBatch;
import io.gramme.replica.vnode.protocol.BatchProtocol.ReplyBatch;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.EntriesScrubbed;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.IndexesBuilt;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.QueryProtocol.LimitExceeded;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsFound;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsOfNode;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import io.gramme.replica.vnode.protocol.SliceProtocol.ReadSlice;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceEntry;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceRead;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fenced;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordsCleanedUp;
import io.gramme.replica.vnode.protocol.TreeProtocol.Branches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetBranches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetLeaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.protocol.TreeProtocol.Leaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListSmallBuckets;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.NamesListed;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.replica.vnode.protocol.VnodeSerializer;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.request.consensus.ConsensusProtocol;
import io.gramme.request.consensus.Decision;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.running.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.running.CoordinationProtocol.WriteAnswered;
import io.gramme.request.coordination.running.CoordinationSerializer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Serializes every frequent message between nodes. */
class WireProtocolTest {

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT = ActorTestKit.create("wire", ShippedConfig.load());

  private static final ExtendedActorSystem SYSTEM =
      (ExtendedActorSystem) Adapter.toClassic(KIT.system());
  private static final VnodeSerializer VNODE = new VnodeSerializer(SYSTEM);
  private static final CoordinationSerializer COORDINATION = new CoordinationSerializer(SYSTEM);
  private static final HintSerializer HINTS = new HintSerializer(SYSTEM);

  private static final NodeId ANN = new NodeId("ann");
  private static final Key CART =
      new Key(
          new Bucket("siblings", Blob.wrap(new byte[] {0, (byte) 0xFF})), Blob.utf8("Anns Körbe"));
  private static final Version MILK =
      new Version(new Dot(-5, 300), new HybridTime(7), VersionVector.EMPTY, Value.text("milk"));
  private static final Version GONE =
      new Version(
          new Dot(9, 1),
          HybridTime.ofMillis(1L << 40),
          VersionVector.EMPTY.with(new Dot(3, 2), new HybridTime(1)),
          new Tombstone());
  private static final Siblings TWO = Siblings.of(MILK).merge(Siblings.of(GONE));
  private static final Value RICH =
      new Value(
          "text/plain; charset=utf-8",
          List.of(new Value.Attribute("x-riak-meta-who", "ännchen")),
          Blob.wrap(new byte[] {1, 2, 3}));
  private static final Siblings FADING =
      Siblings.of(
          new Version(
              new Dot(2, 1),
              new HybridTime(7),
              VersionVector.EMPTY,
              RICH.expiring(new Expiry.At(1L << 41))));
  private static final DataTypeUpdate INCREMENT =
      OperationFormat.encode(DataType.COUNTER, new Operation.Increment(-5));
  private static final Siblings COUNTER =
      Siblings.of(
          new Version(
              new Dot(2, 1),
              new HybridTime(7),
              VersionVector.EMPTY,
              new DataTypeState(DataType.COUNTER, true, Blob.utf8("state"))));
  private static final List<LeafEntry> ENTRIES =
      List.of(new LeafEntry(CART, -7), new LeafEntry(Key.of("b", "k"), Long.MAX_VALUE));
  private static final List<RecordCopy> COPIES =
      List.of(
          new RecordCopy(CART, TWO, new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS)),
          new RecordCopy(Key.of("b", "k"), Siblings.NONE, ReplicationPolicy.NONE));
  private static final LogPosition LOGGED = new LogPosition(5, 1L << 61);
  private static final TermEntry TAGGED = new TermEntry(new Term(Blob.utf8("t")), CART.name());
  private static final TermSearch SEARCH =
      new TermSearch(
          new Query(
              CART.bucket(),
              new TermRange(IndexName.of("tag_bin"), Term.EMPTY, new Term(Blob.utf8("z"))),
              TermExpression.parse(Blob.utf8("^t"))),
          TAGGED,
          1_000,
          1 << 15);
  private static final ActorRef<VnodeProtocol.Reply> REPLIES = refOfPeer("replies#7");
  private static final ActorRef<WriteAnswered> ANSWERS = refOfPeer("answers#-8");

  /** Replies that a vnode sends only inside its own node. */
  private static final List<WireMessage> LOCAL =
      List.of(
          new VnodeProtocol.VersionQueued(1, ANN, TWO),
          new VersionCreated(1, ANN, TWO),
          new VnodeProtocol.LaterVersionFound(1, ANN, new HybridTime(7)),
          new TombstonesFound(1, ANN, List.of(), Blob.EMPTY, 0, Long.MAX_VALUE),
          new EntriesScrubbed(1, ANN, Blob.EMPTY, 0),
          new Expired(1, ANN, 2, true),
          new IndexesBuilt(1, ANN, true),
          new RecordsCleanedUp(1, ANN, 1));

  static List<WireMessage> messages() {
    List<WireMessage> all =
        new ArrayList<>(
            List.of(
                new Get(1, 63, CART, 1_700_000_000_000L, REPLIES),
                new Get(1, 63, 5 << 2 | 1, CART, 1_700_000_000_000L, REPLIES),
                new Fence(1, 63, 5 << 2 | 1, 2, REPLIES),
                new FetchRecords(1, 63, Blob.EMPTY, 1 << 20, 1, 100, 2, REPLIES),
                new FetchRecords(1, 63, Blob.utf8("after"), 1, 2, 2, 2, REPLIES),
                new FindMatching(1, 63, ENTRIES, 2, REPLIES),
                new ListNames(1, 63, "default", Blob.EMPTY, Blob.EMPTY, 1_000, 2, REPLIES),
                new ListNames(1, 63, "carts", Blob.utf8("b"), Blob.utf8("k"), 1, 2, REPLIES),
                new NamesListed(1, ANN, List.of(), Blob.EMPTY, true, false),
                new NamesListed(1, ANN, List.of(Blob.utf8("k")), Blob.utf8("l"), false, true),
                new ReadRange(
                    1, 63, 5, new Bucket("carts", Blob.utf8("b")), Blob.utf8("k"), 300, 2, REPLIES),
                new ListSmallBuckets(1, 63, 5, "carts", Blob.utf8("b"), 2, REPLIES),
                new ReadSlice(
                    1,
                    63,
                    5,
                    new Bucket("carts", Blob.utf8("b")),
                    Blob.utf8("k"),
                    300,
                    7,
                    2,
                    REPLIES),
                new SliceRead(1, ANN, List.of(new SliceEntry(Blob.utf8("k"), true, 9)), 300),
                new RangeRead(
                    1,
                    ANN,
                    List.of(RangeEntry.of(Blob.utf8("k"), TWO), RangeEntry.omitted(Blob.utf8("l"))),
                    false),
                new SearchPartitions(
                    SEARCH,
                    List.of(new Target(1, 63, 5), new Target(-2, 300, 6)),
                    false,
                    2,
                    REPLIES),
                new TermsOfNode(
                    ANN,
                    List.of(
                        new TermsOfNode.Part(1, List.of(TAGGED)),
                        new TermsOfNode.Part(-2, List.of())),
                    TAGGED,
                    false,
                    Set.of()),
                new TermsFound(1, ANN, new IndexPage(List.of(TAGGED), TAGGED, false)),
                new TermsFound(1, ANN, new IndexPage(List.of(), TAGGED, true)),
                new LimitExceeded(1, ANN, Blob.utf8("a")),
                new Fenced(1, ANN),
                new ChangeProtocol.ReadChanges(
                    1, CART.bucket(), -7, LOGGED, 300, 2, refOfPeer("replies#7")),
                new ChangeProtocol.ChangesRead(
                    1,
                    ANN,
                    3,
                    new LogPage(
                        -7,
                        true,
                        LogPosition.BEGINNING,
                        List.of(new LogPage.Entry(LOGGED, 9, Blob.utf8("k"))),
                        LOGGED,
                        false,
                        true)),
                new ChangeProtocol.ChangesRefused(1, ANN, ChangeProtocol.Reason.NOT_LOGGED),
                new ChangeProtocol.ChangesRefused(1, ANN, ChangeProtocol.Reason.STORE_FAILED),
                new VoteProtocol.Prepare(
                    1, 63, 5, CART, 300, 1 << 14, VoteProtocol.Prepare.CONSISTENT, 2, REPLIES),
                new VoteProtocol.Accept(
                    1,
                    63,
                    5,
                    CART,
                    Ballots.proposal(300, 7, new HybridTime(7), RICH),
                    new ReplicationPolicy(3, Reconciliation.HIGHEST_BALLOT),
                    2,
                    REPLIES),
                new VoteProtocol.GetPromise(1, 63, 5, 2, REPLIES),
                new VoteProtocol.Promised(1, ANN, TWO, true, 1 << 20),
                new VoteProtocol.Outbid(1, ANN, Floor.of(1L << 40)),
                new VoteProtocol.HighestPromise(1, ANN, Floor.of(1L << 40)),
                new MatchingFound(1, ANN, ENTRIES),
                new RecordPage(1, ANN, COPIES, Blob.utf8("last"), false, 1 << 20, 1L << 40),
                new RecordPage(1, ANN, List.of(), Blob.EMPTY, true, 0, -1),
                new Merge(
                    Long.MAX_VALUE,
                    0,
                    CART,
                    TWO,
                    new ReplicationPolicy(2, Reconciliation.LAST_WRITE_WINS),
                    MergeCause.HANDOFF,
                    Durability.SYNC,
                    -1,
                    REPLIES),
                new Merge(
                    -1,
                    1,
                    CART,
                    Siblings.NONE,
                    new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
                    MergeCause.WRITE,
                    Durability.BUFFERED,
                    0,
                    KIT.system().ignoreRef()),
                new KeyRead(
                    2,
                    ANN,
                    Siblings.NONE,
                    new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
                    true),
                new KeyRead(
                    3, ANN, TWO, new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS), true),
                new DigestRead(3, ANN, -7, 0),
                new Stored(4, ANN),
                new GetRoots(1, 5, 2, REPLIES),
                new GetBranches(1, 5, 3, List.of(TreeNode.ROOT, new TreeNode(1, 31)), 2, REPLIES),
                new GetLeaves(1, 5, 3, List.of(0, 1023), 5, 8, 2, REPLIES),
                new SyncMatching(1, 5, ENTRIES, 2, REPLIES),
                new ReapTombstones(1, 5, ENTRIES, 2, REPLIES),
                new Roots(1, ANN, new TreeMap<>(Map.of(1, -1L, 100, 2L))),
                new Branches(1, ANN, List.of(new Branch(TreeNode.ROOT, List.of(-1L, 0L, 7L)))),
                new Leaves(1, ANN, ENTRIES),
                new MatchingSynced(1, ANN, ENTRIES),
                new TombstonesReaped(1, ANN, 64),
                new HintProtocol.StoreHint(
                    1,
                    ANN,
                    63,
                    VnodeProtocol.UNFENCED,
                    CART,
                    TWO,
                    new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
                    Durability.SYNC,
                    2,
                    REPLIES),
                new HintProtocol.GetHints(1, 63, CART, Long.MAX_VALUE, 2, REPLIES),
                new HintProtocol.CountHints(1, 63, 0, 2, KIT.system().ignoreRef()),
                new HintProtocol.HintsCounted(1, ANN, 1L << 40),
                new HintProtocol.RepairRange(63, KIT.system().ignoreRef()),
                new HintProtocol.RangeRepaired(ANN, 63),
                new ForwardedWrite(5, plan(RICH), 1_700_000_000_000L, ANSWERS),
                new ForwardedWrite(5, plan(RICH.expiring(new Expiry.After(9))), 2, ANSWERS),
                new KeyRead(
                    3, ANN, FADING, new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS), true),
                new ForwardedWrite(6, plan(new Tombstone()), 0, ANSWERS),
                new ForwardedWrite(6, plan(INCREMENT), 0, ANSWERS),
                new KeyRead(
                    3, ANN, COUNTER, new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS), true),
                new ForwardedWrite(7, moving(plan(RICH)), 0, ANSWERS),
                new ForwardedWrite(
                    7,
                    plan(RICH).with(WriteIdentity.first(new HybridTime(7), -1).repeated()),
                    0,
                    ANSWERS),
                new WriteAnswered(
                    7, ANN, new WriteOutcome.Written(TWO, new Context(TWO.seen(), "bob"))),
                new WriteAnswered(8, ANN, new WriteOutcome.NothingToDelete())));
    all.addAll(ConsensusMessages.all());
    for (Reason why : Reason.values()) all.add(new Refused(9, ANN, why));
    for (Refusal why : refusals()) {
      all.add(new WriteAnswered(10, ANN, new WriteOutcome.Refused(why)));
    }
    return all;
  }

  /** Released nodes send these without their last field. */
  private static List<WireMessage> messagesWithOptionalField() {
    return List.of(
        new Stored(4, ANN, Optional.of(new LaterWrite(new HybridTime(7), VersionVector.EMPTY))),
        new WriteAnswered(
            4,
            ANN,
            new WriteOutcome.Written(Siblings.NONE, Context.NONE, Optional.of(new HybridTime(7)))),
        new VoteProtocol.Prepare(1, 63, 5, CART, 300, 0, 7, 2, REPLIES),
        new VoteProtocol.Accept(
            1,
            63,
            5,
            CART,
            ConsensusMessages.proposal(),
            new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS),
            2,
            REPLIES),
        new VoteProtocol.Outbid(1, ANN, new Floor(9, new HybridTime(7))),
        new VoteProtocol.HighestPromise(1, ANN, new Floor(9, new HybridTime(7))),
        new ConsensusProtocol.Decided(
            new ConsensusProtocol.Address(ANN, -7), 9, Decision.Refused.UNKNOWN, true),
        new TermsOfNode(
            ANN,
            List.of(
                new TermsOfNode.Part(1, List.of(TermEntry.START)),
                new TermsOfNode.Part(2, List.of(TAGGED))),
            TAGGED,
            true,
            Set.of(TAGGED)),
        new TermsFound(1, ANN, new IndexPage(List.of(TAGGED), TAGGED, false, Set.of(TAGGED))),
        new HintProtocol.CountHints(1, 63, 1L << 62, 2, KIT.system().ignoreRef()),
        new HintProtocol.StoreHint(
            1, ANN, 63, 6, CART, TWO, ReplicationPolicy.NONE, Durability.SYNC, 2, REPLIES),
        new SearchPartitions(SEARCH, List.of(new Target(1, 63, 5)), true, 2, REPLIES),
        new Get(1, 63, 5, CART, 16 << 10, 2, REPLIES),
        new DigestRead(3, ANN, -7, 1 << 20),
        new HintProtocol.GetHints(1, 63, CART, 1 << 14, 2, REPLIES));
  }

  private static List<WireMessage> batches() {
    ActorRef<VnodeProtocol.Reply> ignore = KIT.system().ignoreRef();
    return List.of(
        new Bundle(List.of(new Get(1, 63, CART, 2, ignore))),
        new BundleAnswered(1, ANN, List.of(new Stored(4, ANN))),
        new CommandBatch(
            List.of(
                new Get(1, 63, CART, 2, ignore),
                new Merge(
                    1,
                    63,
                    CART,
                    Siblings.of(MILK),
                    new ReplicationPolicy(2, Reconciliation.LAST_WRITE_WINS),
                    MergeCause.HANDOFF,
                    Durability.SYNC,
                    2,
                    ignore))),
        new ReplyBatch(
            List.of(
                new TermsFound(1, ANN, new IndexPage(List.of(TAGGED), TAGGED, true)),
                new Refused(2, ANN, Reason.UNVERIFIED))),
        new ReplyBatch(List.of(new DigestRead(4, ANN, -2, 0), new Stored(4, ANN))),
        new ReplyBatch(
            List.of(
                new KeyRead(3, ANN, TWO, ReplicationPolicy.NONE, true),
                new DigestRead(3, ANN, -7, 0),
                new Stored(4, ANN))));
  }

  /** A ref with the same text in each run. No test sends to it. */
  private static <M> ActorRef<M> refOfPeer(String path) {
    return ActorRefResolver.get(KIT.system())
        .resolveActorRef("pekko://gramme@127.0.0.1:1/user/" + path);
  }

  private static List<Refusal> refusals() {
    return List.of(
        new Refusal.Unsatisfied(Requirement.PW, 1, 2),
        new Refusal.Unsatisfied(Requirement.R, 1, 2, List.of(ANN)),
        new Refusal.TimedOut(),
        new Refusal.CheckFailed(2),
        new Refusal.ExceedsIndex("a"),
        new Refusal.Overloaded("busy"),
        new Refusal.DiskError(Refusal.DiskError.Kind.FULL),
        new Refusal.QuorumExceedsReplicas(3),
        new Refusal.TooManySiblings(100),
        new Refusal.ObjectTooLarge(1L << 40),
        new Refusal.NotReady("starting"),
        new Refusal.RingChanged(),
        new Refusal.WrongDataType(),
        new Refusal.StateTooLarge(1L << 40),
        new Refusal.OutcomeUnknown(),
        new Refusal.WrongTime(new HybridTime(7)),
        new Refusal.ContextOutdated(),
        new Refusal.ConditionFailed(4711, 1L << 40),
        new Refusal.NoMajority("bob is down"),
        new Refusal.FailedOnDisk());
  }

  private static WritePlan moving(WritePlan plan) {
    return new WritePlan(
        plan.key(),
        plan.partition(),
        new ReplicaSet(
            plan.primaries(),
            List.of(new Group(List.of(0, 1)), new Group(List.of(2, 1))),
            List.of(new NodeId("eve")),
            (7L << 2) | 1),
        plan.fallbacks(),
        plan.seen(),
        plan.payload(),
        plan.identity(),
        plan.needs(),
        plan.policy(),
        plan.durability(),
        plan.syncedReplicas());
  }

  private static WritePlan plan(io.gramme.core.model.Payload payload) {
    return new WritePlan(
            CART,
            63,
            List.of(ANN, new NodeId("bob"), new NodeId("cat")),
            List.of(new NodeId("dan")),
            TWO.seen(),
            payload,
            Stream.of(Requirement.values()).map(each -> new Need(each, each.ordinal())).toList(),
            new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
            Durability.OS,
            1)
        .with(WriteIdentity.first(new HybridTime(7), -1));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void readsBackEqualMessageFromArray(WireMessage message) {
    BinarySerializer wire = serializerOf(message);
    assertThat(wire.fromBinary(wire.toBinary(message), wire.manifest(message))).isEqualTo(message);
  }

  @ParameterizedTest
  @MethodSource("messages")
  void readsBackEqualMessageFromTransportBuffer(WireMessage message) {
    BinarySerializer wire = serializerOf(message);
    ByteBuffer buffer = ByteBuffer.allocateDirect(4_096).order(ByteOrder.LITTLE_ENDIAN);
    buffer.putInt(17);
    wire.toBinary(message, buffer);
    assertThat(buffer.order()).isEqualTo(ByteOrder.LITTLE_ENDIAN);
    buffer.flip();
    assertThat(buffer.getInt()).isEqualTo(17);
    byte[] written = new byte[buffer.remaining()];
    buffer.duplicate().get(written);
    assertThat(written).isEqualTo(wire.toBinary(message));
    assertThat(wire.fromBinary(buffer, wire.manifest(message))).isEqualTo(message);
    assertThat(buffer.hasRemaining()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "FULL, the replica's disk is full",
    "FAILING, the replica's store failed",
    "DAMAGED, the replica's record of this key is damaged"
  })
  void sendsDiskErrorAsOverloadOfReleasedNodes(Refusal.DiskError.Kind kind, String released) {
    var error = new WriteAnswered(1, ANN, new WriteOutcome.Refused(new Refusal.DiskError(kind)));
    var overload =
        new WriteAnswered(1, ANN, new WriteOutcome.Refused(new Refusal.Overloaded(released)));
    BinarySerializer wire = serializerOf(error);
    assertThat(wire.toBinary(error)).isEqualTo(wire.toBinary(overload));
    assertThat(wire.fromBinary(wire.toBinary(overload), wire.manifest(error))).isEqualTo(error);
  }

  @Test
  void readsMessagesWithoutFieldsUnknownToReleasedNodes() {
    for (WireMessage message : messagesWithOptionalField()) {
      BinarySerializer wire = serializerOf(message);
      assertThat(wire.fromBinary(wire.toBinary(message), wire.manifest(message)))
          .isEqualTo(message);
    }
  }

  @ParameterizedTest
  @MethodSource("messages")
  void rejectsTruncatedMessage(WireMessage message) {
    BinarySerializer wire = serializerOf(message);
    byte[] all = wire.toBinary(message);
    for (int length = 0; length < all.length; length++) {
      byte[] some = Arrays.copyOf(all, length);
      assertThatThrownBy(() -> wire.fromBinary(some, wire.manifest(message)))
          .isInstanceOf(RuntimeException.class)
          .hasMessageMatching("(?s).+");
    }
  }

  /** A damaged length must be rejected, or each attempt would allocate gigabytes. */
  @ParameterizedTest
  @MethodSource("messages")
  void readsOrRejectsRandomBytes(WireMessage message) {
    BinarySerializer wire = serializerOf(message);
    Random random = new Random(42);
    for (int i = 0; i < 100; i++) {
      byte[] junk = wire.toBinary(message);
      for (int j = 0; j < 3; j++) junk[random.nextInt(junk.length)] = (byte) random.nextInt();
      try {
        assertThat(wire.fromBinary(junk, wire.manifest(message))).isInstanceOf(WireMessage.class);
      } catch (RuntimeException e) {
        assertThat(e.getMessage()).isNotBlank();
      }
    }
  }

  /**
   * An earlier version ignores the added field and returns the whole value, which a later version
   * can read.
   */
  @Test
  void addedFieldFollowsFieldsOfEarlierVersion() {
    Get whole = new Get(1, 63, 5, CART, 2, REPLIES);
    Get digest = new Get(1, 63, 5, CART, 16 << 10, 2, REPLIES);
    byte[] added = VNODE.toBinary(digest);
    byte[] before = VNODE.toBinary(whole);
    assertThat(VNODE.fromBinary(added, "g")).isEqualTo(digest);
    assertThat(Arrays.copyOf(added, before.length)).isEqualTo(before);
    ByteBuffer buffer = ByteBuffer.allocateDirect(4_096).order(ByteOrder.LITTLE_ENDIAN);
    VNODE.toBinary(digest, buffer);
    buffer.flip();
    assertThat(VNODE.fromBinary(buffer, "g")).isEqualTo(digest);
    assertThat(buffer.hasRemaining()).isFalse();
  }

  @Test
  void rejectsBatchWithOtherMessagesThanThoseOfClients() {
    byte[] alone = VNODE.toBinary(new GetRoots(1, 63, 2, REPLIES));
    ByteWriter batch = ByteWriter.growing(64).writeVarLong(1).writeText("R");
    byte[] roots = batch.writeInt(alone.length).writeRaw(alone).toByteArray();
    assertThatThrownBy(() -> VNODE.fromBinary(roots, "Q")).hasMessageContaining("'R'");
    assertThatThrownBy(() -> VNODE.fromBinary(roots, "q")).hasMessageContaining("'R'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "?", "z", "get"})
  void errorNamesUnknownLetter(String letter) {
    for (BinarySerializer wire : List.of(VNODE, COORDINATION, HINTS)) {
      assertThatThrownBy(() -> wire.fromBinary(new byte[64], letter))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("'" + letter + "'");
    }
  }

  @Test
  void rejectsTwoFormatsWithOneLetter() {
    var stored = Format.format("s", Stored.class, (it, out) -> {}, in -> new Stored(1, ANN));
    var fenced = Format.format("s", Fenced.class, (it, out) -> {}, in -> new Fenced(1, ANN));
    assertThatThrownBy(() -> new FormatTable<String, WireMessage>("reply", List.of(stored, fenced)))
        .hasMessage("reply 's' has two formats");
  }

  @Test
  void rejectsMessagesThatStayInsideNode() {
    for (WireMessage local : LOCAL)
      assertThatThrownBy(() -> VNODE.manifest(local)).isInstanceOf(IllegalArgumentException.class);
  }

  /** The other tests write and read each listed message, so each needs a format. */
  @Test
  void listsEveryWireMessage() throws Exception {
    Set<String> listed =
        messages().stream().map(each -> each.getClass().getName()).collect(Collectors.toSet());
    LOCAL.forEach(local -> listed.add(local.getClass().getName()));
    batches().forEach(batch -> listed.add(batch.getClass().getName()));
    assertThat(Implementations.of(WireMessage.class)).isEqualTo(listed);
  }

  @Test
  void listsEveryRefusal() {
    // Only reads have this refusal, and no read is forwarded.
    Stream<Refusal> local = Stream.of(new Refusal.TokenUnsatisfied(List.of()));
    assertThat(Stream.concat(refusals().stream(), local).<Class<?>>map(Object::getClass))
        .containsOnly(Refusal.class.getPermittedSubclasses());
  }

  @Test
  void writesGoldenBytesOfEveryMessage() throws IOException {
    assertThat(goldenLines())
        .containsAll(sent().stream().map(WireProtocolTest::goldenLine).toList());
  }

  @Test
  void readsGoldenBytesOfEveryMessage() throws IOException {
    List<Object> read = new ArrayList<>();
    for (String line : goldenLines()) {
      String[] parts = line.split(" ");
      byte[] bytes = HexFormat.of().parseHex(parts[2]);
      int serializer = Integer.parseInt(parts[0]);
      read.add(SerializationExtension.get(SYSTEM).deserialize(bytes, serializer, parts[1]).get());
    }
    assertThat(read).containsExactlyInAnyOrderElementsOf(sent());
  }

  private static List<WireMessage> sent() {
    return Stream.of(messages(), messagesWithOptionalField(), batches())
        .<WireMessage>flatMap(List::stream)
        .toList();
  }

  /** A line has serializer, letter and bytes. Lines are added, and never changed. */
  private static List<String> goldenLines() throws IOException {
    try (InputStream in = WireProtocolTest.class.getResourceAsStream("/golden/wire-messages.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
    }
  }

  private static String goldenLine(WireMessage message) {
    var wire = serializerOf(message);
    String hex = HexFormat.of().formatHex(wire.toBinary(message));
    return wire.identifier() + " " + wire.manifest(message) + " " + hex;
  }

  /**
   * Messages with the bytes that released versions send and expect. A change here changes the
   * protocol.
   */
  static List<Arguments> golden() {
    return List.of(
        Arguments.of(
            new KeyRead(3, ANN, TWO, new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS), true),
            "f",
            "000000000000000303616e6e0300010200000000000000090101000000000000000100000000"
                + "0000000302000000000000000101fffffffffffffffbac02000000000000000700000a746578"
                + "742f706c61696e00046d696c6b"),
        Arguments.of(
            new Roots(1, ANN, new TreeMap<>(Map.of(3, -2L))),
            "o",
            "000000000000000103616e6e0103fffffffffffffffe"),
        Arguments.of(
            new GetLeaves(1, 63, 3, List.of(5, 1023), 1, 4, 2, KIT.system().ignoreRef()),
            "L",
            "00000000000000013f00000000000000021470656b6b6f3a2f2f6c6f63616c2f69676e6f7265"
                + "030205ff070104"),
        Arguments.of(
            new Leaves(1, ANN, List.of(new LeafEntry(Key.of("b", "k"), 9))),
            "l",
            "000000000000000103616e6e010764656661756c740162016b0000000000000009"),
        Arguments.of(new Stored(4, ANN), "s", "000000000000000403616e6e"),
        Arguments.of(
            new DigestRead(4, ANN, -2, 0), "d", "000000000000000403616e6efffffffffffffffe"),
        Arguments.of(
            new Get(1, 63, 5, CART, 16 << 10, 2, KIT.system().ignoreRef()),
            "g",
            "00000000000000013f00000000000000021470656b6b6f3a2f2f6c6f63616c2f69676e6f7265"
                + "0000000000000005087369626c696e67730200ff0b416e6e73204bc3b6726265808001"),
        Arguments.of(
            new Refused(9, ANN, Reason.OBJECT_TOO_LARGE), "r", "000000000000000903616e6e08"),
        Arguments.of(
            new Get(1, 63, CART, 2, KIT.system().ignoreRef()),
            "g",
            "00000000000000013f00000000000000021470656b6b6f3a2f2f6c6f63616c2f69676e6f7265"
                + "7fffffffffffffff087369626c696e67730200ff0b416e6e73204bc3b6726265"),
        Arguments.of(
            new Merge(
                1,
                63,
                CART,
                Siblings.of(MILK),
                new ReplicationPolicy(2, Reconciliation.LAST_WRITE_WINS),
                MergeCause.HANDOFF,
                Durability.SYNC,
                2,
                KIT.system().ignoreRef()),
            "m",
            "00000000000000013f00000000000000021470656b6b6f3a2f2f6c6f63616c2f69676e6f7265"
                + "7fffffffffffffff087369626c696e67730200ff0b416e6e73204bc3b6726265020102020"
                + "1fffffffffffffffbac02000000000000000700000a746578742f706c61696e00046d696c6b"),
        Arguments.of(
            new Fence(1, 63, 5 << 2 | 1, 2, KIT.system().ignoreRef()),
            "E",
            "00000000000000013f00000000000000021470656b6b6f3a2f2f6c6f63616c2f69676e6f7265"
                + "0000000000000015"),
        Arguments.of(
            new FetchRecords(1, 63, Blob.utf8("a"), 300, 1, 100, 2, KIT.system().ignoreRef()),
            "S",
            "00000000000000013f00000000000000021470656b6b6f3a2f2f6c6f63616c2f69676e6f7265"
                + "0161ac020164"),
        Arguments.of(
            new ListNames(
                1, 63, "t", Blob.utf8("b"), Blob.utf8("a"), 300, 2, KIT.system().ignoreRef()),
            "K",
            "00000000000000013f00000000000000021470656b6b6f3a2f2f6c6f63616c2f69676e6f7265"
                + "017401620161ac02"),
        Arguments.of(
            new NamesListed(1, ANN, List.of(Blob.utf8("k")), Blob.utf8("l"), false, true),
            "k",
            "000000000000000103616e6e01016b016c0001"),
        Arguments.of(
            new RecordPage(1, ANN, List.of(COPIES.get(1)), Blob.utf8("a"), true, 12, -1),
            "i",
            "000000000000000103616e6e010764656661756c740162016b01010001610"
                + "10cffffffffffffffff"),
        Arguments.of(
            new ForwardedWrite(5, moving(plan(RICH)), 6, KIT.system().ignoreRef()),
            "I",
            "000000000000000500000000000000061470656b6b6f3a2f2f6c6f63616c2f69676e6f726508"
                + "7369626c696e67730200ff0b416e6e73204bc3b67262653f0303616e6e03626f620363617402"
                + "0200010202010103657665000000000000001d010364616e0300000000000000030200000000"
                + "000000010000000000000009010100000000000000fffffffffffffffbac0200000000000000"
                + "070019746578742f706c61696e3b20636861727365743d7574662d38010f782d7269616b2d6d"
                + "6574612d77686f08c3a46e6e6368656e030102030600000101020203030404050503000101"
                + "0000000000000007000007ffffffffff00"),
        Arguments.of(
            new WriteAnswered(
                7, ANN, new WriteOutcome.Written(TWO, new Context(TWO.seen(), "bob"))),
            "a",
            "000000000000000703616e6e0002000000000000000901010000000000000001000000000000"
                + "000302000000000000000101fffffffffffffffbac02000000000000000700000a746578742f"
                + "706c61696e00046d696c6b03626f620300000000000000030200000000000000010000000000"
                + "000009010100000000000000fffffffffffffffbac020000000000000007"));
  }

  @ParameterizedTest
  @MethodSource("golden")
  void bytesAreStableAcrossReleases(WireMessage message, String letter, String hex) {
    BinarySerializer wire = serializerOf(message);
    assertThat(wire.manifest(message)).isEqualTo(letter);
    assertThat(HexFormat.of().formatHex(wire.toBinary(message))).isEqualTo(hex);
    assertThat(wire.fromBinary(HexFormat.of().parseHex(hex), letter)).isEqualTo(message);
  }

  /** The serializer that the configuration binds to the message. */
  private static BinarySerializer serializerOf(WireMessage message) {
    Serializer configured = SerializationExtension.get(SYSTEM).findSerializerFor(message);
    return (BinarySerializer) configured;
  }
}
