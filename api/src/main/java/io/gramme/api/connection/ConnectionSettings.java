package io.gramme.api.connection;

import io.gramme.core.model.Network;
import java.time.Duration;
import java.util.List;

/**
 * The settings of {@code gramme.http} that apply to the connections of the binary ports too.
 *
 * @param headTimeout the time for the length and code of a begun frame, for a TLS handshake, and
 *     for a required login
 * @param bodyTimeout the time in which a client must send a message, or receive 32 KiB
 * @param shutdownTimeout the time that requests in flight have at shutdown
 * @param maxDrainedBytes the size of a rejected message that the node reads and drops
 * @param plainFrom the networks whose plain connections count as encrypted
 */
public record ConnectionSettings(
    Duration headTimeout,
    Duration bodyTimeout,
    Duration shutdownTimeout,
    long maxDrainedBytes,
    List<Network> plainFrom) {

  public ConnectionSettings {
    plainFrom = List.copyOf(plainFrom);
  }
}
