package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.repair.Host;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.reaping.ReapMarks;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The {@link Host} of a runner in a simulated process. */
final class ProcessHost implements Host {

  private final NodeProcess process;
  private final BiConsumer<Reply, Consumer<Reply>> delivery;
  private final Map<Object, Object> timers = new HashMap<>();
  private boolean hasEnded;

  ProcessHost(NodeProcess process) {
    this(process, (reply, runner) -> runner.accept(reply));
  }

  /**
   * @param delivery passes each reply of a vnode to the runner; it may count or falsify it
   */
  ProcessHost(NodeProcess process, BiConsumer<Reply, Consumer<Reply>> delivery) {
    this.process = process;
    this.delivery = delivery;
  }

  /** Drops all later callbacks, as the stop of an actor does. */
  void end() {
    hasEnded = true;
  }

  @Override
  public ThisNode node() {
    return process.node;
  }

  @Override
  public void send(NodeId to, VnodeProtocol.Command command) {
    process.send(to, command);
  }

  @Override
  public <T> ActorRef<T> replyTo(Class<T> type, Consumer<T> receiver) {
    ActorRef<Reply> ofVnodes =
        process.replyTo(
            reply -> run(() -> delivery.accept(reply, it -> receiver.accept(type.cast(it)))));
    return new ReplyTo<T>(message -> {
      if (message instanceof HintProtocol.HintsCounted it && it.count() > 0)
        process.world.note(() -> it.from() + " counts " + it.count() + " hints");
      Runnable callback = () -> run(() -> receiver.accept(message));
      if (message instanceof Reply reply) ofVnodes.tell(reply);
      else if (message instanceof HintProtocol.HintsCounted count)
        process.carry(count.from(), callback);
      else if (message instanceof ReapMarks.MarkStored mark) process.carry(mark.from(), callback);
      else process.enqueue(callback);
    });
  }

  @Override
  public void startTimer(Object key, Duration delay, Runnable then) {
    Object timer = new Object();
    timers.put(key, timer);
    process.after(
        delay,
        () -> {
          if (timers.remove(key, timer)) run(then);
        });
  }

  @Override
  public void cancelTimer(Object key) {
    timers.remove(key);
  }

  @Override
  public void enqueue(Runnable then) {
    process.enqueue(() -> run(then));
  }

  @Override
  public void askForSlice(WorkKind kind, Consumer<Admission.Answer> then) {
    process.askForSlice(kind, answer -> run(() -> then.accept(answer)));
  }

  private void run(Runnable callback) {
    if (!hasEnded) callback.run();
  }
}
