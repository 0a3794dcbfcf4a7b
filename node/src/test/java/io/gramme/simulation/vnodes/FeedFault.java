package io.gramme.simulation.vnodes;

import io.gramme.simulation.vnodes.FeedScenario.Theme;
import java.util.Locale;

/** Faults that the simulation of feeds must find. It plants them in the inputs of the product. */
enum FeedFault {
  NONE(Theme.ANYTHING),
  /** A log has only the versions that its own node has created or expired. */
  ONLY_COORDINATOR_LOGS(Theme.MEMBERS_LOSE_DISKS),
  /** The replacement of an expired value has no entry. */
  EXPIRY_NOT_LOGGED(Theme.EXPIRY),
  /** Each start has the same number. */
  POSITION_WITHOUT_START(Theme.CRASHES),
  /** A new log has the id of the old one. */
  LOG_WITHOUT_ID(Theme.MEMBERS_LOSE_DISKS),
  /** A response ends after a position that is taken and not yet submitted. */
  READS_PAST_OPEN_NUMBER(Theme.CONCURRENT_VNODES),
  /** No number of lost logs causes 410. */
  IGNORES_LOST_LOGS(Theme.MEMBERS_LOSE_DISKS),
  /** A response does not report trimming. */
  IGNORES_TRIMMING(Theme.SLOW_CONSUMER),
  /** A response does not report that its log still lacks keys of its node. */
  IGNORES_REFILL(Theme.JOINED_NODES_ARE_DAMAGED),
  /** A page omits a key that it cannot read, and passes its entries. */
  SKIPS_UNREADABLE_KEY(Theme.SPLITS),
  /** The first replica that responds decides an event. */
  EVENT_FROM_ONE_REPLICA(Theme.STALE_NODE_LOSES_DISK),
  /** An old cursor trusts the logs of nodes that have joined since. */
  IGNORES_JOINED_NODES(Theme.JOINED_NODES_LOSE_DISKS);

  private final Theme theme;

  FeedFault(Theme theme) {
    this.theme = theme;
  }

  /** The histories that reveal the fault most often. */
  Theme theme() {
    return theme;
  }

  /** The name on the command line. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
