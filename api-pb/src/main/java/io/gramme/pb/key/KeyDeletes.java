package io.gramme.pb.key;

import io.gramme.api.access.Requirement;
import io.gramme.api.keys.ConsistentChange;
import io.gramme.api.keys.KeyChange;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.cluster.access.Permission;
import io.gramme.core.causality.Context;
import io.gramme.core.model.Key;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Needs;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Contexts;
import io.gramme.pb.field.ErrorText;
import io.gramme.pb.field.NamedBucket;
import io.gramme.pb.field.Names;
import io.gramme.pb.field.Options;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.DeleteRequest;
import io.gramme.request.coordination.WriteOutcome;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The handler of a delete. A delete of an absent key succeeds. */
public final class KeyDeletes {

  private static final Reply ABSENT = Reply.of(Reply.EMPTY.message(), RequestOutcome.ABSENT);

  private KeyDeletes() {}

  /** What the sender of a delete needs. */
  public static Requirement needs(DeleteRequest request) {
    return Needs.onBucket(request.getType(), request.getBucket(), Permission.DELETE);
  }

  /** Deletes a key. */
  public static CompletionStage<Reply> delete(DeleteRequest request, Call call)
      throws RejectedException {
    NamedBucket bucket =
        new Names(call.services().buckets())
            .bucket(request.hasType(), request.getType(), request.getBucket());
    Key key = bucket.key(request.getKey());
    Options options =
        new Options(bucket.properties(), call.timeout(request.getTimeout()))
            .rw(request.hasRw(), request.getRw())
            .r(request.hasR(), request.getR())
            .pr(request.hasPr(), request.getPr())
            .w(request.hasW(), request.getW())
            .dw(request.hasDw(), request.getDw())
            .pw(request.hasPw(), request.getPw())
            .sloppyQuorum(request.hasSloppyQuorum(), request.getSloppyQuorum())
            .replicas(request.hasNVal(), request.getNVal());
    Optional<Context> own = Contexts.parse(request.getVclock());
    if (bucket.properties().isConsistent())
      return new ConsistentChange<>(
              call.services().store(),
              key,
              ConsistentReplies.requirements(own, false, false),
              options.writing())
          .delete()
          .thenApply(KeyDeletes::reply);
    return new KeyChange(call.services().store(), key, own, options.reading(), options.writing())
        .delete()
        .thenApply(KeyDeletes::reply);
  }

  private static Reply reply(ConsistentChange.Outcome<String> outcome) {
    return ConsistentReplies.error(outcome)
        .orElse(outcome instanceof ConsistentChange.Absent<String> ? ABSENT : Reply.EMPTY);
  }

  private static Reply reply(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written) return Reply.EMPTY;
    return outcome instanceof WriteOutcome.NothingToDelete
        ? ABSENT
        : new ErrorText(((WriteOutcome.Refused) outcome).why()).reply();
  }
}
