package io.gramme.pb.datatype;

import com.google.protobuf.ByteString;
import io.gramme.api.access.Requirement;
import io.gramme.api.datatypes.RequestedUpdate;
import io.gramme.cluster.access.Permission;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.DataType;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Needs;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.NamedBucket;
import io.gramme.pb.field.Names;
import io.gramme.pb.field.Options;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.CounterResponse;
import io.gramme.pb.wire.GetCounterRequest;
import io.gramme.pb.wire.UpdateCounterRequest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads and increments Riak's old counters. Their messages have no type and no timeout. */
public final class CounterHandlers {

  private static final Replies REPLIES =
      new Replies(
          DataType.COUNTER,
          CounterResponse.getDefaultInstance(),
          (value, context) -> CounterResponse.newBuilder().setValue(value.getCounter()).build());

  private CounterHandlers() {}

  /** What code 50 needs. */
  public static Requirement needsToUpdate(UpdateCounterRequest request) {
    return Needs.onBucket(ByteString.EMPTY, request.getBucket(), Permission.PUT)
        .withReadIf(request.getReturnvalue());
  }

  /** What code 52 needs. */
  public static Requirement needsToGet(GetCounterRequest request) {
    return Needs.onBucket(ByteString.EMPTY, request.getBucket(), Permission.GET);
  }

  /** Code 50. */
  public static CompletionStage<Reply> update(UpdateCounterRequest request, Call call)
      throws RejectedException {
    if (!request.hasAmount())
      throw new RejectedException("Message decoding error: an increment has an amount");
    NamedBucket bucket = bucket(call, request.getBucket());
    Options options =
        new Options(bucket.properties(), call.timeout(0))
            .w(request.hasW(), request.getW())
            .dw(request.hasDw(), request.getDw())
            .pw(request.hasPw(), request.getPw())
            .nodeConfirms(request.hasNodeConfirms(), request.getNodeConfirms());
    var update =
        new RequestedUpdate(
            new Operation.Increment(request.getAmount()),
            Optional.empty(),
            request.getReturnvalue(),
            options.reading(),
            options.writing());
    return DataTypeHandlers.key(call, bucket, bucket.key(request.getKey()))
        .update(update)
        .thenApply(REPLIES::of);
  }

  /** Code 52. An absent counter has an empty response. */
  public static CompletionStage<Reply> get(GetCounterRequest request, Call call)
      throws RejectedException {
    NamedBucket bucket = bucket(call, request.getBucket());
    Options options =
        new Options(bucket.properties(), call.timeout(0))
            .r(request.hasR(), request.getR())
            .pr(request.hasPr(), request.getPr())
            .nodeConfirms(request.hasNodeConfirms(), request.getNodeConfirms())
            .basicQuorum(request.hasBasicQuorum(), request.getBasicQuorum())
            .notfoundOk(request.hasNotfoundOk(), request.getNotfoundOk());
    return DataTypeHandlers.key(call, bucket, bucket.key(request.getKey()))
        .read(options.reading())
        .thenApply(REPLIES::of);
  }

  private static NamedBucket bucket(Call call, ByteString name) throws RejectedException {
    return new Names(call.services().buckets()).bucket(false, ByteString.EMPTY, name);
  }
}
