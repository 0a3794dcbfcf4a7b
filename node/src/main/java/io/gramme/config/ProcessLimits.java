package io.gramme.config;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * What the machine or container permits a process to use.
 *
 * @param memoryBytes the memory of the machine, or the limit of the container or service
 * @param cores the number of cores
 * @param openFiles the maximum number of open files and sockets
 */
public record ProcessLimits(long memoryBytes, int cores, long openFiles) {

  private static final String LAUNCHER_MEMORY = "launcher.memory";

  /** The number of files for a system that reports no limit. */
  private static final long USUAL_FILES = 65_536;

  /**
   * The limits of this process. The launcher reports the memory, because it has sized the heap by
   * it.
   */
  static ProcessLimits ofThisProcess(ConfigReader reader) {
    OperatingSystemMXBean system =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    return new ProcessLimits(
        reader.isAuto(LAUNCHER_MEMORY)
            ? system.getTotalMemorySize()
            : reader.positiveBytes(LAUNCHER_MEMORY),
        Runtime.getRuntime().availableProcessors(),
        system instanceof UnixOperatingSystemMXBean unix && unix.getMaxFileDescriptorCount() > 0
            ? unix.getMaxFileDescriptorCount()
            : USUAL_FILES);
  }

  /** The JVM's limit for all direct buffers of this process. */
  static long directBytes() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long stated = Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
    return stated > 0 ? stated : Runtime.getRuntime().maxMemory();
  }
}
