package io.gramme.service.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.merkle.HashPlace;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceEntry;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceRead;
import io.gramme.service.bulk.Slice.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CursorPageTest {

  private static final Bucket BUCKET = new Bucket("redis", Blob.utf8("db0"));

  private final Random random = new Random(1);
  private int reads;

  /** Two keys share each place. Some slices fail, and the others end anywhere. */
  @ParameterizedTest
  @CsvSource({
    "1, 500, 7",
    "64, 0, 100",
    "64, 2, 100",
    "16, 90, 100",
    "300, 2, 5000",
    "4, 3000, 2500"
  })
  void walkHasEachKeyOnce(int partitions, int keysOfEach, int count) {
    List<Blob> all = new ArrayList<>();
    long cursor = 0;
    do {
      BulkRecords.Names page =
          page(new CursorPage(partitions, cursor, count), ask -> anySlice(ask, keysOfEach));
      assertThat(page.present()).hasSizeLessThanOrEqualTo(count + 1);
      all.addAll(page.present());
      cursor = page.cursor();
    } while (cursor != 0);
    assertThat(all).doesNotHaveDuplicates().hasSize(partitions * keysOfEach);
  }

  private Optional<Slice> anySlice(CursorPage.Ask ask, int keys) {
    long end =
        random.nextInt(4) == 0 ? ask.from() + 1 + random.nextInt(ask.limit()) : HashPlace.END;
    List<Slice.Entry> entries =
        IntStream.range(0, keys)
            .mapToObj(
                i -> new Slice.Entry(Blob.utf8(ask.partition() + "/" + i), i / 2, State.PRESENT))
            .filter(it -> it.place() >= ask.from() && it.place() < end)
            .toList();
    return Optional.of(new Slice(entries, end)).filter(any -> random.nextInt(5) > 0);
  }

  @Test
  void pageThatFindsNothingEndsAfterBoundedWork() {
    Slice sparse = new Slice(List.of(), 5);
    assertThat(page(new CursorPage(64, 0, 100), ask -> Optional.of(sparse)).cursor()).isEqualTo(5);
    assertThat(reads).isOne();
    Slice empty = new Slice(List.of(), HashPlace.END);
    long last =
        page(new CursorPage(65_536, 65_471 * HashPlace.END, 100), ask -> Optional.of(empty))
            .cursor();
    assertThat(last).isEqualTo(65_535 * HashPlace.END).isLessThan(1L << 53);
    assertThat(reads).isEqualTo(1 + CursorPage.MAX_SLICES);
    assertThat(page(new CursorPage(64, Long.MAX_VALUE, 100), ask -> Optional.of(empty)).cursor())
        .isZero();
  }

  private BulkRecords.Names page(CursorPage page, Function<CursorPage.Ask, Optional<Slice>> ring) {
    for (var asks = page.asks(); !asks.isEmpty(); asks = page.asks()) {
      reads += asks.size();
      page.onRead(asks.stream().map(ring).toList());
    }
    return page.page();
  }

  @Test
  void onlyEqualDeletesOfTheMajorityHideAKey() {
    assertThat(stateOf(List.of(entry(true, 1)), List.of(entry(true, 2)))).isEqualTo(State.PRESENT);
    assertThat(stateOf(List.of(entry(false, 1)), List.of(entry(false, 1)))).isEqualTo(State.ABSENT);
    for (List<SliceEntry> other :
        List.of(List.<SliceEntry>of(), List.of(entry(false, 2)), List.of(entry(true, 2))))
      assertThat(stateOf(List.of(entry(false, 1)), other)).isEqualTo(State.DOUBTFUL);
  }

  @Test
  void sliceEndsWithTheShortestResponse() {
    long place = HashPlace.of(new Key(BUCKET, Blob.utf8("k")));
    List<SliceRead> responses =
        List.of(response(List.of(entry(true, 1)), HashPlace.END), response(List.of(), place));
    assertThat(Slice.of(BUCKET, responses)).isEqualTo(new Slice(List.of(), place));
  }

  private static State stateOf(List<SliceEntry> one, List<SliceEntry> other) {
    List<SliceRead> both = List.of(response(one, HashPlace.END), response(other, HashPlace.END));
    return Slice.of(BUCKET, both).entries().get(0).state();
  }

  private static SliceRead response(List<SliceEntry> entries, long end) {
    return new SliceRead(1, new NodeId("ann"), entries, end);
  }

  private static SliceEntry entry(boolean hasValue, long digest) {
    return new SliceEntry(Blob.utf8("k"), hasValue, digest);
  }
}
