package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.StateEdit.ContentChange;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;

/** Assigns a text to a register. Of concurrent assignments, the one with the latest time wins. */
record TimedText(Blob text) implements ContentChange {

  @Override
  public SortedEntries<Dot, Blob> apply(SortedEntries<Dot, Blob> texts, Dot dot, HybridTime time) {
    ByteWriter out = ByteWriter.growing(Long.BYTES + text.size()).writeLong(time.packed());
    Blob payload = Blob.wrap(out.writeRaw(text.bytes()).toByteArray());
    // An assignment that runs late does not replace those that have overtaken it.
    return texts
        .only(other -> timeOf(texts.getOrDefault(other, payload)) > time.packed())
        .with(SortedEntries.of(dot, payload));
  }

  private static long timeOf(Blob payload) {
    return ByteReader.of(payload.bytes()).readLong();
  }

  /** The text with the latest time; the highest dot decides between equal times. */
  static Blob latest(SortedEntries<Dot, Blob> texts) {
    long latest = -1;
    Blob text = Blob.EMPTY;
    for (Blob payload : texts.values()) {
      ByteReader in = ByteReader.of(payload.bytes());
      long time = in.readLong();
      if (time < latest) continue;
      latest = time;
      text = in.readRest();
    }
    return text;
  }
}
