package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.VersionVector.Entry;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;

/** The form of a request entry in a version vector, and the times of clients. */
class RequestEntryProperties {

  private static final HybridTime YEAR_2000 = HybridTime.ofMillis(946_684_800_000L);

  @Property
  void readsBackRequestFromEntryThatCoversNoDotAndIsPrunedFirst(
      @ForAll @LongRange(max = (1L << 42) - 1) long millis,
      @ForAll @LongRange(max = (1L << WriteIdentity.NONCE_BITS) - 1) long nonce,
      @ForAll long writerId,
      @ForAll @LongRange(min = 1, max = RequestEntry.MAX_COUNTER) long counter,
      @ForAll boolean isRepeat,
      @ForAll boolean isRemove) {
    Dot dot = new Dot(writerId, counter);
    var requestEntry =
        new RequestEntry(new RequestEntry.Request(millis, nonce), dot, isRepeat, isRemove);
    Entry entry = requestEntry.toEntry();
    assertThat(RequestEntry.isRequestEntry(entry)).isTrue();
    assertThat(RequestEntry.of(entry)).isEqualTo(requestEntry);
    assertThat(entry.writerId()).isNotEqualTo(writerId);
    assertThat(entry.time()).isLessThan(YEAR_2000);
  }

  @Example
  void keepsBytesOfStoredEntries() {
    var request = new RequestEntry.Request(1_700_000_000_000L, 0x5A5_1234_5678L);
    assertThat(new RequestEntry(request, new Dot(7, 3), true, false).toEntry())
        .isEqualTo(
            new Entry(
                0x5D512FEE77D3BCBEL,
                0x448D_159E_0000_0003L,
                new HybridTime(13_926_400_000_005_781L)));
  }

  @Property
  void convertsTimeToFirstMicrosecondThatIsNotEarlier(
      @ForAll @LongRange(min = 1, max = 1L << 60) long packed) {
    HybridTime time = new HybridTime(packed);
    assertThat(HybridTime.ofMicros(time.micros())).isGreaterThanOrEqualTo(time);
    assertThat(HybridTime.ofMicros(time.micros() - 1)).isLessThan(time);
  }
}
