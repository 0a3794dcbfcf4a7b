package io.gramme.pb.bucket;

import com.google.protobuf.ByteString;
import io.gramme.api.buckets.PropertyChange;
import io.gramme.api.buckets.PropertyChanges;
import io.gramme.api.buckets.PropertyOutcome;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.NamedBucket;
import io.gramme.pb.field.Names;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.BucketRequest;
import io.gramme.pb.wire.GetTypeRequest;
import io.gramme.pb.wire.PropsResponse;
import io.gramme.pb.wire.SetBucketRequest;
import io.gramme.pb.wire.SetTypeRequest;
import io.gramme.service.data.Buckets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The requests that read, change and reset the properties of a bucket or a type. */
public record PropertyRequests(Call call) {

  /** Code 19. */
  public CompletionStage<Reply> getBucket(BucketRequest request) throws RejectedException {
    return shown(bucket(request).properties());
  }

  /** Code 21. */
  public CompletionStage<Reply> setBucket(SetBucketRequest request) throws RejectedException {
    NamedBucket named =
        new Names(buckets()).bucket(request.hasType(), request.getType(), request.getBucket());
    BucketProperties before = named.properties();
    BucketProperties inherited = buckets().ofType(named.bucket().type()).orElseThrow();
    return changed(
        new PropsView(before).change(request.getProps(), inherited),
        change -> changes().change(named.bucket(), before, change));
  }

  /** Code 29. */
  public CompletionStage<Reply> resetBucket(BucketRequest request) throws RejectedException {
    return changes().reset(bucket(request).bucket(), false).thenApply(PropertyRequests::reply);
  }

  /** Code 31. */
  public CompletionStage<Reply> getType(GetTypeRequest request) throws RejectedException {
    String type = typeName(request.hasType(), request.getType());
    return shown(
        ofType(type)
            .orElseThrow(() -> new RejectedException("Invalid bucket type: " + new Excerpt(type))));
  }

  /** Code 32. It creates no type. */
  public CompletionStage<Reply> setType(SetTypeRequest request) throws RejectedException {
    String type = typeName(request.hasType(), request.getType());
    BucketProperties before =
        ofType(type).orElseThrow(() -> new RejectedException(PropsField.INVALID + "not_active"));
    return changed(
        new PropsView(before).change(request.getProps(), BucketProperties.NEW_TYPE),
        change -> changes().changeType(type, before, change));
  }

  private NamedBucket bucket(BucketRequest request) throws RejectedException {
    return new Names(buckets()).bucket(request.hasType(), request.getType(), request.getBucket());
  }

  /** These two requests have their own texts for a name that no type has. */
  private static String typeName(boolean isPresent, ByteString type) throws RejectedException {
    return type.isEmpty() ? Names.typeName(isPresent, type) : type.toStringUtf8();
  }

  private Optional<BucketProperties> ofType(String type) {
    return Bucket.isTypeName(type) ? buckets().ofType(type) : Optional.empty();
  }

  private static CompletionStage<Reply> shown(BucketProperties properties) {
    return Reply.of(
            PropsResponse.newBuilder().setProps(new PropsView(properties).message()).build())
        .now();
  }

  private static CompletionStage<Reply> changed(
      Map<String, Object> values,
      Function<PropertyChange, CompletionStage<PropertyOutcome>> store) {
    if (values.isEmpty()) return Reply.EMPTY.now();
    return store.apply(new PropertyChange(values)).thenApply(PropertyRequests::reply);
  }

  private static Reply reply(PropertyOutcome outcome) {
    if (outcome instanceof PropertyOutcome.Stored) return Reply.EMPTY;
    if (outcome instanceof PropertyOutcome.Invalid invalid)
      return Reply.refused(PropsField.INVALID + invalid.sentence());
    PropertyOutcome.NotStored notStored = (PropertyOutcome.NotStored) outcome;
    return Reply.error(notStored.sentence(), outcome(notStored.reason()));
  }

  private static RequestOutcome outcome(PropertyOutcome.Reason reason) {
    return switch (reason) {
      case CONFLICT -> RequestOutcome.CONFLICT;
      case NO_EFFECT, TOO_LARGE, NOT_ENCODABLE -> RequestOutcome.REFUSED;
      case DISK_FULL -> RequestOutcome.FAILED;
      case UNCONFIRMED -> RequestOutcome.UNAVAILABLE;
    };
  }

  private Buckets buckets() {
    return call.services().buckets();
  }

  private PropertyChanges changes() {
    return new PropertyChanges(
        buckets(), call.services().listing(), call.services().bulk(), call.limits());
  }
}
