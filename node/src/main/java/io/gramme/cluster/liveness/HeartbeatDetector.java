package io.gramme.cluster.liveness;

import com.typesafe.config.Config;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.PhiAccrualFailureDetector;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Pekko's failure detector on the {@link RunningClock}. A stalled node sends no heartbeats, and so
 * receives no responses. By the machine's clock, it would then report all peers as unreachable, to
 * its own requests and in the gossip of the cluster.
 */
public final class HeartbeatDetector extends PhiAccrualFailureDetector {

  /** Called by Pekko, with the settings of {@code pekko.cluster.failure-detector}. */
  public HeartbeatDetector(Config settings, EventStream warnings) {
    this(settings, Option.apply(warnings), RunningClock.OF_PROCESS);
  }

  HeartbeatDetector(Config settings, Option<EventStream> warnings, RunningClock clock) {
    super(
        settings.getDouble("threshold"),
        settings.getInt("max-sample-size"),
        duration(settings, "min-std-deviation"),
        duration(settings, "acceptable-heartbeat-pause"),
        duration(settings, "heartbeat-interval"),
        warnings,
        new FailureDetector.Clock() {
          @Override
          public Object apply() {
            return clock.millis();
          }
        });
  }

  private static FiniteDuration duration(Config settings, String path) {
    return new FiniteDuration(settings.getDuration(path).toMillis(), TimeUnit.MILLISECONDS);
  }
}
