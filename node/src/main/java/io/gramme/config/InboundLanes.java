package io.gramme.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;

/**
 * The number of threads that can decode messages from peers at the same time, unless an operator
 * sets it. All messages from one peer to one ref use one lane, so they keep their order.
 *
 * @param cores the cores of this process
 */
record InboundLanes(int cores) {

  static final String SETTING = "pekko.remote.artery.advanced.inbound-lanes";

  /** With several lanes, each message changes its thread once more. Few cores gain nothing. */
  private static final int CORES_PER_LANE = 4;

  /** One stage reads the headers for all lanes, and limits their gain. */
  private static final int MAX = 8;

  int count() {
    return Math.max(1, Math.min(MAX, cores / CORES_PER_LANE));
  }

  Config asDefault() {
    return ConfigFactory.parseMap(Map.of(SETTING, count()), "the default for " + cores + " cores");
  }
}
