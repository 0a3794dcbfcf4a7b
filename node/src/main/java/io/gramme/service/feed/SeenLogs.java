package io.gramme.service.feed;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.NodeId;
import io.gramme.service.feed.Cursor.Place;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The last response of each log to the pages and {@link Surveys} of this node, in memory. A first
 * cursor begins there if the member is down. Without a place, it would make that log name all its
 * keys, for every consumer. Not thread-safe.
 */
public final class SeenLogs {

  private static final int MAX_LOGS = 16_384;

  private record Log(Bucket bucket, long feed, NodeId member) {}

  private final Map<Log, Place> places = new LinkedHashMap<>(16, 0.75f, true);

  void add(Bucket bucket, long feed, NodeId member, LogPage page) {
    places.put(new Log(bucket, feed, member), new Place(page.id(), page.end()));
    if (places.size() > MAX_LOGS) places.remove(places.keySet().iterator().next());
  }

  Optional<Place> placeIn(Bucket bucket, long feed, NodeId member) {
    return Optional.ofNullable(places.get(new Log(bucket, feed, member)));
  }
}
