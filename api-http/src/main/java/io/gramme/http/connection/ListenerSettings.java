package io.gramme.http.connection;

import io.gramme.core.model.Network;
import io.gramme.http.parser.HeadLimits;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.http.javadsl.settings.ServerSettings;

/**
 * The settings of a listener.
 *
 * @param library the settings of the HTTP library
 * @param headLimits the limits of a request head
 * @param maxConnections the maximum number of connections with a request
 * @param maxHeldBytes the maximum size of all large heads and pipelined requests
 * @param idleTimeout the time between two requests, or until a response begins
 * @param headTimeout the time in which a head arrives
 * @param bodyTimeout the time in which a small body arrives, the client receives a part of a
 *     response, or the client closes its side after the last response
 * @param maxDroppedBytes the number of bytes that the server reads and drops after the last
 *     response
 * @param plainFrom the networks whose plain requests count as encrypted
 */
public record ListenerSettings(
    ServerSettings library,
    HeadLimits headLimits,
    int maxConnections,
    long maxHeldBytes,
    Duration idleTimeout,
    Duration headTimeout,
    Duration bodyTimeout,
    long maxDroppedBytes,
    List<Network> plainFrom) {

  public ListenerSettings {
    plainFrom = List.copyOf(plainFrom);
  }
}
