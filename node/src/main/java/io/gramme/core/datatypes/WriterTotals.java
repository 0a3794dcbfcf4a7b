package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Floors;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.StateEdit.ContentChange;
import io.gramme.core.causality.Total;
import io.gramme.core.model.Blob;
import java.math.BigInteger;

/**
 * Adds an amount to a counter. A counter has one {@link Total} per writer id, so that merges count
 * each increment once.
 */
record WriterTotals(long amount) implements ContentChange {

  @Override
  public SortedEntries<Dot, Blob> apply(SortedEntries<Dot, Blob> totals, Dot dot, HybridTime time) {
    return added(totals, dot, false);
  }

  @Override
  public SortedEntries<Dot, Blob> applyInFormat6(
      SortedEntries<Dot, Blob> totals, Floors floors, Dot dot, HybridTime time) {
    return added(totals, dot, true);
  }

  private SortedEntries<Dot, Blob> added(
      SortedEntries<Dot, Blob> totals, Dot dot, boolean inFormat6) {
    Total own = new Total(dot, dot.counter(), BigInteger.valueOf(amount));
    for (int i = 0; i < totals.size(); i++) {
      if (totals.keys().get(i).writerId() != dot.writerId()) continue;
      Blob payload = totals.values().get(i);
      Total earlier = Total.of(totals.keys().get(i), payload);
      long run = inFormat6 || Total.namesRun(payload) ? earlier.run() : own.run();
      own = new Total(dot, run, own.amount().add(earlier.amount()));
    }
    SortedEntries<Dot, Blob> others = totals.only(it -> it.writerId() != dot.writerId());
    return others.with(SortedEntries.of(dot, own.payload()));
  }

  /** The value of a counter with these floors. */
  static BigInteger sum(SortedEntries<Dot, Blob> totals, Floors floors) {
    BigInteger sum = BigInteger.ZERO;
    for (int i = 0; i < totals.size(); i++)
      sum = sum.add(floors.unread(Total.of(totals.keys().get(i), totals.values().get(i))));
    return sum;
  }

  /** The payload of a total that never continues. */
  static Blob encoded(BigInteger total) {
    return Blob.wrap(total.toByteArray());
  }
}
