package io.gramme.simulation.feed;

/** What the clients of a feed count, to show that their histories contain it. */
public enum FeedEvent {
  WRITES_TO_FEED,
  FEEDS_TURNED_OFF,
  KEYS_WITH_LOST_WRITES,
  READS_DURING_WRITES,
  LISTINGS,
  FENCED_LISTINGS,
  COMPLETE_PAGES,
  INCOMPLETE_PAGES,
  REFUSED_PAGES,
  PAGES_DURING_MOVES,
  FORGOTTEN_CURSORS,
  CHANGES,
  REAPED_CHANGES,
  GONE_FOR_LOST_LOGS,
  GONE_FOR_TRIMMING,
  GONE_FOR_OTHER_CAUSES
}
