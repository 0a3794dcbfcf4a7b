package io.gramme.api.socket;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides the files that the process may open among its ports. At the limit of the process, a port
 * accepts no connection at all, and therefore closes no idle one.
 *
 * <p>The connections of all ports have half of the files. A port that wants less than an equal part
 * leaves the rest to the others. New connections without a request have a quarter.
 *
 * @param max the number of files that the process may open
 * @param perPort the most connections that one port may have
 * @param marginPerPort the files that are left for each port above its limit
 */
public record OpenFiles(long max, long perPort, long marginPerPort) {

  private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);

  /** For connections above the limit: health checks, and those that are closing. */
  private static final int SPARE = 128;

  /**
   * Divides the files of this process.
   *
   * @param wanted the configured number of connections of each port
   */
  public static OpenFiles dividedAmong(int... wanted) {
    return of(
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            ? system.getMaxFileDescriptorCount()
            : Long.MAX_VALUE,
        wanted);
  }

  static OpenFiles of(long max, int... wanted) {
    int[] ascending = Arrays.stream(wanted).sorted().toArray();
    long left = max / 2 - SPARE;
    for (int i = 0; i < ascending.length; i++) {
      long part = left / (ascending.length - i);
      // So few files run no node. A limit without connections would hide that.
      if (part < 1) break;
      if (part < ascending[i]) return new OpenFiles(max, part, 0);
      left -= ascending[i];
    }
    return new OpenFiles(max, Integer.MAX_VALUE, Math.max(0, left) / Math.max(1, wanted.length));
  }

  /** The configured number of connections of a port, but at most its part of the files. */
  public int connections(int configured) {
    if (configured <= perPort) return configured;
    LOG.warn(
        "Connection limit lowered from {} to {}: the process may open {} files. Raise ulimit -n.",
        configured,
        perPort,
        max);
    return (int) perPort;
  }

  /** The wanted number of connections without a request, but at most a quarter of the files. */
  public int newConnections(int wanted) {
    return (int) Math.min(wanted, max / 4);
  }
}
