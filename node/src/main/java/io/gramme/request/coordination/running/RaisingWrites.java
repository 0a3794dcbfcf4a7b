package io.gramme.request.coordination.running;

import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WriteOutcome.Written;
import io.gramme.request.coordination.WritePlan;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Ends the writes that this node has received from clients. One that has lost by its time runs once
 * more, with a raised time. Only its origin may do that, because it alone knows that the client
 * still waits: a late copy would undo the client's next write.
 *
 * @param isSupported whether all members can read a raised write
 * @param submit begins a write; any thread calls it
 */
record RaisingWrites(
    BooleanSupplier isSupported, LongSupplier nanos, Consumer<Coordinators.Write> submit) {

  /**
   * The callback for the round of a write.
   *
   * @param identified the plan of that round
   */
  Consumer<WriteOutcome> callbackOf(Coordinators.Write write, WritePlan identified) {
    if (identified.identity().isRaised())
      return outcome -> write.callback().accept(ofRaised(outcome));
    long beginNanos = nanos.getAsLong();
    return outcome -> {
      if (!(outcome instanceof Written written) || written.raiseTo().isEmpty())
        write.callback().accept(outcome);
      else if (!isSupported.getAsBoolean())
        write.callback().accept(new Written(written.siblings(), written.context()));
      else if (!write.plan().identity().isNone()) write.callback().accept(outcome);
      else raise(write, identified, written, nanos.getAsLong() - beginNanos);
    };
  }

  private void raise(Coordinators.Write write, WritePlan plan, Written first, long spentNanos) {
    Duration left = write.timeout().minusNanos(spentNanos);
    if (left.toMillis() <= 0) {
      write.callback().accept(new WriteOutcome.Refused(new Refusal.TimedOut()));
      return;
    }
    submit.accept(
        new Coordinators.Write(
            plan.with(plan.identity().raisedTo(first.raiseTo().orElseThrow())),
            first.context().fastest(),
            write.sameZone(),
            left,
            Duration.ZERO,
            write.trace(),
            write.callback(),
            write.startNanos()));
  }

  /** The earlier copy is stored, so no refusal may say that nothing was written. */
  private static WriteOutcome ofRaised(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Refused it && !it.why().mayBeApplied()
        ? new WriteOutcome.Refused(new Refusal.OutcomeUnknown())
        : outcome;
  }
}
