package io.gramme.service.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.gramme.platform.stats.Metric;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The memory, processor time, threads and files of this process.
 *
 * @param status the file in which Linux reports resident memory
 */
record ProcessMetrics(Path status) {

  static final ProcessMetrics OWN = new ProcessMetrics(Path.of("/proc/self/status"));

  private static final String RESIDENT = "VmRSS:";
  private static final long KIBIBYTE = 1024;
  private static final double MILLIS = 1e3;

  List<MetricSample> now() {
    List<MetricSample> all = new ArrayList<>();
    addMemory(all);
    addCollectors(all);
    all.add(
        MetricSample.of(
            Metric.THREADS, (double) ManagementFactory.getThreadMXBean().getThreadCount()));
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
      double seconds = (double) unix.getProcessCpuTime() / TimeUnit.SECONDS.toNanos(1);
      all.add(MetricSample.of(Metric.CPU_SECONDS, seconds));
      all.add(MetricSample.of(Metric.OPEN_FILES, (double) unix.getOpenFileDescriptorCount()));
      all.add(MetricSample.of(Metric.OPEN_FILES_LIMIT, (double) unix.getMaxFileDescriptorCount()));
    }
    return all;
  }

  private void addMemory(List<MetricSample> all) {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    MemoryUsage heap = memory.getHeapMemoryUsage();
    all.add(used("heap", heap.getUsed()));
    all.add(used("heap_committed", heap.getCommitted()));
    all.add(used("non_heap", memory.getNonHeapMemoryUsage().getUsed()));
    for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class))
      if (pool.getName().equals("direct")) all.add(used("direct", pool.getMemoryUsed()));
    resident().ifPresent(bytes -> all.add(used("resident", bytes)));
    if (heap.getMax() >= 0)
      all.add(new MetricSample(Metric.MEMORY_LIMIT_BYTES, "heap", heap.getMax()));
  }

  private static MetricSample used(String area, long bytes) {
    return new MetricSample(Metric.MEMORY_USED_BYTES, area, bytes);
  }

  /** The resident memory, with native memory; empty on other systems. */
  OptionalLong resident() {
    try {
      return Files.readAllLines(status).stream()
          .filter(line -> line.startsWith(RESIDENT))
          .map(line -> line.replaceAll("\\D", ""))
          .filter(digits -> !digits.isEmpty())
          .mapToLong(digits -> Long.parseLong(digits) * KIBIBYTE)
          .findFirst();
    } catch (IOException | NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private static void addCollectors(List<MetricSample> all) {
    for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
      String name = each.getName();
      all.add(
          new MetricSample(
              Metric.GC_SECONDS, name, Math.max(0, each.getCollectionTime()) / MILLIS));
      all.add(new MetricSample(Metric.GC_RUNS, name, Math.max(0, each.getCollectionCount())));
    }
  }
}
