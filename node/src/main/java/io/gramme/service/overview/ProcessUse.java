package io.gramme.service.overview;

import com.sun.management.OperatingSystemMXBean;
import io.gramme.service.status.RingReport;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;

/** The processor time and the heap that this process uses. Thread-safe. */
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

  /** The figures for the report of a member. One busy core is 100 percent. */
  synchronized SortedMap<String, Object> tree() {
    Runtime runtime = Runtime.getRuntime();
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("heap_used_bytes", runtime.totalMemory() - runtime.freeMemory());
    tree.put("heap_max_bytes", runtime.maxMemory());
    tree.put("cores", runtime.availableProcessors());
    if (samples.size() < 2) return tree;
    long used = samples.getLast().processorNanos() - samples.getFirst().processorNanos();
    long passed = samples.getLast().nanos() - samples.getFirst().nanos();
    tree.put("cpu_percent", RingReport.rounded(PERCENT * used / passed));
    return tree;
  }
}
