package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordsCleanedUp;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.records.Store;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The commands of a vnode that remove data, or confirm that others may: expiry, reaping, and the
 * cleanup after a transfer. They run in the vnode's turn.
 */
final class Removals {

  /** The writes for one record. */
  private interface Action {
    void apply(LeafEntry entry, LocalRecord record, WriteGroup group);
  }

  private final Store store;
  private final Vnode.Dependencies dependencies;
  private final ThisNode node;
  private final PartitionReader reader;
  private final LongPasts pasts;
  private final CommandGuard guard;
  private final Responder responder;

  Removals(
      Store store,
      Vnode.Dependencies dependencies,
      PartitionReader reader,
      LongPasts pasts,
      CommandGuard guard,
      Responder responder) {
    this.store = store;
    this.dependencies = dependencies;
    this.node = dependencies.node();
    this.reader = reader;
    this.pasts = pasts;
    this.guard = guard;
    this.responder = responder;
  }

  /**
   * Confirms matching tombstones after a sync, so that they survive any crash. A value does not
   * match, although it has the digest of the tombstone that replaces it after its expiry. The
   * surplus of a long past is confirmed in the same way.
   */
  void onSyncMatching(SyncMatching confirm) {
    guard.beforeConfirmation(confirm);
    long doubts = store.doubts();
    var horizon = new AtomicReference<>(HybridTime.ZERO);
    forEach(
        confirm,
        confirm.entries(),
        (entry, record, group) -> {
          if (pasts.matches(entry, record)) confirm(entry, record, doubts, group);
          if (!isTombstone(entry, record)) return;
          WriteListener done = group.addWrite(entry);
          if (doubts > 0) {
            done = WriteResult.ofBoth(done);
            writeAgain(entry.key(), record, done);
          }
          voter(confirm).promiseTombstone(entry.key(), record, done);
          if (!record.policy().isConsistent())
            horizon.accumulateAndGet(record.siblings().rank().time(), HybridTime::latest);
        },
        held -> {
          var synced = new MatchingSynced(confirm.request(), node.id(), held);
          Runnable respond = () -> confirmAfterSync(confirm, !held.isEmpty(), doubts, synced);
          voter(confirm)
              .raiseHorizon(
                  horizon.get(),
                  new WriteResult(respond, why -> responder.refuse(confirm, Reason.of(why))));
        });
  }

  void onReapTombstones(ReapTombstones reap) {
    forEach(
        reap,
        reap.entries(),
        (entry, record, group) -> {
          if (pasts.matches(entry, record)) pasts.onProven(entry.key(), record);
          if (isTombstone(entry, record))
            store.delete(entry.key(), record, Durability.OS, group.addWrite(entry));
        },
        deleted -> {
          node.stats().count(Metric.TOMBSTONES_REAPED, deleted.size());
          responder.respond(reap, new TombstonesReaped(reap.request(), node.id(), deleted.size()));
        });
  }

  private static boolean isTombstone(LeafEntry entry, LocalRecord record) {
    return PartitionReader.matches(entry, record) && record.siblings().isDeleted();
  }

  /** Applies an action to each record that matches its entry exactly. */
  private void forEachMatching(
      Command command, List<LeafEntry> entries, Action action, Consumer<List<LeafEntry>> done) {
    Action ifMatching =
        (entry, record, group) -> {
          if (PartitionReader.matches(entry, record)) action.apply(entry, record, group);
        };
    forEach(command, entries, ifMatching, done);
  }

  /** Applies an action to the record of each entry, in one {@link WriteGroup}. */
  private void forEach(
      Command command, List<LeafEntry> entries, Action action, Consumer<List<LeafEntry>> done) {
    Consumer<WriteGroup> writes =
        group -> {
          for (LeafEntry entry : entries) action.apply(entry, store.get(entry.key()), group);
        };
    responder.ifCurrent(command, () -> WriteGroup.write(writes, done));
  }

  void onExpire(Expire expire) {
    responder.ifCurrent(
        expire,
        () -> {
          PartitionReader.Due due = reader.expired(expire);
          boolean hasMore = due.hasMore();
          long before = expire.beforeMillis();
          WriteGroup.write(
              group -> due.records().forEach((key, record) -> expire(key, record, before, group)),
              expired ->
                  responder.respond(
                      expire, new Expired(expire.request(), node.id(), expired.size(), hasMore)));
        });
  }

  private void expire(Key key, LocalRecord record, long beforeMillis, WriteGroup group) {
    LocalRecord after = dependencies.rules().expire(record, beforeMillis).record();
    if (after == record) return;
    long expired = record.siblings().values().count() - after.siblings().values().count();
    node.stats().count(Metric.VERSIONS_EXPIRED, expired);
    store.put(key, record, after, Durability.OS, group.addWrite(PartitionReader.entry(key, after)));
  }

  /**
   * The former replica deletes the matching records. A comparison has stored them without a sync. A
   * transfer asks for no entries, and needs only the sync.
   */
  void onFindMatching(FindMatching ask) {
    long doubts = store.doubts();
    forEachMatching(
        ask,
        ask.entries(),
        (entry, record, group) -> confirm(entry, record, doubts, group),
        held -> {
          var found = new MatchingFound(ask.request(), node.id(), held);
          confirmAfterSync(ask, !held.isEmpty() || ask.entries().isEmpty(), doubts, found);
        });
  }

  private void confirm(LeafEntry entry, LocalRecord record, long doubts, WriteGroup group) {
    if (doubts > 0) writeAgain(entry.key(), record, group.addWrite(entry));
    else group.addWrite(entry).stored();
  }

  /** No sync covers what the disk has dropped in a failure. */
  private void writeAgain(Key key, LocalRecord record, WriteListener listener) {
    store.put(key, record, record, Durability.OS, listener);
  }

  /**
   * Tombstones of these keys can be reaped afterwards, so a loss of power must not restore the
   * records. The next cleanup would send them to the replicas.
   */
  void onCleanUpRecords(CleanUpRecords cleanUp) {
    Map<Key, Integer> replicas = new HashMap<>();
    forEachMatching(
        cleanUp,
        cleanUp.entries(),
        (entry, record, group) -> {
          replicas.put(entry.key(), record.policy().replicas());
          voter(cleanUp).cleanUp(entry.key(), record, group.addWrite(entry));
        },
        deleted -> {
          for (LeafEntry entry : deleted)
            dependencies
                .records()
                .changed(cleanUp.partition(), entry.key(), replicas.get(entry.key()));
          var done = new RecordsCleanedUp(cleanUp.request(), node.id(), deleted.size());
          afterSync(cleanUp, !deleted.isEmpty(), () -> responder.respond(cleanUp, done));
        });
  }

  /**
   * Confirms that the disk has some records. They may still have waited for their batch when they
   * were read, and a later sync can succeed although that batch fails.
   *
   * @param doubts {@link Store#doubts} before the records were read
   */
  private void confirmAfterSync(
      Command command, boolean needsSync, long doubts, Reply confirmation) {
    afterSync(
        command,
        needsSync,
        () -> {
          if (store.doubts() == doubts) responder.respond(command, confirmation);
          else responder.refuse(command, Reason.STORE_FAILED);
        });
  }

  /** Responds about some records when the disk has synced them. */
  private void afterSync(Command command, boolean needsSync, Runnable responding) {
    if (!needsSync) responding.run();
    else store.sync(new WriteResult(responding, why -> responder.refuse(command, Reason.of(why))));
  }

  private Voter voter(Command command) {
    return dependencies.voters().of(command.partition(), store);
  }
}
