package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.StateEdit.ContentChange;
import io.gramme.core.model.Blob;
import java.math.BigInteger;

/**
 * Adds an amount to a counter. A counter has one total per writer id, so that merges count each
 * increment once.
 */
record WriterTotals(long amount) implements ContentChange {

  @Override
  public SortedEntries<Dot, Blob> apply(SortedEntries<Dot, Blob> totals, Dot dot, HybridTime time) {
    SortedEntries<Dot, Blob> others = totals.only(it -> it.writerId() != dot.writerId());
    BigInteger own = sum(totals.only(it -> it.writerId() == dot.writerId()));
    Blob total = encoded(own.add(BigInteger.valueOf(amount)));
    return others.with(SortedEntries.of(dot, total));
  }

  /** The value of a counter. */
  static BigInteger sum(SortedEntries<Dot, Blob> totals) {
    return totals.values().stream()
        .map(WriterTotals::read)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** The payload of one total. */
  static Blob encoded(BigInteger total) {
    return Blob.wrap(total.toByteArray());
  }

  private static BigInteger read(Blob total) {
    return new BigInteger(total.bytes());
  }
}
