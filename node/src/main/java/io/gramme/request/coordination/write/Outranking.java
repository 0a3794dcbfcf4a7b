package io.gramme.request.coordination.write;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.datatypes.RegisterTimes;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.request.coordination.WritePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a stored write needs a later time. Two majorities share a replica, so one of a
 * write's quorum has each write that had ended before it began, whatever their clocks have shown.
 *
 * <p>The time is the earliest that wins. A write that has read the stored copy meanwhile therefore
 * stays, unless it has lost against the same write.
 *
 * @param created the versions of the coordinator, which lack the write if it has lost there
 */
record Outranking(WritePlan plan, Siblings created) {

  /**
   * The time with which the write wins; empty if it does already.
   *
   * @param reported what the other replicas keep in its place
   */
  Optional<HybridTime> requiredTime(List<LaterWrite> reported) {
    // The coordinator has rejected a correctable write that loses there.
    if (plan.identity().isRaised() || reported.isEmpty() && plan.identity().isCorrectable())
      return Optional.empty();
    List<LaterWrite> all = new ArrayList<>(reported);
    if (plan.payload() instanceof DataTypeUpdate update) {
      if (!OperationFormat.decode(update).isAssigning()) return Optional.empty();
      RegisterTimes.winningOver(created, created).ifPresent(all::add);
    } else if (plan.policy().reconciliation() == Reconciliation.LAST_WRITE_WINS) {
      Siblings own = new Siblings(created.versions().stream().filter(this::isCopy).toList());
      LaterWrite.beyond(own, created).ifPresent(all::add);
      all.removeIf(later -> mayHaveRead(later, own));
    }
    return all.stream()
        .map(LaterWrite::time)
        .filter(it -> it.compareTo(time()) >= 0 && !it.equals(HybridTime.LAST))
        .max(HybridTime::compareTo)
        .map(HybridTime::next);
  }

  /**
   * The dots of other copies are unknown, but each of them, and a past that has one, has its time.
   * A write that is raised above its own copy would undo a conditional write on that copy.
   */
  private boolean mayHaveRead(LaterWrite later, Siblings own) {
    return plan.identity().isRepeat()
        ? later.time().equals(time()) || later.past().latestTime().compareTo(time()) >= 0
        : own.versions().stream().anyMatch(it -> later.past().covers(it.dot()));
  }

  private boolean isCopy(Version version) {
    return version.time().equals(time()) && version.payload().equals(plan.payload());
  }

  private HybridTime time() {
    return plan.identity().time().atLeastAfter(plan.seen().latestTime());
  }
}
