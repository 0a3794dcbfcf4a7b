package io.gramme.soak.check;

import io.gramme.soak.history.Entry.ConsistentRead;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Entry.Request;
import io.gramme.soak.history.Version;
import java.util.List;
import java.util.stream.Stream;

/** A response that shows a value of a consistent key with its revision. */
record Sighting(Request request, Version version) {

  /** The sightings of acknowledged puts, and of reads that found a value. */
  static List<Sighting> in(List<ConsistentRead> reads, List<ConsistentWrite> writes) {
    return Stream.concat(
            writes.stream().map(write -> new Sighting(write, write.version())),
            reads.stream().map(read -> new Sighting(read, read.version())))
        .filter(sighting -> sighting.request().hasSucceeded() && sighting.version().hasValue())
        .toList();
  }

  boolean isOf(ConsistentWrite write) {
    return version.value().equals(write.proposal().value());
  }

  @Override
  public String toString() {
    return Evidence.of(request);
  }
}
