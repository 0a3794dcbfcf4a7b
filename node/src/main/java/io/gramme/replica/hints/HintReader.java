package io.gramme.replica.hints;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.hints.HintProtocol.GetHints;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.HintStore;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads a key for a coordinator from the hints of all targets, and merges them. It blocks on the
 * disk. Not thread-safe.
 */
final class HintReader {

  private final HintStore store;
  private final HintRules rules;
  private final ThisNode node;
  private final Set<NodeId> targets;

  /**
   * @param targets a view of the targets that can have hints
   */
  HintReader(HintBuffers.Dependencies dependencies, Set<NodeId> targets) {
    this.store = dependencies.store();
    this.rules = dependencies.rules();
    this.node = dependencies.node();
    this.targets = targets;
  }

  /**
   * @param listener receives the response once
   */
  void read(GetHints getHints, Consumer<VnodeProtocol.Reply> listener) {
    if (node.isPast(getHints.deadlineMillis())) {
      node.stats().count(Metric.EXPIRED_REQUESTS_DROPPED);
      listener.accept(new Refused(getHints.request(), node.id(), Reason.DEADLINE_PASSED));
      return;
    }
    store
        .reads()
        .read(
            () -> response(getHints),
            listener::accept,
            why -> listener.accept(new Refused(getHints.request(), node.id(), Reason.of(why))));
  }

  private VnodeProtocol.Reply response(GetHints getHints) {
    try {
      LocalRecord merged = LocalRecord.NONE;
      for (NodeId target : targets) {
        Optional<HintStore.Hint> hint = store.get(target, getHints.partition(), getHints.key());
        if (hint.isPresent()) merged = merged(merged, hint.get().record());
      }
      return merged.siblings().memoryBytes() > getHints.bytesLimit()
          ? new Refused(getHints.request(), node.id(), Reason.ANSWER_TOO_LARGE)
          : new KeyRead(getHints.request(), node.id(), merged.siblings(), merged.policy(), false);
    } catch (StoreDamagedException e) {
      return new Refused(getHints.request(), node.id(), Reason.RECORD_DAMAGED);
    } catch (StorageFailedException | StorageClosedException e) {
      return new Refused(getHints.request(), node.id(), Reason.STORE_FAILED);
    }
  }

  private LocalRecord merged(LocalRecord first, LocalRecord second) {
    var change =
        rules.records().merge(first, second.siblings(), second.policy(), MergeCause.HANDOFF);
    return change instanceof Change.Store store ? store.record() : first;
  }
}
