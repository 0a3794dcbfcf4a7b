package io.gramme.storage.convert;

import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * All entries of a database, which are read in the order of their keys and one page at a time.
 *
 * @param engine the database, which does not change meanwhile
 */
record Entries(Engine engine) {

  /** A number of entries, and the length of their keys and values. */
  record Count(long entries, long bytes) {}

  private static final int PAGE_BYTES = 1 << 20;

  /** No key is empty. */
  private static final byte[] FIRST = {0};

  /** The highest bytes, and more of them than any key has. */
  static final byte[] END = HexFormat.of().parseHex("ff".repeat(1 << 16));

  /**
   * Writes all entries, without a sync. Tables of sorted input do not overlap, so the target has
   * little to compact.
   *
   * @param progress receives the bytes so far
   */
  Count copyTo(Engine target, LongConsumer progress) {
    return forEachPage(page -> target.write(List.copyOf(page), false), progress);
  }

  /**
   * Compares all keys and values, byte by byte.
   *
   * @param progress receives the bytes so far
   * @throws StorageFailedException if the copy lacks an entry, has another value, or has more
   */
  void compareWith(Engine copy, LongConsumer progress) {
    Comparison comparison = new Comparison(copy);
    forEachPage(comparison::compare, progress);
    comparison.compare(List.of(), END);
  }

  private Count forEachPage(Consumer<List<EntryChange.Put>> consumer, LongConsumer progress) {
    Pages pages = new Pages(consumer, progress);
    engine.scan(FIRST, END, pages);
    pages.endPage();
    return new Count(pages.entries, pages.bytes);
  }

  /** Collects the entries of a scan into pages. */
  private static final class Pages implements Engine.EntryVisitor {

    private final Consumer<List<EntryChange.Put>> consumer;
    private final LongConsumer progress;
    private final List<EntryChange.Put> page = new ArrayList<>();
    private long entries;
    private long bytes;
    private long bytesBeforePage;

    Pages(Consumer<List<EntryChange.Put>> consumer, LongConsumer progress) {
      this.consumer = consumer;
      this.progress = progress;
    }

    @Override
    public boolean visit(byte[] key, byte[] value) {
      page.add(new EntryChange.Put(key, value));
      entries++;
      bytes += key.length + value.length;
      if (bytes - bytesBeforePage >= PAGE_BYTES) endPage();
      return true;
    }

    void endPage() {
      if (page.isEmpty()) return;
      consumer.accept(page);
      page.clear();
      bytesBeforePage = bytes;
      progress.accept(bytes);
    }
  }

  /** Compares consecutive ranges of the copy with pages, without a gap between the ranges. */
  private static final class Comparison {

    private final Engine copy;
    private byte[] from = FIRST;

    Comparison(Engine copy) {
      this.copy = copy;
    }

    void compare(List<EntryChange.Put> page) {
      byte[] last = page.get(page.size() - 1).key();
      compare(page, Arrays.copyOf(last, last.length + 1));
    }

    void compare(List<EntryChange.Put> page, byte[] to) {
      Iterator<EntryChange.Put> expected = page.iterator();
      copy.scan(
          from,
          to,
          (key, value) -> {
            if (expected.hasNext() && isEqual(expected.next(), key, value)) return true;
            throw difference(key);
          });
      if (expected.hasNext()) throw difference(expected.next().key());
      from = to;
    }

    private static boolean isEqual(EntryChange.Put entry, byte[] key, byte[] value) {
      return Arrays.equals(entry.key(), key) && Arrays.equals(entry.value(), value);
    }

    private static StorageFailedException difference(byte[] key) {
      return new StorageFailedException(
          "the new database differs from the old one near key "
              + HexFormat.of().formatHex(key)
              + ". Check the disk and the memory of this machine");
    }
  }
}
