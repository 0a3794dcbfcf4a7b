package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.FindTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TreeProtocol.Branches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetBranches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetLeaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.protocol.TreeProtocol.Leaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers the requests that concern many keys: hash trees, tombstones, expired keys. Throws the
 * exceptions of its store.
 */
record PartitionReader(Store store, NodeId self) {

  /** The maximum size of an entry without its names. */
  private static final int ENTRY_BYTES = 16;

  private static final int MAX_NODES = 64;

  /** The size of the records after which a slice of the expiry ends: 4 MiB. */
  private static final long MAX_EXPIRED_BYTES = 4 << 20;

  /** The records of one slice of the expiry, and whether others follow. */
  record Due(Map<Key, LocalRecord> records, boolean hasMore) {}

  Reply roots(GetRoots get) {
    return new Roots(get.request(), self, store.roots());
  }

  Reply branches(GetBranches get) {
    if (get.nodes().size() > MAX_NODES) return tooLarge(get.request());
    return new Branches(
        get.request(),
        self,
        get.nodes().stream().map(node -> store.branch(get.replicas(), node)).toList());
  }

  Reply leaves(GetLeaves get) {
    List<LeafEntry> entries = new ArrayList<>();
    long bytes = 0;
    for (int leaf : get.leaves()) {
      for (LeafEntry entry : store.leaf(get.replicas(), leaf)) {
        if (!get.asksFor(hash(entry.key()))) continue;
        bytes += bytes(entry.key());
        if (bytes > Leaves.MAX_BYTES) return tooLarge(get.request());
        entries.add(entry);
      }
    }
    return new Leaves(get.request(), self, entries);
  }

  /** The first page also has the keys with long pasts, as far as they fit. */
  Reply tombstones(FindTombstones find, LongPasts pasts) {
    List<DeletedKey> found = new ArrayList<>();
    long bytes = 0;
    List<Store.Deleted> old =
        store.tombstonesBefore(find.after(), find.beforeMillis(), find.limit() + 1);
    int read = 0;
    for (; read < Math.min(old.size(), find.limit()); read++) {
      Key key = old.get(read).key();
      bytes += bytes(key);
      if (bytes > Leaves.MAX_BYTES) break;
      LocalRecord record = store.get(key);
      if (record.siblings().isDeleted())
        found.add(new DeletedKey(entry(key, record), record.policy().replicas()));
    }
    if (find.after().size() == 0) {
      for (DeletedKey each : pasts.unproven(store::get, find.beforeMillis())) {
        bytes += bytes(each.entry().key());
        if (bytes <= Leaves.MAX_BYTES) found.add(each);
      }
    }
    return new TombstonesFound(
        find.request(),
        self,
        found,
        read < old.size() && read > 0 ? old.get(read - 1).position() : Blob.EMPTY,
        store.tombstones(),
        store.oldestTombstoneMillis().orElse(Long.MAX_VALUE));
  }

  /** The first records with an expired value, by the index. */
  Due expired(Expire expire) {
    Map<Key, LocalRecord> records = new LinkedHashMap<>();
    long bytes = 0;
    for (Key key : store.expiringBefore(expire.beforeMillis(), expire.limit() + 1)) {
      if (records.size() == expire.limit() || bytes >= MAX_EXPIRED_BYTES)
        return new Due(records, true);
      bytes += records.computeIfAbsent(key, store::get).siblings().memoryBytes();
    }
    return new Due(records, false);
  }

  Reply page(FetchRecords fetch) {
    RecordPageReader reader = new RecordPageReader(fetch);
    if (fetch.after().size() == 0) store.forEach(reader);
    else store.forEachAfter(RecordPageReader.key(fetch.after()), reader);
    return reader.page(self, reader.isEnd() ? 0 : store.bytesAfter(reader.last()));
  }

  /** Whether a record has exactly the digest of an entry. */
  static boolean matches(LeafEntry entry, LocalRecord record) {
    return !record.siblings().isEmpty() && entry(entry.key(), record).equals(entry);
  }

  static LeafEntry entry(Key key, LocalRecord record) {
    return new LeafEntry(key, EntryDigest.of(key, record.siblings()).digest());
  }

  private static long hash(Key key) {
    return EntryDigest.of(key, LocalRecord.NONE.siblings()).keyHash();
  }

  static long bytes(Key key) {
    return key.bucket().type().length()
        + key.bucket().name().size()
        + key.name().size()
        + ENTRY_BYTES;
  }

  private Reply tooLarge(long request) {
    return new Refused(request, self, Reason.ANSWER_TOO_LARGE);
  }
}
