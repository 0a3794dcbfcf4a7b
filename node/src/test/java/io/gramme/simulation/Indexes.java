package io.gramme.simulation;

import io.gramme.core.causality.LocalRecord;
import io.gramme.replica.vnode.QueryProtocol.FindTerms;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.simulation.IndexedStores.IndexedStore;
import java.util.Map;
import java.util.TreeMap;

/** The secondary indexes of one machine: the real reader and the real build, on its records. */
final class Indexes {

  /** The share of starts that follow a version without indexes. */
  private static final int UPGRADES_PER_MILLE = 300;

  /** A slice of a build checks one record, so that writes and searches come between slices. */
  private static final int SLICE_ENTRIES = 1;

  private static final int MAX_SLICE_PAUSE_MILLIS = 1_500;

  private final Machine machine;
  private final Cluster cluster;
  private final Map<Integer, IndexedStore> stores = new TreeMap<>();

  Indexes(Machine machine, Cluster cluster) {
    this.machine = machine;
    this.cluster = cluster;
  }

  /** Continues the builds in a new process. The first start has none. */
  void begin(NodeProcess process) {
    if (machine.descriptor().startCount() > 1 && process.random().chance(UPGRADES_PER_MILLE)) {
      process.noteEverywhere("has run without indexes");
      boolean isNoticed = !cluster.has(PlantedFault.TRUST_ENTRIES_AFTER_EARLIER_VERSION);
      for (int partition : cluster.partitions()) current(partition).upgrade(isNoticed);
    }
    build(process);
  }

  private void build(NodeProcess process) {
    if (areComplete()) return;
    for (int partition : cluster.partitions())
      current(partition).store().buildIndexes(SLICE_ENTRIES);
    process.after(process.random().between(1, MAX_SLICE_PAUSE_MILLIS), () -> build(process));
  }

  boolean areComplete() {
    return stores.values().stream().allMatch(it -> it.store().hasCompleteIndexes());
  }

  Reply answer(NodeProcess process, FindTerms find) {
    if (process.replica().isExpired(find.deadlineMillis()))
      return new Refused(find.request(), machine.id(), Reason.DEADLINE_PASSED);
    boolean isVerified =
        machine.verified().isVerified(find.partition())
            || cluster.has(PlantedFault.UNVERIFIED_REPLICA_ANSWERS_QUERIES);
    return find.answer(
        current(find.partition()).store(), machine.id(), isVerified, machine.wallMillis());
  }

  private IndexedStore current(int partition) {
    IndexedStore store = stores.computeIfAbsent(partition, it -> cluster.stores().create());
    for (Item item : cluster.scenario().items()) {
      if (item.partition() != partition) continue;
      LocalRecord record = machine.slot(item).record();
      if (cluster.has(PlantedFault.WRITE_KEEPS_FORMER_ENTRIES))
        store.updateKeepingEntries(item.key(), record);
      else store.update(item.key(), record);
    }
    return store;
  }
}
