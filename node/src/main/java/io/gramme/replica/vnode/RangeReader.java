package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.RangeProtocol;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.List;

/** Reads one range. Omitted records count toward its size too, which bounds the scan. Used once. */
final class RangeReader {

  /** What a record counts at least, which bounds the number of entries. */
  private static final int MIN_RECORD_BYTES = 128;

  private final ReadRange range;
  private final List<RangeEntry> entries = new ArrayList<>();
  private long bytes;
  private boolean isEnd = true;

  RangeReader(ReadRange range) {
    this.range = range;
  }

  /** Throws the exceptions of the store. */
  Reply read(Store store, NodeId self, boolean isVerified) {
    if (!isVerified) return new Refused(range.request(), self, Reason.UNVERIFIED);
    store.forEachIn(range.bucket(), range.after().successor(), this::add);
    return new RangeRead(range.request(), self, entries, isEnd);
  }

  private boolean add(Key key, LocalRecord record) {
    isEnd = bytes < range.bytesLimit();
    if (!isEnd) return false;
    long size = record.siblings().maxEncodedBytes();
    bytes += Math.max(MIN_RECORD_BYTES, key.name().size() + size);
    entries.add(
        size > RangeProtocol.MAX_RECORD_BYTES
            ? RangeEntry.omitted(key.name())
            : RangeEntry.of(key.name(), record.siblings()));
    return true;
  }
}
