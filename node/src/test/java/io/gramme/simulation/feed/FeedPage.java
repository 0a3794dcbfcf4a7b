package io.gramme.simulation.feed;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.ring.Ring;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.service.feed.FeedEffect;
import io.gramme.service.feed.FeedPlan;
import io.gramme.service.feed.FeedRing;
import io.gramme.service.feed.FeedRound;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.Page;
import io.gramme.service.feed.Feeds.PageRequest;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The messages and the timer of a real {@link FeedRound}, and the faults planted around it. */
final class FeedPage implements FeedEffect.Shell {

  private static final Duration REPLICA_TIMEOUT = Duration.ofMillis(300);

  /** The ring of the node at the start of the page. */
  final Ring ring;

  final long startMillis;

  /** The participants whose logs have not responded. */
  final Set<NodeId> silent;

  private final NodeProcess process;
  private final World world;
  private final Logs logs;
  private final PageRequest request;
  private final FeedRound round;
  private final Set<Blob> skipped = new HashSet<>();
  private Consumer<Outcome> callback = outcome -> {};
  private long timerNumber;
  private boolean isFinished;

  /** The bucket must have a feed, as far as the node knows. */
  FeedPage(NodeProcess process, Logs logs, PageRequest request) {
    this.logs = logs;
    Machine machine = process.machine;
    BucketCatalog catalog = machine.catalog();
    this.process = process;
    this.world = process.world;
    this.request = request;
    this.ring = machine.ring();
    this.startMillis = world.now();
    this.silent = new TreeSet<>(ring.participants());
    this.round =
        new FeedRound(
            request,
            new FeedPlan(
                new FeedRing(world.members.firstRing(), ring, machine.ringHistory()),
                catalog.feedOf(request.bucket()).orElseThrow(),
                catalog.replicasOf(request.bucket()),
                process.peers.reachable(),
                Set.of(),
                REPLICA_TIMEOUT,
                world.has(PlantedFault.IGNORES_JOINED_NODES)
                    ? Duration.ofDays(1)
                    : Duration.ofMillis(world.scenario.reapDelayMillis())),
            logs.seenBy(process));
  }

  void begin(Consumer<Outcome> onOutcome) {
    callback = onOutcome;
    perform(round.begin(now()));
  }

  private void perform(List<FeedEffect> effects) {
    effects.forEach(effect -> effect.perform(this));
  }

  @Override
  public void readLog(FeedEffect.ReadLog read) {
    var replyTo = new ReplyTo<Reply>(reply -> process.carry(read.member(), () -> onLog(reply)));
    ReadChanges message = read.message(0, request, now(), replyTo);
    process.send(read.member(), there -> logs.receive(there, message));
  }

  private void onLog(Reply reply) {
    if (isFinished) return;
    if (reply instanceof ChangesRead it) {
      silent.remove(it.from());
      if (!it.page().isContinued() || !it.page().entries().isEmpty())
        world.note(() ->
            "the %slog of %s names %s"
                .formatted(
                    it.page().isContinued() ? "" : "new ",
                    it.from(),
                    it.page().entries().stream().map(entry -> entry.key().text()).toList()));
    }
    perform(round.onLog(reply, now()));
  }

  @Override
  public void read(Key key, ReadOptions options) {
    new KeyValue(process)
        .get(key, falsified(options), outcome -> process.enqueue(() -> onRead(key, outcome)));
  }

  private ReadOptions falsified(ReadOptions it) {
    if (!world.has(PlantedFault.EVENT_FROM_ONE_REPLICA)) return it;
    return new ReadOptions(
        Quorum.ONE, Quorum.ONE, it.nodeConfirms(), it.basicQuorum(), it.notfoundOk(), it.timeout());
  }

  private void onRead(Key key, ReadOutcome outcome) {
    boolean skips =
        outcome instanceof ReadOutcome.Refused && world.has(PlantedFault.SKIPS_UNREADABLE_KEY);
    if (skips) skipped.add(key.name());
    perform(round.onRead(key.name(), skips ? new ReadOutcome.NotFound() : outcome, now()));
  }

  @Override
  public void tickAfter(Duration delay) {
    long current = ++timerNumber;
    process.after(
        delay,
        () -> {
          if (current == timerNumber) perform(round.onTick(now()));
        });
  }

  @Override
  public void finish(Outcome outcome) {
    if (isFinished) throw new ViolationException("a page has two outcomes");
    isFinished = true;
    callback.accept(outcome instanceof Page page ? withoutSkipped(page) : outcome);
  }

  private Page withoutSkipped(Page page) {
    var changes = page.changes().stream().filter(it -> !skipped.contains(it.key())).toList();
    return new Page(changes, page.cursor(), page.isComplete());
  }

  private long now() {
    return process.machine.wallMillis();
  }
}
