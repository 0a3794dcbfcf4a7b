package io.gramme.replica.vnode;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.Partitions;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.protocol.BatchProtocol.CommandBatch;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Input;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.records.Store;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Routes messages to the vnodes of a node. Peers send them to one well-known path. A vnode starts
 * with the first message for its partition.
 */
public final class Vnodes extends AbstractBehavior<Input> {

  /** The name under which peers find the actor. */
  public static final String PATH = "vnodes";

  private static final Duration MIN_BACKOFF = Duration.ofMillis(200);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

  /** The longest time for which the responses to a search are forwarded. */
  private static final Duration MAX_SEARCH = Duration.ofMinutes(10);

  private static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("gramme.vnode-dispatcher");

  /** Twice the members of the largest ring, so that no running peer loses its collector. */
  private static final int MAX_RECIPIENTS_OF_BATCHES = 8_192;

  /** The targets of a waiting search that take about 1 KiB, and so one place of the queue. */
  private static final int TARGETS_PER_PLACE = 32;

  private final IntFunction<Store> stores;
  private final ReplyBatches replies;
  private final Vnode.Dependencies dependencies;
  private final Map<Integer, Consumer<Command>> vnodes = new HashMap<>();
  private final ScanThreads scans = ScanThreads.forThisMachine();

  /**
   * @param stores returns the store of a partition
   * @param dependencies the parts of the node that every vnode uses
   */
  public static Behavior<Command> create(
      IntFunction<Store> stores, Vnode.Dependencies dependencies) {
    return Behaviors.<Input>setup(context -> new Vnodes(context, stores, dependencies)).narrow();
  }

  private Vnodes(
      ActorContext<Input> context, IntFunction<Store> stores, Vnode.Dependencies dependencies) {
    super(context);
    this.stores = stores;
    this.replies = new ReplyBatches(context, MAX_RECIPIENTS_OF_BATCHES);
    this.dependencies = dependencies;
  }

  @Override
  public Receive<Input> createReceive() {
    return newReceiveBuilder()
        .onMessage(Command.class, this::onCommand)
        .onMessage(CommandBatch.class, this::onCommandBatch)
        .onMessage(Bundle.class, this::onBundle)
        .onMessage(SearchPartitions.class, this::onSearchPartitions)
        .onSignal(PostStop.class, stopped -> onPostStop())
        .build();
  }

  private Behavior<Input> onPostStop() {
    scans.close();
    return this;
  }

  private Behavior<Input> onCommand(Command command) {
    mailboxOf(command.partition()).accept(command);
    return this;
  }

  private Consumer<Command> mailboxOf(int partition) {
    if (partition >= 0 && partition < Partitions.MAX_COUNT)
      return vnodes.computeIfAbsent(partition, it -> open(it)::tell);
    return this::refuseWithoutPartition;
  }

  private void refuseWithoutPartition(Command command) {
    Function<Command, Reply> refusal =
        it -> new Refused(it.request(), dependencies.node().id(), Reason.NO_SUCH_PARTITION);
    if (command instanceof PerformPart part)
      part.commands().stream().map(refusal).forEach(part.replies());
    else command.replyTo().tell(refusal.apply(command));
  }

  private Behavior<Input> onCommandBatch(CommandBatch batch) {
    for (Command command : batch.commands()) onCommand(replies.collecting(command));
    return this;
  }

  private Behavior<Input> onBundle(Bundle bundle) {
    ActorSystem<?> system = getContext().getSystem();
    RunningBundle.begin(
        bundle,
        this::mailboxOf,
        (delay, task) ->
            system.scheduler().scheduleOnce(delay, task, system.executionContext())::cancel);
    return this;
  }

  private Behavior<Input> onSearchPartitions(SearchPartitions search) {
    if (search.readsTerms()) searchTerms(search);
    else searchKeys(search);
    return this;
  }

  private void searchTerms(SearchPartitions search) {
    ThisNode node = dependencies.node();
    CommandGuard guard = new CommandGuard(node, dependencies.fences());
    Runnable scan =
        () ->
            NodeSearch.begin(search, stores, guard, dependencies.verified())
                .finish(
                    dependencies.rules().writesFormat6().getAsBoolean(),
                    replies -> SearchFrames.send(search, replies));
    Bucket bucket = search.search().query().bucket();
    int places = 1 + search.targets().size() / TARGETS_PER_PLACE;
    if (scans.offer(bucket.type(), bucket.name(), places, scan)) return;
    node.stats().count(Metric.VNODE_REFUSALS, search.targets().size());
    SearchFrames.send(
        search,
        search.targets().stream()
            .<Reply>map(it -> new Refused(it.request(), node.id(), Reason.OVERLOADED))
            .toList());
  }

  private void searchKeys(SearchPartitions search) {
    ActorRef<Reply> replyTo = search.targets().size() == 1 ? search.replyTo() : collector(search);
    for (Command command : search.commands(replyTo)) onCommand(command);
  }

  /** It runs on the threads of the vnodes, so that their responses wake no others. */
  private ActorRef<Reply> collector(SearchPartitions search) {
    ThisNode node = dependencies.node();
    long leftMillis = Math.max(0, search.deadlineMillis() - node.nowMillis());
    long timeoutMillis = Math.min(leftMillis + node.clockToleranceMillis(), MAX_SEARCH.toMillis());
    return getContext()
        .spawnAnonymous(SearchReplies.create(search, Duration.ofMillis(timeoutMillis)), DISPATCHER);
  }

  private ActorRef<Command> open(int partition) {
    return getContext()
        .spawn(
            Behaviors.supervise(
                    Behaviors.<Command>setup(
                        context -> Vnode.create(stores.apply(partition), dependencies, scans)))
                .onFailure(SupervisorStrategy.restartWithBackoff(MIN_BACKOFF, MAX_BACKOFF, 0.2)),
            "p" + partition,
            DISPATCHER);
  }
}
