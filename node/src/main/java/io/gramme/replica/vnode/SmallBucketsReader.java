package io.gramme.replica.vnode;

import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.BucketLine;
import io.gramme.core.codec.BucketLine.Kind;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListSmallBuckets;
import io.gramme.replica.vnode.protocol.VnodeProtocol.NamesListed;
import io.gramme.storage.records.Store;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads one page of {@link BucketLine}s. It ends only between two buckets. Used once. */
final class SmallBucketsReader {

  /** A page ends with the bucket at which its records reach this size: 4 MiB. */
  private static final long RECORD_BYTES = 4 << 20;

  /** The size of the lines at which a page ends, and above which a bucket is large. */
  private static final long LINE_BYTES = ListNames.MAX_NAME_BYTES / 2;

  private final ListSmallBuckets list;
  private final long nowMillis;
  private final Set<Blob> lines = new LinkedHashSet<>();
  private final Set<Blob> ofBucket = new LinkedHashSet<>();
  private Blob bucket = Blob.EMPTY;
  private int records;
  private long bucketBytes;
  private long lineBytes;
  private long recordBytes;
  private int scanned;
  private boolean isLarge;
  private boolean isEnd = true;

  /**
   * @param nowMillis time for the expiry of values, in milliseconds since 1970
   */
  SmallBucketsReader(ListSmallBuckets list, long nowMillis) {
    this.list = list;
    this.nowMillis = nowMillis;
  }

  /** Throws the exceptions of the store. */
  NamesListed read(Store store, NodeId self, boolean isVerified) {
    Store.RecordVisitor visitor = (key, record) -> add(key, record.siblings());
    BucketLine after = BucketLine.fromBytes(list.after());
    Bucket first = new Bucket(list.type(), after.bucket());
    if (after.kind() == Kind.START) store.forEachFrom(first, visitor);
    else store.forEachAfter(first, visitor);
    while (isLarge) {
      isLarge = false;
      store.forEachAfter(new Bucket(list.type(), bucket), visitor);
    }
    endBucket();
    Blob last = new BucketLine(bucket, Kind.END).toBytes();
    return new NamesListed(list.request(), self, List.copyOf(lines), last, isEnd, isVerified);
  }

  /** Ends the scan at a large bucket, so that its other records are skipped. */
  private boolean add(Key key, Siblings stored) {
    if (!key.bucket().name().equals(bucket)) {
      endBucket();
      isEnd = !isFull();
      if (!isEnd) return false;
      bucket = key.bucket().name();
    }
    scanned++;
    recordBytes += stored.maxEncodedBytes();
    addLine(
        stored.asOf(nowMillis).isDeleted()
            ? new BucketLine(bucket, Kind.DELETES)
            : new BucketLine(bucket, Kind.KEY, key.name()));
    isLarge = ++records > ListSmallBuckets.MAX_RECORDS || bucketBytes > LINE_BYTES;
    if (!isLarge) return true;
    ofBucket.clear();
    bucketBytes = 0;
    addLine(new BucketLine(bucket, Kind.LARGE));
    return false;
  }

  private void addLine(BucketLine line) {
    Blob bytes = line.toBytes();
    if (ofBucket.add(bytes)) bucketBytes += bytes.size();
  }

  private void endBucket() {
    lines.addAll(ofBucket);
    lineBytes += bucketBytes;
    ofBucket.clear();
    bucketBytes = 0;
    records = 0;
  }

  private boolean isFull() {
    return scanned >= ListNames.MAX_NAMES || lineBytes >= LINE_BYTES || recordBytes >= RECORD_BYTES;
  }
}
