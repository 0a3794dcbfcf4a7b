package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexPage;
import io.gramme.core.index.IndexScan;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.QueryProtocol.FindKeys;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.records.NodeTerms;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Reads one page of an index. A page ends when it is full or when the scan limit is reached, so
 * that other requests are not delayed. Deleted and expired values are omitted.
 */
public final class IndexPageReader {

  /** The maximum size of the entries and values that are read, except for the last: 4 MiB. */
  private static final long MAX_SCANNED_BYTES = 4 << 20;

  /** A page, and the partition of each of its entries. */
  record NodePage(IndexPage page, List<Integer> partitions) {}

  private final IndexScan scan;
  private final long nowMillis;
  private final List<TermEntry> entries = new ArrayList<>();
  private final Set<TermEntry> contested = new HashSet<>();
  private TermEntry last;
  private boolean isEnd = true;
  private int scanned;
  private long scannedBytes;
  private long filteredBytes;
  private long entryBytes;

  private IndexPageReader(IndexScan scan, long nowMillis) {
    this.scan = scan;
    this.nowMillis = nowMillis;
    this.last = scan.after();
  }

  /**
   * The response of a replica. One that may lack entries rejects the command. Throws the exceptions
   * of the store.
   */
  public static Reply answer(
      FindKeys find, Store store, NodeId self, boolean isVerified, long nowMillis) {
    if (!isVerified) return new Refused(find.request(), self, Reason.UNVERIFIED);
    IndexPage page = readKeys(store, find.search().scan(), nowMillis);
    return find.search().isAdvancedBy(page)
        ? new TermsFound(find.request(), self, page)
        : new Refused(find.request(), self, Reason.ANSWER_TOO_LARGE);
  }

  /**
   * Reads a page of the keys of one partition. Throws the exceptions of the store.
   *
   * @param nowMillis time for the expiry of values, in milliseconds since 1970
   */
  static IndexPage readKeys(Store store, IndexScan scan, long nowMillis) {
    IndexPageReader reader = new IndexPageReader(scan, nowMillis);
    if (scan.range().isDescending())
      store.forEachBefore(scan.bucket(), reader.endKey(), reader::onRecord);
    else store.forEachIn(scan.bucket(), reader.firstKey(), reader::onRecord);
    return reader.page();
  }

  /**
   * Reads a page of the stored entries of some partitions, like {@link #readKeys}. Those of other
   * partitions count toward the scan limit.
   */
  static NodePage readTerms(NodeTerms terms, IntPredicate isAsked, IndexScan scan, long nowMillis) {
    IndexPageReader reader = new IndexPageReader(scan, nowMillis);
    List<Integer> partitions = new ArrayList<>();
    terms.forEach(
        scan.bucket(),
        scan.range(),
        scan.after(),
        (entry, partition, value) -> {
          boolean exists = !value.hasExpired(nowMillis) && isAsked.test(partition);
          boolean mayBeHidden = exists && value.hasSiblings() && !reader.keepsSiblings();
          Optional<Siblings> stored =
              mayBeHidden
                  ? terms.siblingsOf(partition, new Key(scan.bucket(), entry.key()))
                  : Optional.empty();
          boolean isAdded =
              stored.isPresent()
                  ? reader.add(entry, stored.get())
                  : reader.add(entry, exists, value.hasSiblings(), 0);
          if (!isAdded) return false;
          if (reader.entries.size() > partitions.size()) partitions.add(partition);
          return true;
        });
    return new NodePage(reader.page(), partitions);
  }

  /**
   * A key of some partitions that exceeds the limits of the query's declared index. Throws the
   * exceptions of the store.
   */
  static Optional<Blob> firstExcess(
      NodeTerms terms, IntPredicate isAsked, Query query, long nowMillis) {
    if (query.declared().isEmpty()) return Optional.empty();
    List<Blob> found = new ArrayList<>(1);
    terms.forEach(
        query.bucket(),
        TermRange.exactly(IndexName.EXCESS, new Term(query.range().index().bytes())),
        TermEntry.START,
        (entry, partition, value) -> {
          if (isAsked.test(partition) && !value.hasExpired(nowMillis)) found.add(entry.key());
          return found.isEmpty();
        });
    return found.stream().findFirst();
  }

  private IndexPage page() {
    return new IndexPage(entries, last, isEnd, contested);
  }

  /** The lowest key that is in the range and after the position. */
  private Blob firstKey() {
    TermRange range = scan.range();
    Blob from = range.index().equals(IndexName.KEY) ? range.from().bytes() : Blob.EMPTY;
    Blob next = scan.after().key().successor();
    return from.compareTo(next) > 0 ? from : next;
  }

  /** The lowest key above those that a descending scan has left; empty if all keys are left. */
  private Optional<Blob> endKey() {
    List<Blob> ends = new ArrayList<>();
    if (scan.range().index().equals(IndexName.KEY)) ends.add(scan.range().to().bytes().successor());
    if (!scan.after().isStart() && scan.after().term().equals(Term.EMPTY))
      ends.add(scan.after().key());
    return ends.stream().min(Comparator.naturalOrder());
  }

  private boolean onRecord(Key key, LocalRecord record) {
    TermEntry entry = TermEntry.ofKey(key.name());
    // A position with a term is after all keys.
    return scan.range().contains(entry)
        && scan.range().order().compare(entry, scan.after()) > 0
        && add(entry, record.siblings());
  }

  private boolean add(TermEntry entry, Siblings stored) {
    boolean isContested =
        stored.size() > 1
            && keepsSiblings()
            && !stored.versions().stream().allMatch(it -> has(Siblings.of(it), entry));
    return add(entry, has(stored, entry), isContested, stored.maxEncodedBytes());
  }

  private boolean has(Siblings siblings, TermEntry entry) {
    return scan.query().entriesOf(entry.key(), siblings, nowMillis).contains(entry);
  }

  private boolean keepsSiblings() {
    return scan.query().reconciliation() == Reconciliation.KEEP_SIBLINGS;
  }

  private boolean add(TermEntry entry, boolean exists, boolean isContested, long recordBytes) {
    if ((scanned > 0 && isFull()) || (exists && isTooLong(entry))) {
      isEnd = false;
      return false;
    }
    scanned++;
    scannedBytes += entry.size() + recordBytes;
    last = entry;
    if (exists && passesFilter(entry)) {
      entries.add(entry);
      if (isContested) contested.add(entry);
      entryBytes += entry.size();
    }
    return true;
  }

  private boolean isTooLong(TermEntry entry) {
    return scan.range().subject(entry).size() > scan.maxSubjectBytes();
  }

  private boolean passesFilter(TermEntry entry) {
    Blob subject = scan.range().subject(entry);
    filteredBytes += subject.size() + 1;
    return scan.filter().test(subject);
  }

  private boolean isFull() {
    return entries.size() >= scan.limit()
        || (!entries.isEmpty() && entryBytes >= Math.min(scan.maxBytes(), IndexScan.MAX_BYTES))
        || filteredBytes >= scan.maxFilteredBytes()
        || scanned >= ListNames.MAX_SCANNED
        || scannedBytes >= MAX_SCANNED_BYTES;
  }
}
