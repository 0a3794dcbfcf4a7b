package io.gramme.pb.datatype;

import com.google.protobuf.ByteString;
import io.gramme.api.access.Requirement;
import io.gramme.api.datatypes.DataTypeKey;
import io.gramme.api.datatypes.DataTypeRules;
import io.gramme.api.datatypes.RequestedUpdate;
import io.gramme.cluster.access.Permission;
import io.gramme.core.causality.Context;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.Key;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Needs;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.Contexts;
import io.gramme.pb.field.NamedBucket;
import io.gramme.pb.field.Names;
import io.gramme.pb.field.Options;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.DataValue;
import io.gramme.pb.wire.GetDataTypeRequest;
import io.gramme.pb.wire.GetDataTypeResponse;
import io.gramme.pb.wire.UpdateDataTypeRequest;
import io.gramme.pb.wire.UpdateDataTypeResponse;
import io.gramme.service.data.OldCounters;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads and updates keys with a convergent data type. In {@code default}, that is an old counter.
 */
public final class DataTypeHandlers {

  private DataTypeHandlers() {}

  /** What code 80 needs. */
  public static Requirement needsToGet(GetDataTypeRequest request) {
    return Needs.onBucket(request.getType(), request.getBucket(), Permission.GET);
  }

  /** What code 82 needs. */
  public static Requirement needsToUpdate(UpdateDataTypeRequest request) {
    return Needs.onBucket(request.getType(), request.getBucket(), Permission.PUT)
        .withReadIf(request.getReturnBody());
  }

  /** Code 80. An absent or deleted key has only its type. */
  public static CompletionStage<Reply> get(GetDataTypeRequest request, Call call)
      throws RejectedException {
    NamedBucket bucket = bucket(call, request.hasType(), request.getType(), request.getBucket());
    DataTypeKey key = key(call, bucket, bucket.key(request.getKey()));
    Options options =
        new Options(bucket.properties(), call.timeout(request.getTimeout()))
            .r(request.hasR(), request.getR())
            .pr(request.hasPr(), request.getPr())
            .nodeConfirms(request.hasNodeConfirms(), request.getNodeConfirms())
            .basicQuorum(request.hasBasicQuorum(), request.getBasicQuorum())
            .notfoundOk(request.hasNotfoundOk(), request.getNotfoundOk())
            .sloppyQuorum(request.hasSloppyQuorum(), request.getSloppyQuorum())
            .replicas(request.hasNVal(), request.getNVal());
    boolean hasContext = request.getIncludeContext() && DataTypeRules.hasContext(key.type());
    var absent =
        GetDataTypeResponse.newBuilder()
            .setType(GetDataTypeResponse.Type.valueOf(key.type().name()))
            .build();
    Replies replies =
        new Replies(
            key.type(),
            absent,
            (value, context) -> {
              var found = absent.toBuilder().setValue(value);
              return (hasContext ? found.setContext(Contexts.of(context)) : found).build();
            });
    return key.read(options.reading()).thenApply(replies::of);
  }

  /** Code 82. Without {@code return_body}, the response has only a generated key. */
  public static CompletionStage<Reply> update(UpdateDataTypeRequest request, Call call)
      throws RejectedException {
    NamedBucket bucket = bucket(call, request.hasType(), request.getType(), request.getBucket());
    DataTypeKey key =
        key(call, bucket, request.hasKey() ? bucket.key(request.getKey()) : bucket.newKey());
    Options options =
        new Options(bucket.properties(), call.timeout(request.getTimeout()))
            .w(request.hasW(), request.getW())
            .dw(request.hasDw(), request.getDw())
            .pw(request.hasPw(), request.getPw())
            .nodeConfirms(request.hasNodeConfirms(), request.getNodeConfirms())
            .sloppyQuorum(request.hasSloppyQuorum(), request.getSloppyQuorum())
            .replicas(request.hasNVal(), request.getNVal());
    Optional<Context> sent = Contexts.parse(request.getContext());
    Operation operation =
        new OperationReader(bucket.properties().precision(), sent.isPresent())
            .read(key.type(), request.getOp());
    Optional<Context> seen = sent.isEmpty() && !request.hasKey() ? Optional.of(Context.NONE) : sent;
    var update =
        new RequestedUpdate(
            operation, seen, request.getReturnBody(), options.reading(), options.writing());
    Replies replies = replies(request, key);
    return key.update(update).thenApply(replies::of);
  }

  private static Replies replies(UpdateDataTypeRequest request, DataTypeKey key) {
    boolean hasContext = request.getIncludeContext() && DataTypeRules.hasContext(key.type());
    UpdateDataTypeResponse stored =
        request.hasKey()
            ? UpdateDataTypeResponse.getDefaultInstance()
            : UpdateDataTypeResponse.newBuilder().setKey(Bytes.of(key.key().name())).build();
    return new Replies(
        key.type(),
        stored,
        (value, context) -> {
          var returned = with(stored, value);
          return (hasContext ? returned.setContext(Contexts.of(context)) : returned).build();
        });
  }

  private static UpdateDataTypeResponse.Builder with(
      UpdateDataTypeResponse stored, DataValue value) {
    var response =
        stored.toBuilder()
            .addAllSet(value.getSetList())
            .addAllGset(value.getGsetList())
            .addAllEntries(value.getEntriesList());
    if (value.hasCounter()) response.setCounter(value.getCounter());
    if (value.hasHll()) response.setHll(value.getHll());
    return response;
  }

  private static NamedBucket bucket(Call call, boolean hasType, ByteString type, ByteString name)
      throws RejectedException {
    NamedBucket named = new Names(call.services().buckets()).bucket(hasType, type, name);
    if (named.properties().dataType().isEmpty() && !OldCounters.canBeIn(named.bucket()))
      throw new RejectedException(DataTypeRules.WITHOUT_DATA_TYPE);
    return named;
  }

  static DataTypeKey key(Call call, NamedBucket bucket, Key key) {
    return new DataTypeKey(call.services().store(), key, bucket.properties());
  }
}
