package io.gramme.soak;

import io.gramme.soak.history.Condition;
import io.gramme.soak.history.Condition.Header;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Proposal;
import io.gramme.soak.history.Version;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One client of a race for a consistent key. It reads the key and writes it, a few times in a row
 * and at one node. Most writes have the condition that the key is unchanged.
 */
record ConsistentSession(ConsistentClient client, ConsistentKey target, SplittableRandom random) {

  /** Below the time of a phase: the outcome is unknown if a replica is paused. */
  private static final int SHORT_TIMEOUT_MILLIS = 200;

  private static final int MAX_LEASE_SECONDS = 2;

  /** Sends {@code writes} writes, and a read before most of them. */
  void run(int writes) throws InterruptedException {
    for (int i = 0; i < writes; i++) {
      ConsistentReading basis = percent(80) ? read() : target.latest();
      int timeoutMillis = percent(10) ? SHORT_TIMEOUT_MILLIS : ConsistentClient.TIMEOUT_MILLIS;
      ConsistentWrite write =
          client.write(target.key(), proposal(basis), basis.context(), timeoutMillis);
      if (write.hasSucceeded()) target.setLatest(new ConsistentReading(write.version(), ""));
    }
  }

  private ConsistentReading read() throws InterruptedException {
    Optional<ConsistentReading> reading = client.read(target.key());
    reading.ifPresent(target::setLatest);
    return reading.orElseGet(target::latest);
  }

  private Proposal proposal(ConsistentReading basis) {
    String value = target.nextValue();
    if (percent(3)) return Proposal.delete(Condition.NONE);
    if (basis.version().hasValue() && percent(15)) return Proposal.delete(unchanged(basis));
    int leaseSeconds = percent(25) ? random.nextInt(1, MAX_LEASE_SECONDS + 1) : 0;
    return new Proposal(value, leaseSeconds, conditionOfPut(basis));
  }

  private Condition conditionOfPut(ConsistentReading basis) {
    if (percent(12)) return Condition.NONE;
    return percent(10) ? Condition.unchanged(Header.TAG, Version.NONE) : unchanged(basis);
  }

  private Condition unchanged(ConsistentReading basis) {
    Header header = basis.context().isEmpty() || percent(50) ? Header.TAG : Header.CONTEXT;
    return Condition.unchanged(header, basis.version());
  }

  private boolean percent(int probability) {
    return random.nextInt(100) < probability;
  }
}
