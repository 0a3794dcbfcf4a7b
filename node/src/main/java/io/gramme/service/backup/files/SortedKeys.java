package io.gramme.service.backup.files;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.storage.records.RecordCursor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiConsumer;

/**
 * The keys of backups in the order of type, bucket and name, across all partitions. The methods
 * throw like {@link BackupSet#forEach}. Not thread-safe.
 *
 * <p>Backups are sorted only within a partition, so this class merges one page of each. The pages
 * share a fixed amount of memory. Of a record that does not fit, only the key stays, and the record
 * is read again in its turn. Memory therefore never holds a large value for each partition.
 */
public final class SortedKeys {

  private static final long BYTES_OF_ALL_PAGES = 4 << 20;

  /** The objects of a decoded record, about. */
  private static final int BYTES_PER_RECORD = 400;

  private static final Blob FIRST_NAME = Blob.EMPTY.successor();
  private static final Blob LAST_NAME = lastName();

  private record Item(Key key, Siblings siblings) {}

  private final BackupSet backups;
  private final int partitions;
  private final Queue<Page> pages =
      new PriorityQueue<>(Comparator.comparing(Page::first, RecordCursor.ORDER));

  /** The pages continue with all keys above this one; empty if they have to be read anew. */
  private Optional<Key> passed = Optional.empty();

  public SortedKeys(BackupSet backups) {
    this.backups = backups;
    this.partitions = backups.partitions();
  }

  /** The buckets with records, also those that have only tombstones, in their order. */
  public List<Bucket> buckets() {
    List<Bucket> buckets = new ArrayList<>();
    begin(Optional.empty());
    while (!pages.isEmpty()) {
      Key last = new Key(pages.element().first().bucket(), LAST_NAME);
      buckets.add(last.bucket());
      skipTo(last);
      if (!pages.isEmpty() && pages.element().first().equals(last)) take();
    }
    passed = Optional.empty();
    return buckets;
  }

  /**
   * Passes on the keys of a bucket as {@link BackupSet#forEach} merges them. Calls in the order of
   * the buckets continue in the same pages, so many small buckets cost as much as a large one.
   *
   * @param after the name of the last key to leave out; empty for all keys
   */
  public void forEach(Bucket bucket, Optional<Blob> after, BiConsumer<Key, Siblings> action) {
    Key first = new Key(bucket, after.orElse(FIRST_NAME));
    if (passed.filter(it -> isBefore(it, first)).isPresent()) skipTo(first);
    else begin(Optional.of(first));
    passed = Optional.of(new Key(bucket, LAST_NAME));
    while (!pages.isEmpty() && pages.element().first().bucket().equals(bucket)) {
      Item item = take();
      if (!after.equals(Optional.of(item.key().name()))) action.accept(item.key(), item.siblings());
    }
  }

  private void begin(Optional<Key> first) {
    pages.clear();
    for (int partition = 0; partition < partitions; partition++) {
      Page page = new Page(partition);
      page.read(first, false);
      offer(page);
    }
  }

  private void skipTo(Key key) {
    while (!pages.isEmpty() && isBefore(pages.element().first(), key)) {
      Page page = pages.remove();
      page.skipTo(key);
      offer(page);
    }
  }

  private Item take() {
    Page page = pages.remove();
    Item item = page.take();
    offer(page);
    return item;
  }

  private void offer(Page page) {
    if (!page.isAtEnd()) pages.add(page);
  }

  private static boolean isBefore(Key one, Key other) {
    return RecordCursor.ORDER.compare(one, other) < 0;
  }

  private static Blob lastName() {
    byte[] bytes = new byte[Key.MAX_NAME_BYTES];
    Arrays.fill(bytes, (byte) 0xFF);
    return Blob.wrap(bytes);
  }

  /** The next records of a partition, and the key that follows them. */
  private final class Page {

    private final int partition;
    private final Deque<Item> items = new ArrayDeque<>();
    private Optional<Key> next = Optional.empty();
    private long freeBytes;

    Page(int partition) {
      this.partition = partition;
    }

    boolean isAtEnd() {
      return items.isEmpty() && next.isEmpty();
    }

    Key first() {
      return items.isEmpty() ? next.orElseThrow() : items.element().key();
    }

    Item take() {
      if (items.isEmpty()) read(next, true);
      return items.remove();
    }

    void skipTo(Key key) {
      while (!items.isEmpty() && isBefore(first(), key)) items.remove();
      if (!isAtEnd() && isBefore(first(), key)) read(Optional.of(key), false);
    }

    /**
     * Fills the empty page.
     *
     * @param isInTurn whether the first record leaves at once, and so can have any size
     */
    void read(Optional<Key> first, boolean isInTurn) {
      next = Optional.empty();
      freeBytes = BYTES_OF_ALL_PAGES / partitions;
      backups.forEach(
          partition,
          first,
          (key, siblings) -> {
            if (!isInTurn || !items.isEmpty()) freeBytes -= bytesOf(key, siblings);
            if (freeBytes >= 0) items.add(new Item(key, siblings));
            else next = Optional.of(key);
            return next.isEmpty();
          });
    }

    private static long bytesOf(Key key, Siblings siblings) {
      long names = key.bucket().name().size() + key.name().size();
      return BYTES_PER_RECORD + names + siblings.maxEncodedBytes();
    }
  }
}
