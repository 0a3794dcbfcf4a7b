package io.gramme.service.overview;

import com.sun.management.OperatingSystemMXBean;
import io.gramme.service.status.RingReport;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The processor time that this process uses. Thread-safe. */
final class ProcessUse {

  /** The samples of about five seconds. */
  private static final int MAX_SAMPLES = 6;

  private static final double PERCENT = 100;

  private record Sample(long nanos, long processorNanos) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Reads the processor time, if the platform has it. Call it about once a second. */
  synchronized void sample() {
    if (!(ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system))
      return;
    if (samples.size() == MAX_SAMPLES) samples.removeFirst();
    samples.add(new Sample(System.nanoTime(), system.getProcessCpuTime()));
  }

  /** The use in the last seconds, where one busy core is 100; empty before the second sample. */
  synchronized Optional<Double> cpuPercent() {
    if (samples.size() < 2) return Optional.empty();
    long used = samples.getLast().processorNanos() - samples.getFirst().processorNanos();
    long passed = samples.getLast().nanos() - samples.getFirst().nanos();
    return Optional.of(RingReport.rounded(PERCENT * used / passed));
  }
}
