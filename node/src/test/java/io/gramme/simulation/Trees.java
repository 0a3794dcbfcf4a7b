package io.gramme.simulation;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.HashTree;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.repair.antientropy.Question;
import io.gramme.replica.vnode.TreeProtocol;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.replica.vnode.VnodeProtocol.Stored;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The hash trees of one process's replicas, computed on request. */
final class Trees {

  private final NodeProcess process;

  Trees(NodeProcess process) {
    this.process = process;
  }

  /** Responds to a command of a session. */
  void answer(VnodeProtocol.Command command, Consumer<Reply> callback) {
    if (process.replica().isExpired(command.deadlineMillis()))
      callback.accept(new Refused(command.request(), process.id(), Reason.DEADLINE_PASSED));
    else if (command instanceof VnodeProtocol.Merge merge) merge(merge, callback);
    else callback.accept(answer(command));
  }

  private Reply answer(VnodeProtocol.Command command) {
    int partition = command.partition();
    if (command instanceof TreeProtocol.GetRoots) return roots(command.request(), partition);
    if (command instanceof TreeProtocol.GetBranches ask) {
      HashTree tree = tree(partition, ask.replicas());
      return new TreeProtocol.Branches(
          ask.request(), process.id(), ask.nodes().stream().map(tree::branch).toList());
    }
    if (command instanceof TreeProtocol.GetLeaves ask) return leaves(partition, ask);
    Item item = process.cluster().itemOf(((VnodeProtocol.Get) command).key());
    LocalRecord record = process.replica().record(item);
    boolean isVerified = process.machine().verified().isVerified(partition);
    return new VnodeProtocol.KeyRead(
        command.request(), process.id(), record.siblings(), record.policy(), isVerified);
  }

  private void merge(VnodeProtocol.Merge merge, Consumer<Reply> callback) {
    Item item = process.cluster().itemOf(merge.key());
    process
        .replica()
        .merge(
            item,
            merge.siblings(),
            merge.policy(),
            merge.cause(),
            merge.durability(),
            merge.deadlineMillis(),
            () -> callback.accept(new Stored(merge.request(), process.id())),
            why -> callback.accept(new Refused(merge.request(), process.id(), why)));
  }

  /** The numbers of replicas that keys of the partition have. */
  private SortedSet<Integer> replicasOf(int partition) {
    SortedSet<Integer> all = new TreeSet<>();
    itemsOf(partition).forEach(item -> all.add(process.replica().record(item).policy().replicas()));
    return all;
  }

  Reply roots(long request, int partition) {
    SortedMap<Integer, Long> roots = new TreeMap<>();
    replicasOf(partition).forEach(some -> roots.put(some, tree(partition, some).root()));
    return new TreeProtocol.Roots(request, process.id(), roots);
  }

  private Reply leaves(int partition, TreeProtocol.GetLeaves ask) {
    if (ask.parts() != 1) throw new IllegalStateException("no answer was too large");
    List<LeafEntry> entries =
        itemsOf(partition)
            .filter(item -> process.replica().record(item).policy().replicas() == ask.replicas())
            .filter(item -> ask.leaves().contains(Question.SHAPE.leafOf(digest(item).keyHash())))
            .map(item -> new LeafEntry(item.key(), digest(item).digest()))
            .toList();
    return new TreeProtocol.Leaves(ask.request(), process.id(), entries);
  }

  private HashTree tree(int partition, int replicas) {
    HashTree tree = HashTree.empty(Question.SHAPE);
    itemsOf(partition)
        .filter(item -> process.replica().record(item).policy().replicas() == replicas)
        .map(this::digest)
        .forEach(entry -> tree.replace(entry.keyHash(), EntryDigest.ABSENT, entry.digest()));
    return tree;
  }

  private EntryDigest digest(Item item) {
    return EntryDigest.of(item.key(), process.replica().record(item).siblings());
  }

  private Stream<Item> itemsOf(int partition) {
    return process.cluster().scenario().items().stream()
        .filter(item -> item.partition() == partition)
        .filter(item -> !process.replica().record(item).siblings().isEmpty());
  }
}
