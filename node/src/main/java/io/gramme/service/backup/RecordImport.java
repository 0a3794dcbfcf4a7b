package io.gramme.service.backup;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.AddressBook;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally;
import io.gramme.core.ring.Ring;
import io.gramme.documents.ImportedRecords;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintProtocol.RequireRepair;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Merge;
import io.gramme.replica.vnode.VnodeProtocol.MergeCause;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.data.Buckets;
import io.gramme.service.data.MarkedFeature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Imports the records of a backup into the ring. All reachable replicas merge each record, and a
 * quorum must store it. A range repair is recorded for each other replica. The import creates no
 * versions, and discards no siblings that it receives. A conditional batch goes to consensus
 * rounds.
 *
 * @param view holds the ring, the buckets and the peers
 * @param vnodes the vnodes of all nodes
 * @param hints ref of this node's hints, which record range repairs
 * @param admission grants slices for background work
 * @param buckets records the features that the imported records use
 * @param rounds implements {@link ConditionalWrites#write}
 * @param system the actor system
 */
public record RecordImport(
    NodeView view,
    NodeRefs<VnodeProtocol.Command> vnodes,
    ActorRef<HintProtocol.Command> hints,
    ActorRef<Admission.Command> admission,
    Buckets buckets,
    Function<RecordBatch, CompletionStage<List<Optional<Refusal>>>> rounds,
    ActorSystem<?> system) {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Implements {@link Backups#take}. */
  public CompletionStage<AdminResult> take(RecordBatch batch) {
    Optional<Ring> ring = view.ring().filter(known -> view.membershipStatus().mayServe());
    Optional<BucketCatalog> catalog = view.catalog();
    if (ring.isEmpty() || catalog.isEmpty())
      return CompletableFuture.completedStage(
          AdminResult.refused("this node cannot import records: " + view.whyNotReady()));
    List<PendingRecord> records = new ArrayList<>();
    for (RecordBatch.Item item : batch.items()) {
      Optional<BucketProperties> bucket = catalog.get().of(item.key().bucket());
      if (bucket.isEmpty())
        return CompletableFuture.completedStage(
            AdminResult.refused(
                "there is no bucket type "
                    + item.key().bucket().type()
                    + " in this ring: create it with its old properties, then continue"));
      Optional<String> problem = new BucketFit(item, bucket.get(), batch.isConditional()).problem();
      if (problem.isPresent())
        return CompletableFuture.completedStage(AdminResult.refused(problem.get()));
      records.add(new PendingRecord(item, ring.get(), bucket.get()));
    }
    if (batch.isConditional())
      return whenAdmitted(() -> rounds.apply(batch).thenApply(this::conditionalResult));
    Supplier<CompletionStage<AdminResult>> merges = () -> all(records);
    return using(
        MarkedFeature.OLD_COUNTERS,
        batch.items().stream().anyMatch(BucketFit::isOldCounter),
        () ->
            using(
                MarkedFeature.EXPIRING_STATES,
                batch.items().stream().anyMatch(item -> item.siblings().hasExpiringState()),
                () -> whenAdmitted(merges)));
  }

  private CompletionStage<AdminResult> using(
      MarkedFeature feature, boolean isUsed, Supplier<CompletionStage<AdminResult>> work) {
    if (!isUsed) return work.get();
    return feature
        .obstacle(buckets)
        .thenCompose(obstacle -> obstacle.map(RecordImport::refused).orElseGet(work));
  }

  private static CompletionStage<AdminResult> refused(MarkedFeature.Obstacle obstacle) {
    return obstacle.kind() == MarkedFeature.Obstacle.Kind.RETRY
        ? noAnswer("the journal of this node")
        : CompletableFuture.completedStage(AdminResult.refused(obstacle.sentence()));
  }

  private CompletionStage<AdminResult> whenAdmitted(Supplier<CompletionStage<AdminResult>> work) {
    return admitted()
        .thenCompose(
            isAdmitted -> isAdmitted ? work.get() : noAnswer("the admission control of this node"));
  }

  private CompletionStage<Boolean> admitted() {
    return AskPattern.<Admission.Command, Admission.Answer>ask(
            admission,
            replyTo -> new Admission.Ask(WorkKind.TRANSFER, replyTo),
            TIMEOUT,
            system.scheduler())
        .handle((answer, failure) -> failure == null && answer instanceof Admission.Granted);
  }

  private static CompletionStage<AdminResult> noAnswer(String who) {
    return CompletableFuture.completedStage(new AdminResult.NoAnswer(who));
  }

  private CompletionStage<AdminResult> all(List<PendingRecord> records) {
    List<CompletableFuture<Outcome>> outcomes = records.stream().map(PendingRecord::store).toList();
    return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
        .thenApply(done -> result(outcomes.stream().map(CompletableFuture::join).toList()));
  }

  private AdminResult result(List<Outcome> outcomes) {
    List<RequireRepair> repairs = outcomes.stream().flatMap(Outcome::repairs).distinct().toList();
    repairs.forEach(hints::tell);
    Optional<Outcome> failed = outcomes.stream().filter(each -> !each.hasQuorum()).findFirst();
    if (failed.isPresent()) return failed.get().failure();
    return imported(
        outcomes.size(),
        repairs.stream().map(each -> each.target().value()).distinct().sorted().toList());
  }

  /** An unknown outcome is no success. */
  private AdminResult conditionalResult(List<Optional<Refusal>> outcomes) {
    List<Refusal> refusals = outcomes.stream().flatMap(Optional::stream).toList();
    return refusals.stream().allMatch(Refusal.ConditionFailed.class::isInstance)
        ? imported(outcomes.size() - refusals.size(), List.of())
        : new AdminResult.NoAnswer("a majority of the replicas of a consistent key");
  }

  private AdminResult imported(int records, List<String> pendingRepair) {
    return new AdminResult.Done(
        new ImportedRecords(
            "Imported " + records + " records.",
            records,
            pendingRepair,
            view.self().map(self -> self.directoryId() + "." + self.startCount()),
            records == 0 ? view.ring().map(this::directories) : Optional.empty()));
  }

  private List<String> directories(Ring ring) {
    AddressBook addresses = view.state().addresses();
    return ring.participants().stream()
        .flatMap(member -> addresses.of(member).stream())
        .map(NodeAddress::directoryId)
        .toList();
  }

  /** The response of a replica to a merge. */
  private enum Merged {
    STORED,
    DISK_FULL,
    FAILED;

    static Merged of(VnodeProtocol.Reply reply) {
      if (reply instanceof VnodeProtocol.Stored) return STORED;
      return reply instanceof VnodeProtocol.Refused refused
              && refused.why() == VnodeProtocol.Reason.DISK_FULL
          ? DISK_FULL
          : FAILED;
    }
  }

  /**
   * The result for one record.
   *
   * @param missed the primaries that have not stored it, with their responses
   */
  private record Outcome(
      Bucket bucket, int partition, boolean hasQuorum, SortedMap<NodeId, Merged> missed) {

    Stream<RequireRepair> repairs() {
      return missed.keySet().stream().map(node -> new RequireRepair(node, partition));
    }

    /** A retry does not help while a disk is full. */
    AdminResult failure() {
      String quorum =
          "a quorum for the bucket " + bucket.type() + "/" + new Excerpt(bucket.name().text());
      String full = nodesWith(Merged.DISK_FULL);
      return missed.containsValue(Merged.FAILED)
          ? new AdminResult.NoAnswer(nodesWith(Merged.FAILED) + ", which " + quorum + " needs,")
          : AdminResult.refused("the disk of " + full + " is full, and " + quorum + " needs it");
    }

    private String nodesWith(Merged response) {
      return missed.keySet().stream()
          .filter(node -> missed.get(node) == response)
          .map(NodeId::value)
          .collect(Collectors.joining(" or "));
    }
  }

  /** The import of one record. */
  private final class PendingRecord {

    private final RecordBatch.Item item;
    private final int partition;
    private final ReplicaSet replicas;
    private final ReplicationPolicy policy;
    private final Durability durability;

    PendingRecord(RecordBatch.Item item, Ring ring, BucketProperties bucket) {
      this.item = item;
      this.partition = ring.partitionOf(item.key());
      this.replicas = ReplicaSet.of(ring, partition, bucket.replicas());
      this.policy = new ReplicationPolicy(bucket.replicas(), reconciliation(bucket));
      this.durability =
          bucket.durability() == Durability.BUFFERED ? Durability.OS : bucket.durability();
    }

    /** A bucket can have siblings from a time when it kept them. Its next write resolves them. */
    private Reconciliation reconciliation(BucketProperties bucket) {
      if (bucket.isConsistent()) return Reconciliation.HIGHEST_BALLOT;
      return bucket.keepsSiblings() || item.siblings().size() > 1
          ? Reconciliation.KEEP_SIBLINGS
          : Reconciliation.LAST_WRITE_WINS;
    }

    /** Stores the record. During a transfer, both the old and the new replicas need a quorum. */
    CompletableFuture<Outcome> store() {
      for (NodeId learner : replicas.learners()) sendMerge(learner);
      List<CompletableFuture<Merged>> responses = new ArrayList<>();
      for (NodeId primary : replicas.primaries())
        responses.add(sendMerge(primary).toCompletableFuture());
      return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
          .thenApply(done -> outcome(responses.stream().map(CompletableFuture::join).toList()));
    }

    private Outcome outcome(List<Merged> responses) {
      int required = Quorum.QUORUM.among(replicas.replicas());
      Tally tally =
          Tally.of(
              List.of(new Tally.Need(Requirement.W, required)),
              responses.size(),
              replicas.groups());
      SortedMap<NodeId, Merged> missed = new TreeMap<>();
      for (int slot = 0; slot < responses.size(); slot++) {
        if (responses.get(slot) == Merged.STORED) tally = tally.agree(slot, true);
        else missed.put(replicas.primaries().get(slot), responses.get(slot));
      }
      boolean hasQuorum = tally.status() == Tally.Status.REACHED;
      return new Outcome(item.key().bucket(), partition, hasQuorum, missed);
    }

    private CompletionStage<Merged> sendMerge(NodeId replica) {
      return ref(replica)
          .map(
              ref ->
                  AskPattern.<VnodeProtocol.Command, VnodeProtocol.Reply>ask(
                          ref, this::merge, TIMEOUT, system.scheduler())
                      .handle(
                          (reply, failure) -> failure == null ? Merged.of(reply) : Merged.FAILED))
          .orElse(CompletableFuture.completedStage(Merged.FAILED));
    }

    private Merge merge(ActorRef<VnodeProtocol.Reply> replyTo) {
      return new Merge(
          0,
          partition,
          replicas.stamp(),
          item.key(),
          item.siblings(),
          policy,
          MergeCause.ANTI_ENTROPY,
          durability,
          view.nowMillis() + TIMEOUT.toMillis(),
          replyTo);
    }
  }

  private Optional<ActorRef<VnodeProtocol.Command>> ref(NodeId node) {
    boolean isSelf = view.self().filter(self -> self.id().equals(node)).isPresent();
    Peers peers = view.peers();
    return isSelf || peers.isReachable(node) ? vnodes.find(node, peers) : Optional.empty();
  }
}
