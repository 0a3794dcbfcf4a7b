package io.gramme.core.causality;

import io.gramme.core.model.NodeId;

/**
 * The clocks of another node, relative to the uptime of this process.
 *
 * @param wallOffsetMillis time of the peer's machine minus the uptime of this process
 * @param jumpMillis difference between the peer's machine clock and its {@link SteadyClock}
 * @param isConfirmed whether a majority has confirmed the peer's time; false from 0.6.0
 */
public record PeerClock(NodeId node, long wallOffsetMillis, long jumpMillis, boolean isConfirmed) {

  /** The peer's steady time minus the uptime of this process. */
  long steadyOffsetMillis() {
    return wallOffsetMillis - jumpMillis;
  }
}
