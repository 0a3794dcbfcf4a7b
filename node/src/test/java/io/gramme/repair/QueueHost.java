package io.gramme.repair;

import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** A {@link Host} whose callbacks wait for {@link #respond}, and whose timers only a test fires. */
public final class QueueHost implements Host {

  private final ThisNode node;
  private final BiConsumer<NodeId, VnodeProtocol.Command> vnodes;
  private final Queue<Runnable> callbacks = new ArrayDeque<>();
  private final Map<Object, Runnable> timers = new LinkedHashMap<>();

  /**
   * @param vnodes receives each command at once
   */
  public QueueHost(NodeId self, BiConsumer<NodeId, VnodeProtocol.Command> vnodes) {
    this.node = TestNodes.of(self);
    this.vnodes = vnodes;
  }

  /** Runs all callbacks, also those that arrive meanwhile. */
  public void respond() {
    while (!callbacks.isEmpty()) callbacks.remove().run();
  }

  /** Lets the running timers expire, in the order of their starts. */
  public void fireTimers() {
    List<Runnable> due = List.copyOf(timers.values());
    timers.clear();
    due.forEach(Runnable::run);
  }

  @Override
  public ThisNode node() {
    return node;
  }

  @Override
  public void send(NodeId to, VnodeProtocol.Command command) {
    vnodes.accept(to, command);
  }

  @Override
  public <T> ActorRef<T> replyTo(Class<T> type, Consumer<T> receiver) {
    return new ReplyTo<>(reply -> enqueue(() -> receiver.accept(reply)));
  }

  @Override
  public void startTimer(Object key, Duration delay, Runnable then) {
    timers.put(key, then);
  }

  @Override
  public void cancelTimer(Object key) {
    timers.remove(key);
  }

  @Override
  public void enqueue(Runnable then) {
    callbacks.add(then);
  }

  @Override
  public void askForSlice(WorkKind kind, Consumer<Admission.Answer> then) {
    enqueue(() -> then.accept(new Admission.Granted(kind)));
  }
}
