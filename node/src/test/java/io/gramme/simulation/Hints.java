package io.gramme.simulation;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintHost;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintRules;
import io.gramme.replica.hints.HintsView;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.records.DamageReporter;
import io.gramme.storage.records.HintStore;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** The real {@link HintBuffers} of a process on a real {@link HintStore}, with their mailboxes. */
public final class Hints implements DamageReporter {

  final DiskWriter disk;

  private final NodeProcess process;
  private final World world;
  private final HintStore store;
  private final ActorRef<HintBuffers.Command> buffers;

  /** The messages of all these actors, in the order in which they were sent. */
  private final Queue<Runnable> mail = new ArrayDeque<>();

  private Supplier<HintsView> view = () -> HintsView.NONE;
  private boolean isReading;

  Hints(NodeProcess process) {
    this.process = process;
    this.world = process.world;
    Machine machine = process.machine;
    Database database = machine.directory.hints;
    this.disk = new DiskWriter(process, database, () -> {});
    this.store = new HintStore(disk.writer, this);
    var dependencies =
        new HintBuffers.Dependencies(
            process.node,
            store,
            database::incarnation,
            new ReplyTo<>(command -> process.send(process.id(), command)),
            new ReplyTo<>(this::onAdmission),
            new HintRules(
                world.scenario.hints,
                world.scenario.rules,
                world.scenario.tombstoneGrace,
                it -> machine.catalog().replicasOf(it)),
            process.replica.fences,
            this::onView);
    this.buffers =
        new Mailbox<HintBuffers.Command>().start(host -> HintBuffers.create(dependencies, host));
  }

  HintsView view() {
    return view.get();
  }

  private void onView(Supplier<HintsView> view) {
    this.view = view;
  }

  /** Whether the node has left, and has only hints that the ring refuses. */
  boolean areAllRefused() {
    return view().hints() > 0 && view().document().deliverable() == 0;
  }

  public HintStore store() {
    return store;
  }

  /** Whether it has completed its range repairs. After a failed write, one stays on the disk. */
  boolean hasRepaired() {
    return !view().equals(HintsView.NONE) && view().pendingRepairs().isEmpty();
  }

  void onTick() {
    tell(new HintBuffers.TickDue());
  }

  void tell(HintBuffers.Command command) {
    isReading = true;
    buffers.tell(command);
    isReading = false;
    read();
  }

  /** A request has had all its immediate effects when the call returns. */
  void receive(HintProtocol.Command command) {
    if (command instanceof HintProtocol.StoreHint) world.count(Event.HINTS, 1);
    world.observers.serveHints(process, command, it -> tell(new HintBuffers.Asked(it)));
  }

  private void read() {
    if (isReading) return;
    isReading = true;
    while (!mail.isEmpty()) mail.remove().run();
    isReading = false;
    disk.commitLater();
  }

  /** In a busy scenario, most requests for a slice are lost and repeated. */
  private void onAdmission(Admission.Command command) {
    var ask = (Admission.Ask) command;
    if (!world.scenario.isBusy || !world.hasFaults() || world.random.chance(50))
      process.askForSlice(ask.kind(), ask.replyTo()::tell);
  }

  @Override
  public void reportDamage(StoreDamagedException damage) {
    throw new AssertionError(damage);
  }

  @Override
  public void reportIncompleteLog() {
    throw new AssertionError("hints have no change log");
  }

  @Override
  public void reportRemoval(StoreDamagedException damage) {
    throw new AssertionError(damage);
  }

  private final class Mailbox<M> implements HintHost<M> {

    private final ActorRef<M> self = new ReplyTo<>(this::add);
    private Consumer<M> actor = message -> {};

    ActorRef<M> start(Function<HintHost<M>, Behavior<M>> behavior) {
      actor = LentContext.start(behavior.apply(this));
      return self;
    }

    private void add(M message) {
      if (!isReading && mail.isEmpty()) process.enqueue(Hints.this::read);
      mail.add(() -> actor.accept(message));
    }

    @Override
    public ActorRef<M> self() {
      return self;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> ActorRef<T> adapter(Class<T> type, Function<T, M> wrap) {
      if (type == Reply.class)
        return (ActorRef<T>) process.replyTo(reply -> add(wrap.apply((T) reply)));
      return new ReplyTo<>(message -> add(wrap.apply(message)));
    }

    @Override
    public <C> ActorRef<C> startBuffer(Function<HintHost<C>, Behavior<C>> behavior) {
      return new Mailbox<C>().start(behavior);
    }

    @Override
    public <T> ActorRef<T> startReceiver(Consumer<T> receiver) {
      return new ReplyTo<>(
          it -> process.carry(((HintProtocol.RangeRepaired) it).from(), () -> receiver.accept(it)));
    }

    @Override
    public void stop(ActorRef<?> receiver) {}

    @Override
    public void send(NodeId to, Peers peers, VnodeProtocol.Merge merge) {
      process.send(to, merge);
    }

    @Override
    public void send(NodeId to, Peers peers, HintProtocol.RepairRange repair) {
      world.count(Event.RANGE_REPAIRS, to);
      process.send(to, there -> there.repair.sessions.onRepairRange(repair));
    }

    @Override
    public long steadyMillis() {
      return world.now();
    }

    @Override
    public double chance() {
      return world.random.random().nextDouble();
    }
  }
}
