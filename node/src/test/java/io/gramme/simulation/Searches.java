package io.gramme.simulation;

import io.gramme.core.index.FieldIndexes;
import io.gramme.replica.vnode.CommandGuard;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.NodeSearch;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the searches of a process. Its vnodes can work between the two steps of a real {@link
 * NodeSearch}.
 */
final class Searches {

  /** The longest time for which a slow scan waits for a cleanup. */
  static final Duration SLOW_SCAN = Duration.ofSeconds(20);

  private final NodeProcess process;
  private final World world;
  private final Fences fences;
  private final List<Runnable> slowScans = new ArrayList<>();

  Searches(NodeProcess process, Fences fences) {
    this.process = process;
    this.world = process.world;
    this.fences = fences;
  }

  /**
   * @param isSlow whether a scan of terms lasts until this node cleans up a partition
   */
  void receive(SearchPartitions search, boolean isSlow) {
    Replica replica = process.replica;
    if (!search.readsTerms()) {
      search.commands(search.replyTo()).forEach(replica::receive);
      return;
    }
    VerifiedReplicas verified =
        world.has(PlantedFault.UNVERIFIED_REPLICA_ANSWERS_QUERIES)
            ? VerifiedReplicas.allVerified()
            : replica.verified;
    NodeSearch begun =
        NodeSearch.begin(
            declaring(search), replica::store, new CommandGuard(process.node, fences()), verified);
    Runnable finish = () -> begun.finish(true, replies -> replies.forEach(search.replyTo()::tell));
    if (isSlow) hold(finish);
    else world.stalls.stepOfVnode(process, finish);
  }

  private SearchPartitions declaring(SearchPartitions it) {
    if (!world.has(PlantedFault.UNBUILT_INDEX_ANSWERS)) return it;
    FieldIndexes own = process.replica.declared.of(it.search().query().bucket());
    return new SearchPartitions(
        it.search().of(it.search().query().declaring(own)),
        it.targets(),
        it.isShared(),
        it.deadlineMillis(),
        it.replyTo());
  }

  private void hold(Runnable finish) {
    slowScans.add(finish);
    process.after(
        SLOW_SCAN,
        () -> {
          if (slowScans.remove(finish)) finish.run();
        });
  }

  void onCleanup() {
    for (Runnable finish : slowScans) {
      world.count(Event.CLEANUPS_DURING_SCANS, process.id());
      process.enqueue(finish);
    }
    slowScans.clear();
  }

  /** With a planted fault, the fences of a search are too low, or do not rise during it. */
  private Fences fences() {
    boolean isOpen = world.has(PlantedFault.QUERY_PASSES_FENCE);
    if (!isOpen && !world.has(PlantedFault.CLEANUP_DURING_SCAN_COUNTS)) return fences;
    Fences fixed = new Fences();
    for (int partition = 0; partition < world.scenario.partitions; partition++)
      fixed.adopt(partition, isOpen ? 0 : fences.minStamp(partition));
    return fixed;
  }
}
