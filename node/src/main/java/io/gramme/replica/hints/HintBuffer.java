package io.gramme.replica.hints;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.documents.HintStatus;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.stats.Backlogs;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.hints.HintProtocol.CreateHintedVersion;
import io.gramme.replica.hints.HintProtocol.StoreHint;
import io.gramme.replica.hints.HintRules.ClusterView;
import io.gramme.replica.hints.HintRules.Decision;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.storage.records.DamagedHint;
import io.gramme.storage.records.HintStore;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that stores and delivers the hints of one target. No other component writes them.
 *
 * <p>It reads the disk in its own thread, so it runs on a dispatcher for blocking calls. The
 * response to a write comes from the thread of the storage writer.
 */
final class HintBuffer extends AbstractBehavior<HintBuffer.Command> {

  sealed interface Command {}

  record StoreRequested(StoreHint message) implements Command {}

  record CreateRequested(CreateHintedVersion message) implements Command {}

  /** A periodic tick with the current view of the cluster. */
  record Tick(ClusterView view, Peers peers) implements Command {}

  /** The write that records a range repair of the target ended. */
  record RepairRecorded(long request, boolean isWritten) implements Command {}

  /** The write that records the repair for a damaged hint ended. */
  record DamageRecorded(DamagedHint hint, boolean isWritten) implements Command {}

  /** The removal of a damaged hint ended. */
  record DamageRemoved(DamagedHint hint, boolean isStored) implements Command {}

  /** The write or removal of a hint ended. If it failed, the content on disk is uncertain. */
  record WriteEnded(HintPosition position, boolean isRemoval, boolean isStored)
      implements Command {}

  private record AdmissionAnswered(Admission.Answer answer) implements Command {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  /**
   * The dependencies of a buffer. They survive a restart of the buffer.
   *
   * @param dependencies what all buffers share
   * @param budget the size of all hints of the node
   * @param usage the size of this target's hints
   * @param board receives the state of the delivery
   * @param ref the actor that starts the buffers
   */
  record Dependencies(
      HintBuffers.Dependencies dependencies,
      NodeId target,
      HintBudget budget,
      HintUsage usage,
      HintBoard board,
      ActorRef<HintBuffers.Command> ref) {}

  private static final Logger LOG = LoggerFactory.getLogger(HintBuffer.class);

  private final HintBuffers.Dependencies dependencies;
  private final ThisNode node;
  private final NodeId target;
  private final HintBudget budget;
  private final HintUsage usage;
  private final HintBoard board;
  private final ActorRef<HintBuffers.Command> ref;
  private final TargetHints targetHints;
  private final BufferPorts ports;
  private final HintDelivery delivery;
  private long refusedAtLastTick;

  static Behavior<Command> create(Dependencies dependencies, HintHost<Command> host) {
    return Behaviors.setup(context -> new HintBuffer(context, dependencies, host));
  }

  private HintBuffer(ActorContext<Command> context, Dependencies given, HintHost<Command> host) {
    super(context);
    dependencies = given.dependencies();
    node = dependencies.node();
    target = given.target();
    budget = given.budget();
    usage = given.usage();
    board = given.board();
    ref = given.ref();
    ActorRef<Command> self = host.self();
    targetHints =
        new TargetHints(
            dependencies,
            target,
            usage,
            hint -> ref.tell(new HintBuffers.DamageFound(hint, self)),
            self);
    ports =
        new BufferPorts(
            dependencies,
            target,
            targetHints,
            host,
            new BufferPorts.Refs(
                ref,
                host.adapter(Admission.Answer.class, AdmissionAnswered::new),
                host.adapter(VnodeProtocol.Reply.class, ReplicaReplied::new)));
    delivery =
        new HintDelivery(
            dependencies.rules(),
            target,
            ports,
            dependencies.node().stats().failingKeys(),
            count());
  }

  /**
   * Counts the hints of earlier starts.
   *
   * @return the time of the oldest hint, by the wall clock
   */
  private long count() {
    if (usage.isCounted()) return 0;
    OptionalLong oldestMillis = targetHints.count();
    ref.tell(new HintBuffers.TargetCounted(target, oldestMillis.isPresent()));
    return oldestMillis.orElse(0);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(StoreRequested.class, this::onStoreRequested)
        .onMessage(CreateRequested.class, this::onCreateRequested)
        .onMessage(WriteEnded.class, this::onWriteEnded)
        .onMessage(AdmissionAnswered.class, this::onAdmissionAnswered)
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(RepairRecorded.class, this::onRepairRecorded)
        .onMessage(DamageRecorded.class, this::onDamageRecorded)
        .onMessage(DamageRemoved.class, this::onDamageRemoved)
        .onMessage(Tick.class, this::onTick)
        .build();
  }

  private Behavior<Command> onStoreRequested(StoreRequested message) {
    StoreHint storeHint = message.message();
    HintPosition position = new HintPosition(storeHint.partition(), storeHint.key());
    TargetHints.Requester asker =
        new TargetHints.Requester(
            storeHint.request(), storeHint.deadlineMillis(), storeHint.replyTo());
    node.clock().observe(storeHint.siblings().latestTime());
    try {
      targetHints
          .change(
              position,
              asker,
              storeHint.durability(),
              before ->
                  dependencies
                      .rules()
                      .merge(before, storeHint.siblings(), storeHint.policy(), node.nowMillis()),
              stored -> new Stored(storeHint.request(), node.id()))
          .ifPresent(hint -> delivery.onHintStored(hint.sinceMillis()));
    } finally {
      budget.removeHint(position.partition());
    }
    return this;
  }

  private Behavior<Command> onCreateRequested(CreateRequested message) {
    CreateHintedVersion create = message.message();
    node.clock().observe(create.identity().time());
    HintPosition position = new HintPosition(create.partition(), create.key());
    TargetHints.Requester asker =
        new TargetHints.Requester(create.request(), create.deadlineMillis(), create.replyTo());
    try {
      targetHints
          .change(
              position,
              asker,
              create.durability(),
              before -> {
                var source =
                    new VersionSource(
                        create.identity(),
                        node.nowMillis(),
                        node.clock(),
                        dependencies.incarnation().getAsLong(),
                        node.randomness());
                Decision decision =
                    dependencies
                        .rules()
                        .createVersion(
                            before, create.seen(), create.payload(), create.policy(), source);
                return decision instanceof Decision.Store stored
                        && !stored.change().fits(create.room())
                    ? new Decision.Refuse(Reason.OVERLOADED)
                    : decision;
              },
              stored -> new VersionCreated(create.request(), node.id(), stored.record().siblings()))
          .ifPresent(hint -> onQueued(create, hint));
    } finally {
      budget.removeHint(position.partition());
    }
    return this;
  }

  private void onQueued(CreateHintedVersion create, HintStore.Hint hint) {
    delivery.onHintStored(hint.sinceMillis());
    if (create.durability() == Durability.SYNC)
      create
          .replyTo()
          .tell(
              new VnodeProtocol.VersionQueued(
                  create.request(), node.id(), hint.record().siblings()));
  }

  private Behavior<Command> onWriteEnded(WriteEnded message) {
    usage.end(message.position(), message.isStored());
    if (message.isRemoval() && message.isStored()) node.stats().count(Metric.HINTS_DELIVERED);
    return this;
  }

  private Behavior<Command> onAdmissionAnswered(AdmissionAnswered message) {
    delivery.onAdmission(message.answer());
    return this;
  }

  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    delivery.onReply(message.reply());
    return this;
  }

  private Behavior<Command> onRepairRecorded(RepairRecorded message) {
    delivery.onRepairRecorded(message.request(), message.isWritten());
    return this;
  }

  private Behavior<Command> onDamageRecorded(DamageRecorded message) {
    targetHints.damaged().onRepairRecorded(message.hint(), message.isWritten());
    return this;
  }

  private Behavior<Command> onDamageRemoved(DamageRemoved message) {
    targetHints.damaged().onRemoved(message.hint(), message.isStored());
    if (message.isStored()) node.stats().count(Metric.HINTS_DROPPED);
    return this;
  }

  private Behavior<Command> onTick(Tick tick) {
    targetHints.rewriteUncertain();
    targetHints.damaged().onTick();
    targetHints.recount();
    ports.onPeers(tick.peers());
    delivery.onView(tick.view());
    node.stats()
        .backlogs()
        .report(Backlogs.Work.HINTS, target, usage.hints() > 0 && delivery.isBehind());
    delivery.onTick(usage.hints());
    HintStatus.Target view =
        new HintStatus.Target(
            usage.hints(),
            usage.bytes(),
            delivery.oldestMillis(),
            usage.delivered(),
            targetHints.damaged().found(),
            delivery.refused().count(),
            delivery.isDelivering(),
            delivery.lastError(),
            delivery.nextAttemptMillis());
    if (view.refused() > refusedAtLastTick)
      LOG.warn(
          "Hints for {}: {}. Their writes may be missing in the ring. Keys: {}",
          target,
          delivery.refused().text(),
          delivery.refused().keys());
    refusedAtLastTick = view.refused();
    board.describe(target, view);
    return this;
  }
}
