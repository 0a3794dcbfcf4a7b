package io.gramme.api.socket;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the connection limit below the process limit for open files. At that limit, the process
 * accepts no connection at all, and therefore closes no idle one.
 */
final class OpenFiles {

  private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);

  private OpenFiles() {}

  /**
   * The configured number of connections, but at most half of the files that the process may open.
   */
  static int connections(int configured) {
    if (!(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system))
      return configured;
    long limit = system.getMaxFileDescriptorCount() / 2 - 2 * ConnectionLimits.RESERVE;
    if (limit < 1 || limit >= configured) return configured;
    LOG.warn(
        "Connection limit lowered from {} to {}: the process may open {} files. Raise ulimit -n.",
        configured,
        limit,
        system.getMaxFileDescriptorCount());
    return (int) limit;
  }

  /** The wanted number of connections without a request, but at most a quarter of the files. */
  static int newConnections(int wanted) {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? (int) Math.min(wanted, system.getMaxFileDescriptorCount() / 4)
        : wanted;
  }
}
