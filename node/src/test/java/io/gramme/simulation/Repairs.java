package io.gramme.simulation;

import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.RangeRepairPlan;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import io.gramme.replica.hints.RangeRepairs;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/** The real {@link RangeRepairs} of a process, with a simulated disk and network. */
final class Repairs implements RangeRepairs.Ports {

  private final NodeProcess process;
  private final RangeRepairs pending;
  private final Map<Long, ActorRef<HintProtocol.RangeRepaired>> requests = new HashMap<>();

  Repairs(NodeProcess process) {
    this.process = process;
    SortedMap<NodeId, SortedSet<Integer>> stored = new TreeMap<>();
    for (Range range : process.machine().rangeRepairs().seen().keySet()) {
      stored.computeIfAbsent(range.target(), any -> new TreeSet<>()).add(range.partition());
    }
    Duration scanEvery = process.cluster().scenario().hints().scanEvery();
    this.pending = new RangeRepairs(RangeRepairPlan.of(stored), this, scanEvery, Cluster.STATS);
  }

  RangeRepairs pending() {
    return pending;
  }

  @Override
  public void write(Range range, long number) {
    process.noteEverywhere("requires a range repair of", range.target(), range.partition());
    process
        .machine()
        .rangeRepairs()
        .put(
            range,
            true,
            Durability.SYNC,
            new WriteListener() {
              @Override
              public void stored() {
                written(range, number, true);
              }

              @Override
              public void failed(WriteFailure why) {
                written(range, number, false);
              }
            });
  }

  private void written(Range range, long number, boolean isWritten) {
    process.after(0, () -> pending.onWritten(range, number, isWritten));
  }

  @Override
  public void send(NodeId target, HintProtocol.RepairRange request) {
    process.send(target, there -> there.comparisons().onRepairRange(request));
  }

  @Override
  public ActorRef<HintProtocol.RangeRepaired> replyTo(Range range, long number) {
    Runnable repaired =
        () -> process.machine().deliver(process, () -> pending.onRepaired(range, number));
    return requests.computeIfAbsent(
        number,
        any ->
            new ReplyTo<>(
                reply -> process.cluster().network().send(reply.from(), process.id(), repaired)));
  }

  @Override
  public void stopWaiting(long number) {
    process.noteEverywhere("cancels request", number);
    requests.remove(number);
  }

  @Override
  public void completeRepair(Range range) {
    process.noteEverywhere("has repaired", range.target(), range.partition());
    process.machine().rangeRepairs().delete(range, Durability.OS, Hints.NoListener.INSTANCE);
  }
}
