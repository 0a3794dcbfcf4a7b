package io.gramme.replica.vnode;

import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.SliceProtocol.ReadSlice;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceEntry;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.records.PlaceOrder;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.List;

/** Reads one slice. Used once. */
final class SliceReader {

  /** A slice ends with the place at which its records reach this size: 4 MiB. */
  private static final long RECORD_BYTES = 4 << 20;

  private final ReadSlice slice;
  private final long nowMillis;
  private final List<SliceEntry> entries = new ArrayList<>();
  private long nameBytes;
  private long recordBytes;

  /**
   * @param nowMillis time for the expiry of values, in milliseconds since 1970
   */
  SliceReader(ReadSlice slice, long nowMillis) {
    this.slice = slice;
    this.nowMillis = nowMillis;
  }

  /** Throws the exceptions of the store. */
  Reply read(Store store, NodeId self, boolean isVerified) {
    if (!isVerified) return new Refused(slice.request(), self, Reason.UNVERIFIED);
    PlaceOrder.Found found =
        store.keysFrom(slice.from(), slice.bucket(), slice.prefix(), slice.limit());
    for (var place : found.byPlace().entrySet()) {
      if (isFull()) return new SliceRead(slice.request(), self, entries, place.getKey());
      for (Key key : place.getValue()) add(key, store.get(key).siblings());
      if (nameBytes > ReadSlice.MAX_NAME_BYTES)
        return new Refused(slice.request(), self, Reason.ANSWER_TOO_LARGE);
    }
    return new SliceRead(slice.request(), self, entries, found.end());
  }

  private void add(Key key, Siblings stored) {
    if (stored.isEmpty()) return;
    boolean hasValue = !stored.asOf(nowMillis).isDeleted();
    entries.add(new SliceEntry(key.name(), hasValue, EntryDigest.of(key, stored).digest()));
    nameBytes += key.name().size();
    recordBytes += stored.maxEncodedBytes();
  }

  private boolean isFull() {
    return entries.size() >= slice.limit()
        || nameBytes >= ReadSlice.NAME_BYTES
        || recordBytes >= RECORD_BYTES;
  }
}
