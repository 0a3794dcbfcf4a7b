package io.gramme.replica.vnode;

import io.gramme.core.index.IndexPage;
import io.gramme.core.index.IndexScan;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.storage.records.Store;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The messages of queries. A coordinator sends them only to a peer that reports the feature {@code
 * indexes}, so earlier versions receive neither them nor their responses.
 */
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

    IndexScan scan() {
      return new IndexScan(
          query.bucket(),
          query.range(),
          after,
          query.expression()::matches,
          limit,
          maxBytes,
          query.expression().maxBytesPerScan(),
          query.expression().maxSubjectBytes());
    }
  }

  /** One partition of a search, with the number of its response and the sender's ring stamp. */
  record Target(long request, int partition, long stamp) {}

  /**
   * The same search in several partitions of a node, in one frame. Each target has its own
   * response. They can arrive in a {@link BatchProtocol.ReplyBatch}, which {@code replyTo} must
   * accept.
   */
  record SearchPartitions(
      TermSearch search, List<Target> targets, long deadlineMillis, ActorRef<Reply> replyTo)
      implements VnodeProtocol.Input, WireMessage {

    public SearchPartitions {
      targets = List.copyOf(targets);
      if (targets.isEmpty()) throw new IllegalArgumentException("a search needs a target");
    }

    /** The command for each vnode. */
    public List<FindTerms> commands(ActorRef<Reply> collector) {
      return targets.stream()
          .map(
              it ->
                  new FindTerms(
                      it.request(), it.partition(), it.stamp(), search, deadlineMillis, collector))
          .toList();
    }
  }

  /**
   * Reads the next entries of one partition. It meets the fence, so a former replica does not
   * respond after its cleanup. The response is {@link TermsFound} or {@link Refused}.
   */
  record FindTerms(
      long request,
      int partition,
      long stamp,
      TermSearch search,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command {

    /**
     * The response of a replica. One that may lack entries rejects the command. Throws the
     * exceptions of the store.
     */
    public Reply answer(Store store, NodeId self, boolean isVerified, long nowMillis) {
      if (!isVerified) return new Refused(request, self, Reason.UNVERIFIED);
      return IndexPageReader.read(store, search.scan(), nowMillis)
          .map(page -> reply(page, self))
          .orElseGet(() -> new Refused(request, self, Reason.INDEXES_INCOMPLETE));
    }

    /**
     * A page without progress ends before a term that is too long for the expression. Version 0.2
     * can decode the reason, and no other cause of it applies to a search.
     */
    private Reply reply(IndexPage page, NodeId self) {
      return page.isEnd() || !page.last().equals(search.after())
          ? new TermsFound(request, self, page)
          : new Refused(request, self, Reason.ANSWER_TOO_LARGE);
    }
  }

  /** The next entries of a replica that is verified and has all entries of its records. */
  record TermsFound(long request, NodeId from, IndexPage page) implements Reply {}
}
