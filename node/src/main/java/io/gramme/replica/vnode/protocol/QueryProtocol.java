package io.gramme.replica.vnode.protocol;

import io.gramme.core.index.IndexPage;
import io.gramme.core.index.IndexScan;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of queries. */
public interface QueryProtocol {

  /**
   * What a replica reads for one response.
   *
   * @param after the position before the first entry
   * @param limit maximum number of entries, 1 to {@link IndexScan#MAX_ENTRIES}
   * @param maxBytes size of the entries at which the response ends; at least 1
   */
  record TermSearch(Query query, TermEntry after, int limit, long maxBytes) {

    public TermSearch {
      if (limit < 1 || limit > IndexScan.MAX_ENTRIES)
        throw new IllegalArgumentException("limit " + limit);
      if (maxBytes < 1) throw new IllegalArgumentException("maxBytes " + maxBytes);
    }

    /** This search for another query. */
    public TermSearch of(Query other) {
      return new TermSearch(other, after, limit, maxBytes);
    }

    /** The search whose limits are the sum of those of several partitions. */
    public TermSearch times(int partitions) {
      return new TermSearch(
          query,
          after,
          (int) Math.min((long) limit * partitions, IndexScan.MAX_ENTRIES),
          Math.min(maxBytes, IndexScan.MAX_BYTES) * partitions);
    }

    /**
     * A page without progress ends before a term that is too long for the expression. Its refusal
     * is {@link Reason#ANSWER_TOO_LARGE}: no other cause of it applies to a search.
     */
    public boolean isAdvancedBy(IndexPage page) {
      return page.isEnd() || !page.last().equals(after);
    }

    public IndexScan scan() {
      return new IndexScan(
          query,
          after,
          query.expression()::matches,
          limit,
          maxBytes,
          query.expression().maxBytesPerScan(),
          query.expression().maxSubjectBytes());
    }
  }

  /**
   * One partition of a search, with the number of its response and the sender's ring stamp. In a
   * shared search, several targets can have one number, and thus one response.
   */
  record Target(long request, int partition, long stamp) {}

  /**
   * The same search in several partitions of a node, in one frame. Each target has its own
   * response. They can arrive in a {@link BatchProtocol.ReplyBatch}, which {@code replyTo} must
   * accept.
   *
   * @param isShared whether the targets share the limits of the search, and one {@link
   *     TermsOfNode}. Only an index with stored entries permits it
   */
  record SearchPartitions(
      TermSearch search,
      List<Target> targets,
      boolean isShared,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements VnodeProtocol.Input, WireMessage {

    public SearchPartitions {
      targets = List.copyOf(targets);
      if (targets.isEmpty()) throw new IllegalArgumentException("a search needs a target");
    }

    /**
     * Whether one {@link io.gramme.replica.vnode.NodeSearch} serves all targets. Otherwise each
     * vnode reads its keys.
     */
    public boolean readsTerms() {
      return search.query().range().index().hasEntries();
    }

    /** The command for each vnode, unless the search {@link #readsTerms}. */
    public List<FindKeys> commands(ActorRef<Reply> collector) {
      return targets.stream()
          .map(it ->
              new FindKeys(
                  it.request(), it.partition(), it.stamp(), search, deadlineMillis, collector))
          .toList();
    }
  }

  /**
   * Reads the next keys of one partition. It meets the fence, so a former replica does not respond
   * after its cleanup. The response is {@link TermsFound} or {@link Refused}.
   */
  record FindKeys(
      long request,
      int partition,
      long stamp,
      TermSearch search,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command {}

  /** The next entries of a replica that is verified and has all entries of its records. */
  record TermsFound(long request, NodeId from, IndexPage page) implements Reply {}

  /**
   * The refusal of a node at which a value exceeds the limits of the declared index, so that its
   * entries are incomplete. Only a ring that writes format 6 sends it.
   *
   * @param key the key of that value, in the first response of a search; empty in the others
   */
  record LimitExceeded(long request, NodeId from, Blob key) implements Reply {}

  /**
   * The {@link TermsFound} of several targets from one scan. They share its position, which can be
   * as long as a term.
   *
   * @param parts at least one
   * @param last as in {@link IndexPage}
   * @param contested as in {@link IndexPage}, of all parts
   */
  record TermsOfNode(
      NodeId from, List<Part> parts, TermEntry last, boolean isEnd, Set<TermEntry> contested)
      implements Reply {

    /** The entries of all targets with one request number. */
    public record Part(long request, List<TermEntry> entries) {}

    public TermsOfNode {
      parts = List.copyOf(parts);
      contested = Set.copyOf(contested);
      if (parts.isEmpty()) throw new IllegalArgumentException("a response needs a target");
    }

    @Override
    public long request() {
      return parts.get(0).request();
    }

    /** The response to each request number. */
    public List<TermsFound> split() {
      return parts.stream()
          .map(it ->
              new TermsFound(
                  it.request(), from, new IndexPage(it.entries(), last, isEnd, contested)))
          .toList();
    }
  }
}
