package io.gramme.platform.stats;

import com.google.common.util.concurrent.AtomicLongMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commands that Redis would run and that this node has refused. Libraries hide such errors, so
 * the operator must see them. Thread-safe.
 */
public final class RefusedCommands {
  private static final Logger LOG = LoggerFactory.getLogger(RefusedCommands.class);

  /** The reasons of refusals. Their labels are in metrics and messages, and never change. */
  public enum Reason {
    COMMAND("the port lacks this command or option"),
    SEVERAL_KEYS("it needs a transaction across keys"),
    SCRIPT("the script exceeds the supported part of Lua, or its limits"),
    LIMIT("it exceeds a limit of the port"),
    RING("the ring lacks the bucket type redis");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final AtomicLongMap<Reason> totals = AtomicLongMap.create();
  private final LastHour<AtomicLongMap<Reason>> minutes;

  public RefusedCommands(long nowNanos) {
    minutes = new LastHour<>(AtomicLongMap::create, nowNanos);
  }

  /**
   * Counts a refusal, and logs the first of its reason in each minute.
   *
   * @param command a name from a fixed list, and never bytes of a client
   */
  public void add(Reason reason, String command, long nowNanos) {
    totals.incrementAndGet(reason);
    if (minutes.at(nowNanos).incrementAndGet(reason) == 1)
      LOG.warn(
          "Redis command refused: {} ({}): {}. The client's library may hide this error",
          command,
          reason.label(),
          reason.text);
  }

  /** The refusals since the start of the node. */
  public long total(Reason reason) {
    return totals.get(reason);
  }

  /** The refusals of the last hour, by the labels of their reasons. */
  public Map<String, Long> lastHour(long nowNanos) {
    Map<String, Long> counts = new HashMap<>();
    for (AtomicLongMap<Reason> minute : minutes.all(nowNanos))
      minute.asMap().forEach((reason, count) -> counts.merge(reason.label(), count, Long::sum));
    return counts;
  }
}
