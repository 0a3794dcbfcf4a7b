package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailingKeys;
import io.gramme.replica.hints.HintCursor;
import io.gramme.replica.hints.HintDelivery;
import io.gramme.replica.hints.HintPosition;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.storage.records.HintStore.Hint;
import io.gramme.storage.records.HintStore.HintVisitor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The real {@link HintDelivery} of one target, with a simulated disk and network. */
final class Delivery implements HintDelivery.Ports {

  private static final int MAX_PAUSE_MILLIS = 50;

  private final NodeProcess process;
  private final Hints hints;
  private final NodeId target;
  private final HintDelivery delivery;

  /** The hints as the last scan has read them, for a planted fault. */
  private final Map<HintKey, Hint> scanned = new HashMap<>();

  Delivery(NodeProcess process, Hints hints, NodeId target) {
    this.process = process;
    this.hints = hints;
    this.target = target;
    this.delivery = new HintDelivery(hints.rules(), target, this, new FailingKeys(), 0);
  }

  void onStored(long sinceMillis) {
    delivery.onHintStored(sinceMillis);
  }

  void onTick() {
    delivery.onView(hints.view());
    delivery.onTick(hintsFrom(0).size());
  }

  /** In a busy scenario, most requests for a slice are lost and repeated. */
  @Override
  public void askSlice() {
    if (process.cluster().scenario().isBusy() && !process.random().chance(50)) return;
    process.after(
        process.random().between(1, MAX_PAUSE_MILLIS),
        () -> delivery.onAdmission(new Admission.Granted(WorkKind.HANDOFF)));
  }

  @Override
  public void scan(HintCursor from, HintVisitor visitor) {
    int first = from instanceof HintCursor.After after ? place(after.position()).item() + 1 : 0;
    for (Map.Entry<HintKey, Hint> each : hintsFrom(first).entrySet()) {
      Item item = hints.item(each.getKey());
      scanned.put(each.getKey(), each.getValue());
      if (!visitor.visit(item.partition(), item.key(), each.getValue(), 0)) return;
    }
  }

  private SortedMap<HintKey, Hint> hintsFrom(int item) {
    return hints
        .disk()
        .seen()
        .subMap(new HintKey(target, item), new HintKey(target, Integer.MAX_VALUE));
  }

  private HintKey place(HintPosition position) {
    return new HintKey(target, process.cluster().itemOf(position.key()).number());
  }

  @Override
  public Optional<Hint> current(HintPosition position) {
    Optional<Hint> now = Optional.ofNullable(hints.disk().seen().get(place(position)));
    return process.has(PlantedFault.REMOVE_CHANGED_HINT)
        ? now.map(any -> scanned.get(place(position)))
        : now;
  }

  @Override
  public void remove(HintPosition position) {
    hints.remove(place(position));
  }

  @Override
  public void send(NodeId to, VnodeProtocol.Merge merge) {
    Item item = process.cluster().itemOf(merge.key());
    process.note(
        item, "delivers a hint to", to, target, process.oracleOf(item).numbersOf(merge.siblings()));
    if (process.has(PlantedFault.REMOVE_HINT_ON_SENDING))
      hints.remove(new HintKey(target, item.number()));
    long request = merge.request();
    process.send(
        to,
        there ->
            there
                .replica()
                .merge(
                    item,
                    merge.siblings(),
                    merge.policy(),
                    merge.cause(),
                    merge.durability(),
                    merge.deadlineMillis(),
                    () -> reply(there, new VnodeProtocol.Stored(request, to)),
                    why -> reply(there, new VnodeProtocol.Refused(request, to, why))));
  }

  private void reply(NodeProcess there, VnodeProtocol.Reply reply) {
    there.answer(process, () -> delivery.onReply(reply));
  }

  @Override
  public ActorRef<VnodeProtocol.Reply> replies() {
    return Messages.REPLIES;
  }

  @Override
  public void requireRepair(long request, int partition) {
    Consumer<Boolean> listener =
        isWritten -> process.after(0, () -> delivery.onRepairRecorded(request, isWritten));
    process.after(0, () -> hints.rangeRepairs().onMissed(new Range(target, partition), listener));
  }

  @Override
  public long wallMillis() {
    return process.machine().wallMillis();
  }

  @Override
  public long steadyMillis() {
    return process.cluster().timeline().nowMillis();
  }

  @Override
  public double chance() {
    return process.random().random().nextDouble();
  }
}
