package io.gramme.node;

import io.gramme.config.NodeSettings;
import io.gramme.core.causality.PeerClock;
import io.gramme.core.causality.SteadyClock;
import io.gramme.storage.ClockRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The clocks of the machine, for a {@link SteadyClock}. */
final class MachineClock {

  /** Linux: the seconds since the start of the machine, including suspended time. */
  private static final Path UPTIME = Path.of("/proc/uptime");

  private static final double MILLIS = 1e3;

  private MachineClock() {}

  static SteadyClock steady(NodeSettings settings, Supplier<List<PeerClock>> peers) {
    return new SteadyClock(
        new SteadyClock.Sources(
            System::currentTimeMillis, MachineClock::upMillis, MachineClock::awakeMillis, peers),
        new ClockRecord(settings.dataDirectory()),
        settings.maxDrift().toMillis(),
        settings.jumpTimeout().toMillis());
  }

  private static long upMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private static OptionalLong awakeMillis() {
    try {
      String seconds = Files.readString(UPTIME).split(" ", 2)[0];
      return OptionalLong.of((long) (Double.parseDouble(seconds) * MILLIS));
    } catch (IOException | NumberFormatException e) {
      return OptionalLong.empty();
    }
  }
}
