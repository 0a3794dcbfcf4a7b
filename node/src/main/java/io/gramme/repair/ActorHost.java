package io.gramme.repair;

import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The {@link Host} in an actor. Each callback passes through the actor's mailbox. Only that actor
 * may call it.
 *
 * @param <C> the messages of the actor
 */
public final class ActorHost<C> implements Host {

  private final ActorContext<C> context;
  private final TimerScheduler<C> timers;
  private final Function<Runnable, C> asMessage;
  private final ThisNode node;
  private final Function<NodeId, ActorRef<VnodeProtocol.Command>> vnodes;
  private final ActorRef<Admission.Command> admission;
  private final ActorRef<Admission.Answer> admissionResponses;
  private final Deque<Consumer<Admission.Answer>> waitingForSlice = new ArrayDeque<>();

  /**
   * @param asMessage returns the message at which the actor runs a callback
   * @param vnodes returns the ref of a member's vnodes
   */
  public ActorHost(
      ActorContext<C> context,
      TimerScheduler<C> timers,
      Function<Runnable, C> asMessage,
      ThisNode node,
      Function<NodeId, ActorRef<VnodeProtocol.Command>> vnodes,
      ActorRef<Admission.Command> admission) {
    this.context = context;
    this.timers = timers;
    this.asMessage = asMessage;
    this.node = node;
    this.vnodes = vnodes;
    this.admission = admission;
    this.admissionResponses = replyTo(Admission.Answer.class, this::onSliceAnswered);
  }

  @Override
  public ThisNode node() {
    return node;
  }

  @Override
  public void send(NodeId to, VnodeProtocol.Command command) {
    vnodes.apply(to).tell(command);
  }

  @Override
  public <T> ActorRef<T> replyTo(Class<T> type, Consumer<T> receiver) {
    return context.messageAdapter(type, reply -> asMessage.apply(() -> receiver.accept(reply)));
  }

  @Override
  public void startTimer(Object key, Duration delay, Runnable then) {
    timers.startSingleTimer(key, asMessage.apply(then), delay);
  }

  @Override
  public void cancelTimer(Object key) {
    timers.cancel(key);
  }

  @Override
  public void enqueue(Runnable then) {
    context.getSelf().tell(asMessage.apply(then));
  }

  @Override
  public void askForSlice(WorkKind kind, Consumer<Admission.Answer> then) {
    waitingForSlice.add(then);
    admission.tell(new Admission.Ask(kind, admissionResponses));
  }

  /**
   * A response names no request. Grants follow in their order, and a full queue rejects at once.
   */
  private void onSliceAnswered(Admission.Answer answer) {
    boolean isGranted = answer instanceof Admission.Granted;
    (isGranted ? waitingForSlice.removeFirst() : waitingForSlice.removeLast()).accept(answer);
  }
}
