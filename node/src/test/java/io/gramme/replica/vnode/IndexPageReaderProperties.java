package io.gramme.replica.vnode;

import static io.gramme.storage.Cart.key;
import static io.gramme.storage.Cart.tagged;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexPage;
import io.gramme.core.index.IndexScan;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermOrder;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.Harmless;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.engine.Headroom;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class IndexPageReaderProperties {

  private static final long NOW = 100;
  private static final Bucket SHOP = Cart.CART.bucket();
  private static final IndexName TAG = IndexName.of("t_bin");
  private static final TermRange TAG_A = TermRange.exactly(TAG, new Term(Blob.utf8("a")));

  /** A store in memory. */
  private static final class Partition implements AutoCloseable {

    private final GroupCommit writer =
        new GroupCommit(
            new MemoryEngine(),
            StorageSettings.DEFAULTS,
            new SpaceGuard(() -> Long.MAX_VALUE, 0, () -> Headroom.NONE, System::nanoTime),
            failure -> {});
    private final Store store = Harmless.store(writer);

    void put(Key key, LocalRecord record) {
      store.put(key, store.get(key), record, Durability.OS, new Answer());
    }

    IndexPage read(IndexScan scan) {
      return scan.range().index().hasEntries()
          ? IndexPageReader.readTerms(store.terms(), any -> true, scan, NOW).page()
          : IndexPageReader.readKeys(store, scan, NOW);
    }

    @Override
    public void close() {
      writer.close();
    }
  }

  @Property(tries = 1_000)
  void pagesEqualFilterOverAllRecords(
      @ForAll("records") Map<Key, Siblings> records, @ForAll("scans") IndexScan first) {
    try (Partition partition = new Partition()) {
      records.forEach((key, siblings) -> partition.put(key, LocalRecord.NONE.merge(siblings)));
      List<TermEntry> found = new ArrayList<>();
      IndexPage page = new IndexPage(List.of(), first.after(), false);
      while (!page.isEnd()) {
        TermEntry after = page.last();
        page = partition.read(after(first, after));
        assertThat(page.entries().size()).isLessThanOrEqualTo(first.limit());
        if (!page.isEnd())
          assertThat(first.range().order().compare(page.last(), after)).isPositive();
        found.addAll(page.entries());
      }
      assertThat(found).isEqualTo(filtered(records, first));
    }
  }

  @Example
  void endsPageAtScanLimitWhenNothingMatches() {
    try (Partition partition = new Partition()) {
      for (int i = 0; i <= ListNames.MAX_SCANNED; i++)
        partition.put(key(i), Cart.holding(i, tagged("t_bin", "a")));
      for (TermRange range : List.of(TAG_A, TermRange.ALL_KEYS)) {
        IndexPage page = partition.read(nothingOf(range, Long.MAX_VALUE));
        assertThat(page.entries()).isEmpty();
        assertThat(page.last().key()).isEqualTo(key(ListNames.MAX_SCANNED - 1).name());
        assertThat(page.isEnd()).isFalse();
      }
      assertThat(partition.read(nothingOf(TAG_A, 6)).last().key()).isEqualTo(key(2).name());
    }
  }

  @Example
  void endsPageOfKeysAfterLargeValues() {
    try (Partition partition = new Partition()) {
      for (int i = 0; i < 6; i++) partition.put(key(i), Cart.holding(i, "x".repeat(1 << 20)));
      IndexPage page = partition.read(IndexScan.of(SHOP, TermRange.ALL_KEYS, TermEntry.START, 9));
      assertThat(page.entries()).hasSize(4);
      assertThat(page.isEnd()).isFalse();
    }
  }

  private static IndexScan nothingOf(TermRange range, long maxFilteredBytes) {
    return new IndexScan(
        new Query(SHOP, range),
        TermEntry.START,
        any -> false,
        9,
        99,
        maxFilteredBytes,
        Long.MAX_VALUE);
  }

  private static IndexScan after(IndexScan scan, TermEntry after) {
    return new IndexScan(
        scan.query(),
        after,
        scan.filter(),
        scan.limit(),
        scan.maxBytes(),
        scan.maxFilteredBytes(),
        scan.maxSubjectBytes());
  }

  private static List<TermEntry> filtered(Map<Key, Siblings> records, IndexScan scan) {
    return records.keySet().stream()
        .filter(key -> key.bucket().equals(scan.bucket()))
        .flatMap(key ->
            scan
                .range()
                .entriesOf(
                    key,
                    scan.query().reconciliation().resolve(records.get(key)),
                    FieldIndexes.NONE,
                    NOW)
                .stream())
        .filter(entry -> scan.range().order().compare(entry, scan.after()) > 0)
        .filter(entry -> scan.filter().test(scan.range().subject(entry)))
        .sorted(
            scan.range().isDescending()
                ? Comparator.<TermEntry>reverseOrder()
                : Comparator.<TermEntry>naturalOrder())
        .toList();
  }

  @Provide
  Arbitrary<Map<Key, Siblings>> records() {
    Arbitrary<Key> keys =
        Combinators.combine(Arbitraries.of(SHOP, SHOP, Bucket.of("shop\0")), bytes(1)).as(Key::new);
    Arbitrary<Siblings> siblings =
        Combinators.combine(payloads(), payloads())
            .as((one, other) -> Cart.sibling(1, one).merge(Cart.sibling(2, other)));
    return Arbitraries.maps(keys, siblings).ofMaxSize(15);
  }

  private static Arbitrary<Payload> payloads() {
    Arbitrary<Attribute> terms =
        Combinators.combine(Arbitraries.of("t_bin", "t_bin", "t_bin%00_bin"), bytes(0))
            .as((index, term) ->
                new Attribute(Attributes.ESCAPED_INDEX, index + "/" + PercentCode.encode(term)));
    Arbitrary<Expiry> expiries =
        Arbitraries.of(Expiry.NEVER, new Expiry.At(NOW), new Expiry.At(NOW + 1));
    Arbitrary<Payload> values =
        Combinators.combine(terms.list().ofMaxSize(3), expiries)
            .as((attributes, expiry) -> new Value("a/b", attributes, Blob.EMPTY, expiry));
    return Arbitraries.oneOf(values, Arbitraries.<Payload>just(new Tombstone()));
  }

  @Provide
  Arbitrary<IndexScan> scans() {
    Arbitrary<Term> terms = bytes(0).map(Term::new);
    Arbitrary<TermRange> ranges =
        Combinators.combine(
                Arbitraries.of(TAG, IndexName.KEY, IndexName.BUCKET),
                terms,
                terms,
                Arbitraries.of(TermOrder.class))
            .as(TermRange::new);
    Arbitrary<TermEntry> positions =
        Arbitraries.oneOf(
            Arbitraries.just(TermEntry.START),
            bytes(0).map(TermEntry::ofKey),
            Combinators.combine(terms, bytes(0)).as(TermEntry::new));
    Arbitrary<Predicate<Blob>> filters =
        Arbitraries.integers().between(1, 3).map(size -> subject -> subject.size() != size);
    Arbitrary<Long> sizes = Arbitraries.of(0L, 5L, Long.MAX_VALUE);
    return Combinators.combine(
            ranges,
            positions,
            filters,
            Arbitraries.integers().between(1, 4),
            sizes,
            sizes,
            Arbitraries.of(Reconciliation.KEEP_SIBLINGS, Reconciliation.LAST_WRITE_WINS))
        .as((range, after, filter, limit, bytes, filtered, resolution) ->
            new IndexScan(
                new Query(SHOP, range).resolving(resolution),
                after,
                filter,
                limit,
                bytes,
                filtered,
                Long.MAX_VALUE));
  }

  /** The bytes of the escapes, and one other. */
  private static Arbitrary<Blob> bytes(int minSize) {
    return Arbitraries.of((byte) 0, (byte) 1, (byte) 'a', (byte) -1)
        .array(byte[].class)
        .ofMinSize(minSize)
        .ofMaxSize(2)
        .map(Blob::wrap);
  }
}
