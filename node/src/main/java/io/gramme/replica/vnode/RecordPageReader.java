package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordPage;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the records of one page during a scan. A page ends when it is full or when the scan
 * limit is reached, so that other requests are not delayed. A position in the partition is the key
 * before it, so it is valid on all nodes. Use it for one page.
 */
final class RecordPageReader implements Store.RecordVisitor {

  /** The maximum size of the records that a page reads and omits, except for the last: 16 MiB. */
  private static final long MAX_OMITTED_BYTES = 16 << 20;

  private final FetchRecords fetch;
  private final List<RecordCopy> copies = new ArrayList<>();
  private Blob last;
  private boolean isEnd = true;
  private int scanned;
  private long bytes;
  private long omittedBytes;

  RecordPageReader(FetchRecords fetch) {
    this.fetch = fetch;
    this.last = fetch.after();
  }

  @Override
  public boolean visit(Key key, LocalRecord record) {
    if (scanned == RecordPage.MAX_SCANNED || omittedBytes >= MAX_OMITTED_BYTES) return stop();
    if (fetch.asksFor(record.policy())) {
      long more = bytes(key, record);
      if (!copies.isEmpty() && bytes + more > fetch.bytesLimit()) return stop();
      bytes += more;
      copies.add(new RecordCopy(key, record.siblings(), record.policy()));
    } else {
      omittedBytes += record.siblings().maxEncodedBytes();
    }
    scanned++;
    last = position(key);
    return true;
  }

  private boolean stop() {
    isEnd = false;
    return false;
  }

  boolean isEnd() {
    return isEnd;
  }

  /** The last key that was scanned. A page that is not the last one has such a key. */
  Key last() {
    return key(last);
  }

  RecordPage page(NodeId self, long bytesLeft) {
    return new RecordPage(fetch.request(), self, copies, last, isEnd, bytes, bytesLeft);
  }

  /** The position after a key. */
  static Blob position(Key key) {
    return Blob.wrap(ByteWriter.growing(64).writeKey(key).toByteArray());
  }

  /**
   * The key before a position.
   *
   * @throws MalformedBytesException if {@link #position} did not create it
   */
  static Key key(Blob position) {
    ByteReader in = ByteReader.of(position.bytes());
    Key key = in.readKey();
    in.expectEnd();
    return key;
  }

  private static long bytes(Key key, LocalRecord record) {
    return ByteWriter.sizeOf(new RecordCopy(key, record.siblings(), record.policy())::writeTo);
  }
}
