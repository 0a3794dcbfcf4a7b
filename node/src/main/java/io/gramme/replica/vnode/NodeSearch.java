package io.gramme.replica.vnode;

import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Partitions;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.protocol.QueryProtocol.LimitExceeded;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsOfNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.NodeTerms;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves all targets of a search with one scan of the node's terms, outside the vnodes. These
 * continue meanwhile, and can delete entries: in a cleanup behind a new fence, or after damage. A
 * target therefore counts only if it passes all checks before and after the scan. Targets with one
 * request number count only together.
 *
 * <p>An instance runs once, on a thread that may wait for the disk.
 */
public final class NodeSearch {

  private static final Logger LOG = LoggerFactory.getLogger(NodeSearch.class);

  /**
   * @param losses the count of {@link VerifiedReplicas#lossCount} before the first check
   */
  private record Admitted(Target target, Store store, int losses) {}

  private final SearchPartitions search;
  private final ThisNode node;
  private final NodeTerms terms;
  private final long changesBefore;
  private final CommandGuard guard;
  private final VerifiedReplicas verified;
  private final List<Admitted> admitted = new ArrayList<>();
  private final Set<Long> refused = new HashSet<>();
  private final List<Reply> replies = new ArrayList<>();

  private NodeSearch(
      SearchPartitions search, NodeTerms terms, CommandGuard guard, VerifiedReplicas verified) {
    this.terms = terms;
    this.changesBefore = terms.declared().changes();
    this.search = search;
    this.node = guard.node();
    this.guard = guard;
    this.verified = verified;
  }

  /**
   * Selects the targets for the scan.
   *
   * @param stores returns the store of a partition
   */
  public static NodeSearch begin(
      SearchPartitions search,
      IntFunction<Store> stores,
      CommandGuard guard,
      VerifiedReplicas verified) {
    NodeSearch begun = new NodeSearch(search, stores.apply(0).terms(), guard, verified);
    boolean isBuilt = begun.hasDeclaration();
    boolean isLate = guard.node().isPast(search.deadlineMillis());
    if (isLate) guard.node().stats().count(Metric.EXPIRED_REQUESTS_DROPPED);
    for (Target target : search.targets()) {
      int partition = target.partition();
      if (isLate) begun.refuse(target, Reason.DEADLINE_PASSED);
      else if (!isBuilt) begun.refuse(target, Reason.INDEXES_INCOMPLETE);
      else if (partition < 0 || partition >= Partitions.MAX_COUNT)
        begun.refuse(target, Reason.NO_SUCH_PARTITION);
      else
        begun.admit(new Admitted(target, stores.apply(partition), verified.lossCount(partition)));
    }
    return begun;
  }

  private void admit(Admitted it) {
    if (passes(it)) admitted.add(it);
  }

  /**
   * Scans, and passes on the responses to all targets once their entries are synced.
   *
   * @param writesFormat6 whether the sender can read {@link LimitExceeded}
   */
  public void finish(boolean writesFormat6, Consumer<List<Reply>> respond) {
    terms
        .reads()
        .read(
            () -> scanned(writesFormat6),
            respond,
            why -> respond.accept(refusedInstead(Reason.of(why))));
  }

  private List<Reply> refusedInstead(Reason why) {
    replies.removeIf(reply -> !(reply instanceof Refused));
    refuseAll(why);
    return replies;
  }

  private List<Reply> scanned(boolean writesFormat6) {
    try {
      if (!admitted.isEmpty()) scan(writesFormat6);
    } catch (StoreDamagedException e) {
      LOG.error(
          "A secondary index is damaged: {}. The node builds its indexes again", e.getMessage());
      refuseAll(Reason.RECORD_DAMAGED);
    } catch (StorageFailedException | StorageClosedException e) {
      LOG.warn("Read of a secondary index failed: {}", e.getMessage());
      refuseAll(Reason.STORE_FAILED);
    }
    return replies;
  }

  private void scan(boolean writesFormat6) {
    Map<Integer, Target> asked = new HashMap<>(2 * admitted.size());
    for (Admitted it : admitted) asked.put(it.target().partition(), it.target());
    Optional<Blob> excess =
        writesFormat6
            ? IndexPageReader.firstExcess(
                terms, asked::containsKey, search.search().query(), node.nowMillis())
            : Optional.empty();
    if (excess.isPresent()) {
      refuseExcess(excess.get());
      return;
    }
    TermSearch limits =
        search.isShared() ? search.search() : search.search().times(admitted.size());
    IndexPageReader.NodePage found =
        IndexPageReader.readTerms(terms, asked::containsKey, limits.scan(), node.nowMillis());
    if (!hasDeclaration()) refuseAll(Reason.INDEXES_INCOMPLETE);
    else if (limits.isAdvancedBy(found.page())) respond(found, asked);
    else refuseAll(Reason.ANSWER_TOO_LARGE);
  }

  private void respond(IndexPageReader.NodePage found, Map<Integer, Target> asked) {
    Map<Long, List<TermEntry>> entries = new LinkedHashMap<>();
    for (Admitted it : admitted)
      if (passes(it)) entries.computeIfAbsent(it.target().request(), first -> new ArrayList<>());
    entries.keySet().removeAll(refused);
    for (int i = 0; i < found.partitions().size(); i++) {
      long request = asked.get(found.partitions().get(i)).request();
      if (entries.containsKey(request)) entries.get(request).add(found.page().entries().get(i));
    }
    List<TermsOfNode.Part> parts = new ArrayList<>();
    entries.forEach((request, own) -> parts.add(new TermsOfNode.Part(request, own)));
    if (parts.isEmpty()) return;
    // At the end, no receiver reads the position.
    TermEntry last = found.page().isEnd() ? TermEntry.START : found.page().last();
    var all =
        new TermsOfNode(node.id(), parts, last, found.page().isEnd(), found.page().contested());
    if (search.isShared()) replies.add(all);
    else replies.addAll(all.split());
  }

  /** Whether the entries have followed the declaration of the query since the search began. */
  private boolean hasDeclaration() {
    return terms.declared().serve(search.search().query())
        && terms.declared().changes() <= changesBefore + 1;
  }

  /** Whether a target counts now. Otherwise it receives its refusal. */
  private boolean passes(Admitted it) {
    Optional<Reason> refusal =
        guard.refusalOfStamp(it.target().partition(), it.target().stamp()).or(() -> lack(it));
    refusal.ifPresent(why -> refuse(it.target(), why));
    return refusal.isEmpty();
  }

  /** A scrub revokes the entries before it records its loss, so they are checked first. */
  private Optional<Reason> lack(Admitted it) {
    boolean isComplete;
    try {
      isComplete = it.store().hasCompleteIndexes();
    } catch (StorageFailedException | StorageClosedException e) {
      return Optional.of(Reason.STORE_FAILED);
    }
    int partition = it.target().partition();
    if (!verified.isVerified(partition) || verified.lossCount(partition) != it.losses())
      return Optional.of(Reason.UNVERIFIED);
    return isComplete ? Optional.empty() : Optional.of(Reason.INDEXES_INCOMPLETE);
  }

  private void refuseExcess(Blob key) {
    Set<Long> answered = new HashSet<>(refused);
    Blob named = key;
    for (Admitted it : admitted) {
      if (!answered.add(it.target().request())) continue;
      replies.add(new LimitExceeded(it.target().request(), node.id(), named));
      named = Blob.EMPTY;
    }
  }

  private void refuseAll(Reason why) {
    for (Admitted it : admitted) refuse(it.target(), why);
  }

  private void refuse(Target target, Reason why) {
    if (!refused.add(target.request())) return;
    node.stats().count(Metric.VNODE_REFUSALS);
    replies.add(new Refused(target.request(), node.id(), why));
  }
}
