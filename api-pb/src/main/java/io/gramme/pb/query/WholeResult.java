package io.gramme.pb.query;

import com.google.protobuf.ByteString;
import io.gramme.api.buckets.WholeList;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.api.query.QueryPages;
import io.gramme.core.index.TermEntry;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.ErrorText;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The results of a query in one frame. It serves one request. */
final class WholeResult {

  private final ResultFrames frames;
  private final WholeList list;
  private ByteString encoded = ByteString.EMPTY;

  WholeResult(ResultFrames frames, Call call) {
    this.frames = frames;
    this.list =
        new WholeList(
            frames.pages().into(this::add),
            call.limits().maxListingBytes(),
            call.services().memory().responses().open(call::requester));
    call.onEnd(list::close);
  }

  /** Reads all results. */
  CompletionStage<Reply> reply() {
    return list.gather().thenApply(this::reply);
  }

  private long add(List<TermEntry> results) {
    encoded = encoded.concat(frames.message(results).toByteString());
    return encoded.size();
  }

  private Reply reply(WholeList.Outcome outcome) {
    // The connection makes its own reservation for the frame.
    list.close();
    if (outcome instanceof WholeList.Complete)
      return new Reply.Gathered(encoded, frames.last().build());
    if (outcome instanceof WholeList.Refused refused) return new ErrorText(refused.why()).reply();
    if (outcome instanceof WholeList.Incomplete incomplete)
      return Reply.error(incomplete.sentence(), RequestOutcome.UNAVAILABLE);
    if (outcome instanceof WholeList.Invalid invalid) return Reply.refused(invalid.sentence());
    if (outcome instanceof WholeList.TooLong tooLong)
      return Reply.refused(QueryPages.tooLong(tooLong));
    // No client receives the reply of a closed list.
    return Reply.OVERLOAD;
  }
}
