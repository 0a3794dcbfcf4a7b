package io.gramme.cli.doctor;

import io.gramme.config.RedisSettings;
import io.gramme.config.SettingRefusedException;

/** The check of the Redis port, for {@code gramme doctor}. */
record RedisCheck(RedisSettings settings) {

  private static final String CHECK = "redis";

  /** Checks whether the running node has opened the port, or whether a start can open it. */
  Diagnosis diagnose(boolean isRunning) {
    if (!settings.isOpen()) return Diagnosis.good(CHECK, "off, because gramme.redis.port is 0");
    if (isRunning)
      return new PortProbe(settings.host(), settings.port())
          .diagnose(
              CHECK,
              "A node closes this port while it has no quorums: see gramme status --cluster. If"
                  + " gramme.redis has changed, restart the node.");
    try {
      settings.address().requireFree();
      return Diagnosis.good(CHECK, settings.host().inUrl() + ":" + settings.port() + " is free");
    } catch (SettingRefusedException e) {
      return new Diagnosis(CHECK, e.getMessage(), "Set gramme.redis.port to a free port.");
    }
  }
}
