package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads the records or hints of one partition in the order of type, bucket and key, from a database
 * that no node uses. It keeps one page in memory. The methods throw like {@link Engine#scan}, and
 * throw {@link StoreDamagedException} for a damaged entry. Not thread-safe.
 */
public final class RecordCursor {

  /** A key with its record. */
  public record Item(Key key, LocalRecord record) {}

  /** The order of the items. */
  public static final Comparator<Key> ORDER =
      Comparator.<Key, String>comparing(key -> key.bucket().type())
          .thenComparing(key -> key.bucket().name())
          .thenComparing(Key::name);

  /** Pages double in size, so that a caller that needs few items reads few others. */
  private static final int FIRST_PAGE_BYTES = 1 << 10;

  private static final int MAX_PAGE_BYTES = 64 << 10;

  private final Engine engine;
  private final byte[] end;
  private final BiFunction<byte[], byte[], Item> decoder;
  private final Deque<Item> page = new ArrayDeque<>();
  private byte[] from;
  private long pageBytes;
  private int pageLimitBytes = FIRST_PAGE_BYTES;
  private boolean isAtEnd;

  private RecordCursor(
      Engine engine, byte[] from, byte[] end, BiFunction<byte[], byte[], Item> decoder) {
    this.engine = engine;
    this.from = from;
    this.end = end;
    this.decoder = decoder;
  }

  /**
   * The cursor over the records.
   *
   * @param first the lower bound, inclusive; empty for all keys
   */
  public static RecordCursor ofRecords(Engine records, int partition, Optional<Key> first) {
    return new RecordCursor(
        records,
        first
            .map(key -> new StoredKey(partition, key).toBytes())
            .orElse(StoredKey.firstOf(partition)),
        StoredKey.endOf(partition),
        (key, value) ->
            new Item(PartitionEntries.decodedKey(key), PartitionEntries.decodedRecord(key, value)));
  }

  /** One cursor for each target that has hints, like {@link #ofRecords}. */
  public static List<RecordCursor> ofHints(Engine hints, int partition, Optional<Key> first) {
    List<RecordCursor> cursors = new ArrayList<>();
    Optional<NodeId> next = firstTarget(hints, HintKey.firstOf(EntryKind.HINT));
    while (next.isPresent()) {
      NodeId target = next.get();
      cursors.add(
          new RecordCursor(
              hints,
              first
                  .map(key -> new HintKey(target, partition, key).toBytes())
                  .orElse(HintKey.firstOf(target, partition)),
              HintKey.firstOf(target, partition + 1),
              RecordCursor::hint));
      next = firstTarget(hints, HintKey.endOf(EntryKind.HINT, target));
    }
    return cursors;
  }

  private static Item hint(byte[] key, byte[] value) {
    HintEntry entry = HintEntry.fromBytes(key, value);
    return new Item(entry.at().key(), entry.hint().record());
  }

  private static Optional<NodeId> firstTarget(Engine hints, byte[] from) {
    List<byte[]> first = new ArrayList<>();
    hints.scan(from, HintKey.endOf(EntryKind.HINT), (key, value) -> !first.add(key));
    return first.stream().findFirst().map(RecordCursor::targetOf);
  }

  private static NodeId targetOf(byte[] key) {
    return HintKey.targetOf(EntryKind.HINT, key)
        .orElseThrow(() ->
            new StoreDamagedException(
                "a hint without a target at " + HexFormat.of().formatHex(key)));
  }

  /** The next item; empty after the last one. */
  public Optional<Item> next() {
    if (page.isEmpty() && !isAtEnd) {
      pageBytes = 0;
      engine.scan(from, end, this::add);
      isAtEnd = pageBytes < pageLimitBytes;
      pageLimitBytes = Math.min(2 * pageLimitBytes, MAX_PAGE_BYTES);
    }
    return Optional.ofNullable(page.poll());
  }

  private boolean add(byte[] key, byte[] value) {
    page.add(decoder.apply(key, value));
    from = Arrays.copyOf(key, key.length + 1);
    pageBytes += key.length + value.length;
    return pageBytes < pageLimitBytes;
  }
}
