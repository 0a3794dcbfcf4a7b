package io.gramme.fuzz;

import io.gramme.pb.frame.Code;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/** What the senders of a run have sent and received so far. Thread-safe. */
final class Counts {

  /** A run ends at this number of faults. */
  private static final int MAX_FAULTS = 20;

  private final AtomicLong sent = new AtomicLong();
  private final LongAdder answered = new LongAdder();
  private final Map<Code, Long> accepted = new EnumMap<>(Code.class);
  private final List<String> faults = new ArrayList<>();
  private final LongConsumer progress;

  /**
   * Creates counts of zero.
   *
   * @param progress receives the number of sent requests when it changes
   */
  Counts(LongConsumer progress) {
    this.progress = progress;
  }

  void addSent(int requests) {
    progress.accept(sent.addAndGet(requests));
  }

  void addAnswered(int requests) {
    answered.add(requests);
  }

  synchronized void addAccepted(Code code) {
    accepted.merge(code, 1L, Long::sum);
  }

  synchronized void addFault(String fault) {
    if (canContinue()) faults.add(fault);
  }

  synchronized boolean canContinue() {
    return faults.size() < MAX_FAULTS;
  }

  long sent() {
    return sent.get();
  }

  long answered() {
    return answered.sum();
  }

  synchronized Map<Code, Long> accepted() {
    return new EnumMap<>(accepted);
  }

  synchronized List<String> faults() {
    return List.copyOf(faults);
  }
}
