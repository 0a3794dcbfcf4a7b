package io.gramme.simulation;

import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.storage.Loss;
import io.gramme.storage.records.StoredCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** All observers of a history, in the order of their addition. */
final class Observers implements Observer {

  private final Timeline timeline;
  private final List<Observer> all = new ArrayList<>();

  Observers(Timeline timeline) {
    this.timeline = timeline;
  }

  void add(Observer observer) {
    all.add(observer);
  }

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    Runnable chain = network;
    for (Observer each : of(from.machine)) {
      Runnable next = chain;
      chain = () -> each.send(from, to, command, next);
    }
    chain.run();
  }

  @Override
  public void onSent(NodeProcess from, NodeId to, Command command) {
    for (Observer each : of(from.machine)) each.onSent(from, to, command);
  }

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    Consumer<Command> chain = vnode;
    for (Observer each : of(at.machine)) {
      Consumer<Command> next = chain;
      chain = it -> each.serve(at, it, next);
    }
    chain.accept(command);
  }

  @Override
  public void serveHints(
      NodeProcess at, HintProtocol.Command command, Consumer<HintProtocol.Command> hints) {
    Consumer<HintProtocol.Command> chain = hints;
    for (Observer each : of(at.machine)) {
      Consumer<HintProtocol.Command> next = chain;
      chain = it -> each.serveHints(at, it, next);
    }
    chain.accept(command);
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    Reply[] current = {reply};
    besideWriter(asker.machine, each -> current[0] = each.onResponse(asker, current[0]));
    return current[0];
  }

  @Override
  public void onAnswered(NodeProcess at, WritePlan plan, WriteOutcome outcome) {
    for (Observer each : all) each.onAnswered(at, plan, outcome);
  }

  @Override
  public void onSubmitting(NodeProcess at) {
    for (Observer each : of(at.machine)) each.onSubmitting(at);
  }

  @Override
  public void onStored(Machine at, StoredCopy copy, Durability durability) {
    besideWriter(at, each -> each.onStored(at, copy, durability));
  }

  @Override
  public void onHintRemoved(Machine at, StoredCopy hint) {
    besideWriter(at, each -> each.onHintRemoved(at, hint));
  }

  @Override
  public void beforeLoss(Machine machine, Loss loss) {
    besideWriter(machine, each -> each.beforeLoss(machine, loss));
  }

  @Override
  public void afterLoss(Machine machine, Loss loss) {
    for (Observer each : all) each.afterLoss(machine, loss);
  }

  @Override
  public void onEnrolled(Machine machine) {
    for (Observer each : of(machine)) each.onEnrolled(machine);
  }

  @Override
  public void onCommit(Ring before, Ring next) {
    for (Observer each : all) each.onCommit(before, next);
  }

  /** Row "any write": no promise holds for a removed node. Only its effects on the ring count. */
  private List<Observer> of(Machine machine) {
    return machine.isRemoved() ? List.of() : all;
  }

  /** A writer catches the exceptions of its engine and its listeners, so they are thrown later. */
  private void besideWriter(Machine at, Consumer<Observer> call) {
    try {
      for (Observer each : of(at)) call.accept(each);
    } catch (RuntimeException e) {
      timeline.after(
          0,
          () -> {
            throw e;
          });
    }
  }
}
