package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.repair.Host;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The {@link Host} of a runner in a simulated process. */
final class ProcessHost implements Host {

  private final NodeProcess process;
  private final ThisNode node;
  private final BiConsumer<NodeId, VnodeProtocol.Command> vnodes;
  private final Map<Object, Object> timers = new HashMap<>();

  /**
   * @param vnodes carries a command to a simulated replica, and its reply back
   */
  ProcessHost(NodeProcess process, BiConsumer<NodeId, VnodeProtocol.Command> vnodes) {
    this.process = process;
    this.vnodes = vnodes;
    this.node =
        new ThisNode(
            process.id(),
            process.clock(),
            process.machine()::wallMillis,
            0,
            () -> 0,
            Cluster.STATS);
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
    return new ReplyTo<>(receiver);
  }

  @Override
  public void startTimer(Object key, Duration delay, Runnable then) {
    Object timer = new Object();
    timers.put(key, timer);
    process.after(
        delay.toMillis(),
        () -> {
          if (timers.remove(key, timer)) then.run();
        });
  }

  @Override
  public void cancelTimer(Object key) {
    timers.remove(key);
  }

  @Override
  public void enqueue(Runnable then) {
    process.after(0, then);
  }

  @Override
  public void askForSlice(WorkKind kind, Consumer<Admission.Answer> then) {
    process.askForSlice(
        isGranted ->
            then.accept(isGranted ? new Admission.Granted(kind) : new Admission.Refused(kind)));
  }
}
