package io.gramme.replica.vnode;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.EntriesScrubbed;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ScrubEntries;
import io.gramme.replica.vnode.protocol.QueryProtocol.FindKeys;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import io.gramme.replica.vnode.protocol.SliceProtocol.ReadSlice;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListSmallBuckets;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.records.ScrubResult;
import io.gramme.storage.records.Store;
import java.util.Optional;
import java.util.function.Function;

/**
 * The scans of a vnode. Those of queries, lists and ranges run on other threads, and notice if a
 * scrub or a cleanup removes records meanwhile.
 */
final class PartitionScans {

  private final Store store;
  private final Vnode.Scans scans;
  private final ThisNode node;
  private final VerifiedReplicas verified;
  private final CommandGuard guard;
  private final Responder responder;

  /** Held from the removal of damaged records until the replica is marked as unverified. */
  private final Object scrubbing = new Object();

  PartitionScans(
      Store store,
      Vnode.Scans scans,
      Vnode.Dependencies dependencies,
      CommandGuard guard,
      Responder responder) {
    this.store = store;
    this.scans = scans;
    this.node = dependencies.node();
    this.verified = dependencies.verified();
    this.guard = guard;
    this.responder = responder;
  }

  void onScrubEntries(ScrubEntries scrub) {
    responder.reply(
        scrub,
        () -> {
          Optional<Blob> after = Optional.of(scrub.after()).filter(place -> place.size() > 0);
          ScrubResult slice;
          synchronized (scrubbing) {
            slice = store.scrub(after, scrub.limit());
            if (!slice.removed().isEmpty()) verified.markUnverified(scrub.partition());
          }
          node.stats().count(Metric.SCRUB_RECORDS, slice.entries());
          node.stats().count(Metric.SCRUB_TREES_REPAIRED, slice.repaired());
          node.stats().count(Metric.SCRUB_DAMAGED, slice.removed().size());
          return new EntriesScrubbed(
              scrub.request(), node.id(), slice.last().orElse(Blob.EMPTY), slice.removed().size());
        });
  }

  void onListNames(ListNames list) {
    scan(
        list,
        list.type(),
        list.bucket(),
        isVerified ->
            new NamePageReader(list, node.nowMillis()).read(store, node.id(), isVerified));
  }

  void onListSmallBuckets(ListSmallBuckets list) {
    scan(
        list,
        list.type(),
        Blob.EMPTY,
        isVerified ->
            new SmallBucketsReader(list, node.nowMillis()).read(store, node.id(), isVerified));
  }

  void onFindKeys(FindKeys find) {
    Bucket bucket = find.search().query().bucket();
    scan(
        find,
        bucket.type(),
        bucket.name(),
        isVerified -> IndexPageReader.answer(find, store, node.id(), isVerified, node.nowMillis()));
  }

  void onReadRange(ReadRange range) {
    scan(
        range,
        range.bucket().type(),
        range.bucket().name(),
        isVerified -> new RangeReader(range).read(store, node.id(), isVerified));
  }

  void onReadSlice(ReadSlice slice) {
    scan(
        slice,
        slice.bucket().type(),
        slice.bucket().name(),
        isVerified -> new SliceReader(slice, node.nowMillis()).read(store, node.id(), isVerified));
  }

  private void scan(Command command, String type, Blob bucket, Function<Boolean, Reply> reading) {
    if (!scans.offer(type, bucket, () -> responder.reply(command, () -> scanned(command, reading))))
      responder.refuse(command, Reason.OVERLOADED);
  }

  /**
   * The vnode continues during a scan, and can delete records: in a cleanup behind a new fence, or
   * because they are damaged. The scan may then have missed them.
   */
  private Reply scanned(Command command, Function<Boolean, Reply> reading) {
    int losses = verified.lossCount(command.partition());
    Reply reply = reading.apply(verified.isVerified(command.partition()));
    boolean hasLostData;
    synchronized (scrubbing) {
      hasLostData = verified.lossCount(command.partition()) != losses;
    }
    Reply result = hasLostData ? reading.apply(false) : reply;
    return guard
        .refusal(command)
        .<Reply>map(why -> new Refused(command.request(), node.id(), why))
        .orElse(result);
  }
}
