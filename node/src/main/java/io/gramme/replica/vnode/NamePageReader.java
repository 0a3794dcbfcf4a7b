package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.NamesListed;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads one page of names. A page ends when it is full or when the scan limit is reached, so that
 * other requests are not delayed. Deleted and expired keys are omitted. Use it for one page.
 */
final class NamePageReader {

  /** The maximum size of the records that are read for one page, except for the last: 4 MiB. */
  private static final long MAX_DATA_BYTES = 4 << 20;

  private final ListNames listNames;
  private final long nowMillis;
  private final List<Blob> names = new ArrayList<>();
  private Blob last;
  private boolean isEnd = true;
  private int scanned;
  private long dataBytes;
  private long nameBytes;

  /**
   * @param nowMillis time for the expiry of values, in milliseconds since 1970
   */
  NamePageReader(ListNames listNames, long nowMillis) {
    this.listNames = listNames;
    this.nowMillis = nowMillis;
    this.last = listNames.after();
  }

  /** Reads the page. Throws the exceptions of the store. */
  NamesListed read(Store store, NodeId self, boolean isVerified) {
    if (listNames.asksForBuckets()) readBuckets(store);
    else readKeys(store);
    return new NamesListed(listNames.request(), self, names, last, isEnd, isVerified);
  }

  private void readKeys(Store store) {
    Bucket bucket = new Bucket(listNames.type(), listNames.bucket());
    if (last.size() == 0) store.forEachIn(bucket, this::addKey);
    else
      store.forEachAfter(
          new Key(bucket, last),
          (key, record) -> key.bucket().equals(bucket) && addKey(key, record));
  }

  private boolean addKey(Key key, LocalRecord record) {
    if (isFull()) return stop();
    scan(record);
    last = key.name();
    if (exists(record)) add(key.name());
    return true;
  }

  /** Continues after each bucket, without a scan of its other keys. */
  private void readBuckets(Store store) {
    Cursor cursor = new Cursor();
    do {
      if (isFull()) {
        stop();
        return;
      }
      cursor.found = false;
      if (last.size() == 0) store.forEachOf(listNames.type(), cursor);
      else store.forEachAfter(new Bucket(listNames.type(), last), cursor);
    } while (cursor.found);
  }

  /** Scans to the first record that proves that its bucket exists. */
  private final class Cursor implements Store.RecordVisitor {
    private boolean found;

    @Override
    public boolean visit(Key key, LocalRecord record) {
      scan(record);
      // At the scan limit, a bucket with only tombstones so far is listed: they are reaped soon.
      if (!exists(record) && !hasScannedEnough()) return true;
      found = true;
      last = key.bucket().name();
      add(last);
      return false;
    }

    @Override
    public boolean isShort() {
      return true;
    }
  }

  private void scan(LocalRecord record) {
    scanned++;
    dataBytes += record.siblings().maxEncodedBytes();
  }

  private boolean exists(LocalRecord record) {
    return !record.siblings().isEmpty() && !record.siblings().asOf(nowMillis).isDeleted();
  }

  private void add(Blob name) {
    names.add(name);
    nameBytes += name.size();
  }

  private boolean hasScannedEnough() {
    return scanned >= ListNames.MAX_SCANNED || dataBytes >= MAX_DATA_BYTES;
  }

  private boolean isFull() {
    return names.size() >= listNames.limit()
        || nameBytes >= ListNames.MAX_NAME_BYTES
        || hasScannedEnough();
  }

  private boolean stop() {
    isEnd = false;
    return false;
  }
}
