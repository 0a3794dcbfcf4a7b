package io.gramme.service.bulk;

import io.gramme.core.merkle.HashPlace;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceEntry;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceRead;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys of one bucket and partition at consecutive places, by a majority of its primaries.
 *
 * @param entries in the order of their places
 * @param end the place at which the next slice begins
 */
record Slice(List<Entry> entries, long end) {

  enum State {
    PRESENT,
    ABSENT,
    /** Only a read of the key can tell. A failed delete at one replica looks like any other. */
    DOUBTFUL
  }

  record Entry(Blob name, long place, State state) {}

  /** The slice ends with the shortest response, which has said nothing about later places. */
  static Slice of(Bucket bucket, List<SliceRead> responses) {
    long end = responses.stream().mapToLong(SliceRead::end).min().orElseThrow();
    Map<Blob, List<SliceEntry>> copies = new LinkedHashMap<>();
    for (SliceRead response : responses)
      for (SliceEntry entry : response.entries())
        copies.computeIfAbsent(entry.name(), name -> new ArrayList<>()).add(entry);
    List<Entry> entries = new ArrayList<>();
    copies.forEach((name, all) -> {
      long place = HashPlace.of(new Key(bucket, name));
      if (place < end) entries.add(new Entry(name, place, stateOf(all, responses.size())));
    });
    entries.sort(Comparator.comparingLong(Entry::place));
    return new Slice(entries, end);
  }

  private static State stateOf(List<SliceEntry> copies, int quorum) {
    if (copies.size() < quorum) return State.DOUBTFUL;
    if (copies.stream().allMatch(SliceEntry::hasValue)) return State.PRESENT;
    return copies.stream().allMatch(copies.get(0)::equals) ? State.ABSENT : State.DOUBTFUL;
  }
}
