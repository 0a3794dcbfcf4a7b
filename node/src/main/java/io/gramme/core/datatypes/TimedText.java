package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.StateEdit.ContentChange;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import java.util.function.UnaryOperator;

/** Assigns a text to a register. Of concurrent assignments, the one with the latest time wins. */
record TimedText(Blob text) implements ContentChange {

  @Override
  public SortedEntries<Dot, Blob> apply(SortedEntries<Dot, Blob> texts, Dot dot, HybridTime time) {
    Blob payload = payloadAt(time);
    // An assignment that runs late does not replace those that have overtaken it.
    return texts
        .only(other -> timeOf(texts.getOrDefault(other, payload)) > time.packed())
        .with(SortedEntries.of(dot, payload));
  }

  /** Gives this text a later time, under the dots that it has. */
  SortedEntries<Dot, Blob> raise(SortedEntries<Dot, Blob> texts, Dot unused, HybridTime time) {
    UnaryOperator<Blob> raised =
        it -> timeOf(it) < time.packed() && textOf(it).equals(text) ? payloadAt(time) : it;
    return new SortedEntries<>(texts.keys(), texts.values().stream().map(raised).toList());
  }

  /** The time of the latest text if it differs from that of a dot; otherwise the earliest time. */
  static HybridTime winningOver(Dot dot, SortedEntries<Dot, Blob> texts) {
    if (latest(texts).equals(textOf(texts.getOrDefault(dot, Blob.EMPTY)))) return HybridTime.ZERO;
    return new HybridTime(texts.values().stream().mapToLong(TimedText::timeOf).max().orElse(0));
  }

  /** The time comes first, so that of two payloads of one dot the raised one is greater. */
  private Blob payloadAt(HybridTime time) {
    ByteWriter out = ByteWriter.growing(Long.BYTES + text.size()).writeLong(time.packed());
    return Blob.wrap(out.writeRaw(text.bytes()).toByteArray());
  }

  private static Blob textOf(Blob payload) {
    ByteReader in = ByteReader.of(payload.bytes());
    in.readLong();
    return in.readRest();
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
