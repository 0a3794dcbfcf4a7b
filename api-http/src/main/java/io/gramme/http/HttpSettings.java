package io.gramme.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.gramme.api.limits.Limits;
import io.gramme.config.ConfigReader;
import io.gramme.config.HeapFraction;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.Host;
import io.gramme.core.model.Network;
import io.gramme.http.connection.ListenerSettings;
import io.gramme.http.parser.HeadLimits;
import io.gramme.http.route.HostNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.http.javadsl.settings.ServerSettings;

/**
 * The settings of the HTTP server: {@code gramme.http} in the configuration.
 *
 * @param host the address of the client port
 * @param port the client port; 0 for any free port
 * @param operators the operator port
 * @param names the host names that are accepted in addition to those of the cluster
 * @param hasPage whether the node serves the operators' page
 * @param bodyTimeout the time in which a client must send a body, or receive a part of a large
 *     response
 * @param shutdownTimeout the time that requests in flight have at shutdown
 * @param bytesInFlightLimit the size of all large requests and responses of the node, half for
 *     each; at least 2
 * @param maxDrainedBytes the number of bytes of a rejected body that the server reads and drops
 * @param limits the limits of single requests
 * @param listener the settings of each port
 */
public record HttpSettings(
    Host host,
    int port,
    OperatorPort operators,
    Set<String> names,
    boolean hasPage,
    Duration bodyTimeout,
    Duration shutdownTimeout,
    long bytesInFlightLimit,
    long maxDrainedBytes,
    Limits limits,
    ListenerSettings listener) {

  private static final HeapFraction IN_FLIGHT_SHARE = new HeapFraction(8);

  /** For requests of other nodes and of the scripts. */
  private static final long MIN_HEAD_BYTES = 1 << 10;

  private static final Duration MARGIN = Duration.ofSeconds(5);
  private static final scala.concurrent.duration.Duration NO_TIMEOUT =
      scala.concurrent.duration.Duration.Zero();

  public HttpSettings {
    names = Set.copyOf(names);
  }

  /**
   * Reads {@code gramme.http} and {@code gramme.operators}.
   *
   * @param root the whole configuration
   * @throws SettingRefusedException if a setting is invalid; the message names it
   */
  public static HttpSettings from(Config root) {
    ConfigReader http = new ConfigReader(root, "gramme.http");
    Limits limits = limits(http, stateBytes(root));
    ListenerSettings listener = listener(http, limits.maxTimeout());
    return new HttpSettings(
        http.host("host"),
        http.within("port", 0, ConfigReader.MAX_PORT),
        OperatorPort.from(new ConfigReader(root, "gramme")),
        HostNames.configured(http.texts("names")),
        http.flag("ui"),
        listener.bodyTimeout(),
        http.durationOrNone("shutdown-timeout"),
        2 * listener.maxHeldBytes(),
        listener.maxDroppedBytes(),
        limits,
        listener);
  }

  /** The warning if a write can arrive after the tombstone of a later delete is reaped. */
  public Optional<String> reapingWarning(Duration reapDelay) {
    if (reapDelay.compareTo(limits.maxTimeout()) > 0) return Optional.empty();
    return Optional.of(
        ("gramme.tombstones.reap-delay (%d s) does not exceed gramme.http.max-timeout (%d s), so a"
                + " slow write can bring a deleted key back. Raise reap-delay on all members")
            .formatted(reapDelay.toSeconds(), limits.maxTimeout().toSeconds()));
  }

  private static Optional<Long> stateBytes(Config root) {
    if (!root.hasPath("gramme.limits.state-bytes")) return Optional.empty();
    return Optional.of(new ConfigReader(root, "gramme.limits").positiveBytes("state-bytes"));
  }

  private static Limits limits(ConfigReader http, Optional<Long> stateBytes) {
    int valueBytes = http.arrayBytes("max-value-bytes");
    int ringBytes = http.arrayBytes("max-ring-bytes");
    http.requireOrder("max-ring-bytes", ringBytes, "max-value-bytes", valueBytes);
    Duration defaultTimeout = http.delay("default-timeout");
    Duration maxTimeout = http.delay("max-timeout");
    http.requireOrder("default-timeout", defaultTimeout, "max-timeout", maxTimeout);
    return new Limits(
        valueBytes,
        http.arrayBytesOrNone("max-metadata-bytes"),
        stateBytes,
        http.arrayBytesOrNone("max-properties-bytes"),
        ringBytes,
        http.within("max-properties", 0, Integer.MAX_VALUE),
        http.arrayBytesOrNone("max-listing-bytes"),
        defaultTimeout,
        maxTimeout,
        http.flag("sandbox"));
  }

  private static ListenerSettings listener(ConfigReader http, Duration maxTimeout) {
    long drainedBytes = http.positiveBytes("max-drained-bytes");
    long valueBytes = http.positiveBytes("max-value-bytes");
    http.requireOrder("max-value-bytes", valueBytes, "max-drained-bytes", drainedBytes);
    Duration bodyTimeout = http.delay("body-timeout");
    HeadLimits head =
        new HeadLimits(
            (int) http.bytes("max-head-bytes", MIN_HEAD_BYTES, Integer.MAX_VALUE),
            http.arrayBytes("server.parsing.max-uri-length"),
            http.positive("server.parsing.max-header-count"),
            http.arrayBytes("server.parsing.max-header-name-length"),
            http.arrayBytes("server.parsing.max-header-value-length"));
    return new ListenerSettings(
        library(http.config()),
        head,
        http.positive("max-connections"),
        http.bytesOrFraction("bytes-in-flight-limit", IN_FLIGHT_SHARE, 2) / 2,
        // The idle timeout exceeds the longest request, because a connection waits for its
        // response.
        maxTimeout.plus(bodyTimeout).plus(MARGIN),
        http.delay("header-timeout"),
        bodyTimeout,
        drainedBytes,
        networks(http.texts("plain-from")));
  }

  private static List<Network> networks(List<String> texts) {
    return texts.stream()
        .map(text ->
            Network.parse(text)
                .orElseThrow(() ->
                    new SettingRefusedException(
                        "gramme.http.plain-from: '"
                            + text
                            + "' is not a network, as for example 10.1.0.0/16")))
        .toList();
  }

  /**
   * The library measures no request timeout, because its timer would outlive each request by
   * minutes.
   */
  private static ServerSettings library(Config root) {
    try {
      Config server = root.getConfig("gramme.http.server").atPath("pekko.http.server");
      ServerSettings settings = ServerSettings.create(server.withFallback(root));
      return settings
          .withPipeliningLimit(1)
          .withTimeouts(settings.getTimeouts().withRequestTimeout(NO_TIMEOUT));
    } catch (ConfigException | IllegalArgumentException e) {
      throw new SettingRefusedException("gramme.http.server: " + e.getMessage());
    }
  }
}
