package io.gramme.pb.key;

import io.gramme.api.access.Requirement;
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
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetResponse;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The handler of a get. */
public final class KeyReads {

  private static final Reply NOT_FOUND =
      Reply.of(GetResponse.getDefaultInstance(), RequestOutcome.ABSENT);

  private KeyReads() {}

  /** What the sender of a get needs. */
  public static Requirement needs(GetRequest request) {
    return Needs.onBucket(request.getType(), request.getBucket(), Permission.GET);
  }

  /** Reads a key. */
  public static CompletionStage<Reply> get(GetRequest request, Call call) throws RejectedException {
    NamedBucket bucket =
        new Names(call.services().buckets())
            .bucket(request.hasType(), request.getType(), request.getBucket());
    Key key = bucket.key(request.getKey());
    ReadOptions options = options(request, bucket, call);
    Optional<Context> known = Contexts.parse(request.getIfModified());
    return call.services()
        .store()
        .get(key, options)
        .thenApply(outcome -> {
          call.services().metrics().requests().countSiblings(outcome);
          return reply(request, bucket, known, outcome);
        });
  }

  private static ReadOptions options(GetRequest request, NamedBucket bucket, Call call)
      throws RejectedException {
    return new Options(bucket.properties(), call.timeout(request.getTimeout()))
        .r(request.hasR(), request.getR())
        .pr(request.hasPr(), request.getPr())
        .nodeConfirms(request.hasNodeConfirms(), request.getNodeConfirms())
        .basicQuorum(request.hasBasicQuorum(), request.getBasicQuorum())
        .notfoundOk(request.hasNotfoundOk(), request.getNotfoundOk())
        .sloppyQuorum(request.hasSloppyQuorum(), request.getSloppyQuorum())
        .replicas(request.hasNVal(), request.getNVal())
        .reading();
  }

  /** A value that expires keeps its context, so "not found" comes before "unchanged". */
  private static Reply reply(
      GetRequest request, NamedBucket bucket, Optional<Context> known, ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.NotFound) return NOT_FOUND;
    if (!(outcome instanceof ReadOutcome.Found found))
      return new ErrorText(((ReadOutcome.Refused) outcome).why()).reply();
    if (found.siblings().isDeleted())
      return request.getDeletedvclock()
          ? Reply.of(withContext(found).build(), RequestOutcome.ABSENT)
          : NOT_FOUND;
    // Riak omits the context here, but its client for Node.js fails without one.
    if (known.filter(found.context()::hasSameVersionsAs).isPresent())
      return Reply.of(withContext(found).setUnchanged(true).build());
    return new Contents(found.siblings(), !request.getHead(), bucket.properties().isConsistent())
        .reply(contents -> withContext(found).addAllContent(contents).build());
  }

  private static GetResponse.Builder withContext(ReadOutcome.Found found) {
    return GetResponse.newBuilder().setVclock(Contexts.of(found.context()));
  }
}
