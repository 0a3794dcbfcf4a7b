package io.gramme.service.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class RangeProperties {

  private static final int KEYS = 8;

  /** What a replica stores of a key. */
  enum Copy {
    NONE,
    TOMBSTONE,
    OLD,
    NEW,
    LARGE
  }

  @Property(tries = 300)
  void rangesNameEachKeyWithAValueOnceAndShowOnlyEqualCopies(
      @ForAll @Size(KEYS) List<Copy> ann,
      @ForAll @Size(KEYS) List<Copy> bob,
      @ForAll boolean areEqual,
      @ForAll @IntRange(min = 1, max = KEYS) int ofAnn,
      @ForAll @IntRange(min = 1, max = KEYS) int ofBob) {
    List<Copy> other = areEqual ? ann : bob;
    List<RangeEntry> expected = new ArrayList<>();
    for (int key = 0; key < KEYS; key++)
      if (hasValue(ann.get(key)) || hasValue(other.get(key)))
        expected.add(entry(key, ann.get(key) == other.get(key) ? ann.get(key) : Copy.LARGE));

    List<RangeEntry> read = new ArrayList<>();
    Blob after = Blob.EMPTY;
    do {
      var responses = List.of(respond(ann, after, ofAnn), respond(other, after, ofBob));
      Range range = Range.fromBytes(Range.of(1, responses, UnaryOperator.identity()).toBytes());
      read.addAll(range.entries());
      after = range.last();
    } while (after.size() > 0);

    assertThat(read).isEqualTo(expected);
  }

  private static boolean hasValue(Copy copy) {
    return copy != Copy.NONE && copy != Copy.TOMBSTONE;
  }

  private static RangeRead respond(List<Copy> copies, Blob after, int limit) {
    List<RangeEntry> rest =
        IntStream.range(0, KEYS)
            .filter(key -> copies.get(key) != Copy.NONE)
            .mapToObj(key -> entry(key, copies.get(key)))
            .filter(entry -> entry.name().compareTo(after) > 0)
            .toList();
    return new RangeRead(
        0, new NodeId("any"), rest.subList(0, Math.min(limit, rest.size())), rest.size() <= limit);
  }

  private static RangeEntry entry(int key, Copy copy) {
    Blob name = Blob.utf8("k" + key);
    if (copy == Copy.LARGE) return RangeEntry.omitted(name);
    var payload = copy == Copy.TOMBSTONE ? new Tombstone() : Value.text(copy.name());
    return RangeEntry.of(
        name,
        Siblings.of(
            new Version(
                new Dot(7, copy.ordinal()), HybridTime.ZERO, VersionVector.EMPTY, payload)));
  }
}
