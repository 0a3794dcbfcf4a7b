package io.gramme.replica.vnode;

import io.gramme.core.index.TermEntry;
import io.gramme.replica.vnode.protocol.BatchProtocol.ReplyBatch;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** Sends the responses to one search in few frames of a limited size. Not thread-safe. */
final class SearchFrames {

  /** A batch is sent when its entries have this size. */
  private static final long BATCH_BYTES = 128 << 10;

  private final ActorRef<Object> recipient;
  private final List<Reply> batch = new ArrayList<>();
  private long batchBytes;

  SearchFrames(SearchPartitions search) {
    recipient = search.replyTo().unsafeUpcast();
  }

  static void send(SearchPartitions search, List<Reply> replies) {
    SearchFrames frames = new SearchFrames(search);
    replies.forEach(frames::add);
    frames.flush();
  }

  void add(Reply reply) {
    batch.add(reply);
    if (reply instanceof TermsFound found) {
      batchBytes += found.page().last().size();
      for (TermEntry entry : found.page().entries()) batchBytes += entry.size();
    }
    if (batchBytes >= BATCH_BYTES) flush();
  }

  void flush() {
    if (batch.isEmpty()) return;
    recipient.tell(new ReplyBatch(batch));
    batch.clear();
    batchBytes = 0;
  }
}
