package io.gramme.pb.key;

import io.gramme.api.access.Requirement;
import io.gramme.api.datatypes.DataTypeRules;
import io.gramme.api.keys.ConsistentChange;
import io.gramme.api.keys.KeyChange;
import io.gramme.api.keys.KeyChange.Required;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Needs;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.Contexts;
import io.gramme.pb.field.ErrorText;
import io.gramme.pb.field.NamedBucket;
import io.gramme.pb.field.Names;
import io.gramme.pb.field.Options;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.PutRequest;
import io.gramme.pb.wire.PutResponse;
import io.gramme.request.consensus.Check;
import io.gramme.request.coordination.WriteOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The handler of a put. A put whose content is {@code deleted} deletes the key. */
public final class KeyWrites {

  private final PutRequest request;
  private final KeyChange change;
  private final BucketProperties properties;

  private KeyWrites(PutRequest request, KeyChange change, BucketProperties properties) {
    this.request = request;
    this.change = change;
    this.properties = properties;
  }

  /** What the sender of a put needs. */
  public static Requirement needs(PutRequest request) {
    Permission toChange = request.getContent().getDeleted() ? Permission.DELETE : Permission.PUT;
    return Needs.onBucket(request.getType(), request.getBucket(), toChange)
        .withReadIf(returnsContents(request));
  }

  /** Writes a key. */
  public static CompletionStage<Reply> put(PutRequest request, Call call) throws RejectedException {
    NamedBucket bucket =
        new Names(call.services().buckets())
            .bucket(request.hasType(), request.getType(), request.getBucket());
    KeyWrites write = new KeyWrites(request, change(request, bucket, call), bucket.properties());
    if (request.getContent().getDeleted()) return write.delete();
    Optional<DataType> dataType = bucket.properties().dataType();
    if (dataType.isPresent())
      throw new RejectedException(DataTypeRules.valuesRefused(dataType.get()));
    return write.store(
        new SentContent(request.getContent(), call.limits()).valueOf(write.change.key()));
  }

  private static KeyChange change(PutRequest request, NamedBucket bucket, Call call)
      throws RejectedException {
    Key key = request.hasKey() ? bucket.key(request.getKey()) : bucket.newKey();
    if (request.getAsis())
      throw new RejectedException("asis is not supported: each put creates a new version");
    Options options =
        new Options(bucket.properties(), call.timeout(request.getTimeout()))
            .w(request.hasW(), request.getW())
            .dw(request.hasDw(), request.getDw())
            .pw(request.hasPw(), request.getPw())
            .nodeConfirms(request.hasNodeConfirms(), request.getNodeConfirms())
            .sloppyQuorum(request.hasSloppyQuorum(), request.getSloppyQuorum())
            .replicas(request.hasNVal(), request.getNVal());
    Optional<Context> own = Contexts.parse(request.getVclock());
    return new KeyChange(call.services().store(), key, own, options.reading(), options.writing());
  }

  private CompletionStage<Reply> store(Value value) throws RejectedException {
    Optional<String> excess = properties.indexes().excessIn(change.key(), value.data());
    if (excess.isPresent()) throw new RejectedException(excess.get());
    if (properties.isConsistent()) return consistent().put(value).thenApply(this::replyAfterVote);
    return hasCondition() ? writeIf(value) : change.put(value).thenApply(this::reply);
  }

  private CompletionStage<Reply> delete() {
    if (properties.isConsistent()) return consistent().delete().thenApply(this::replyAfterVote);
    return hasCondition() ? writeIf(new Tombstone()) : change.delete().thenApply(this::reply);
  }

  private ConsistentChange<String> consistent() {
    return new ConsistentChange<>(
        change.store(),
        change.key(),
        ConsistentReplies.requirements(change.own(), onlyCreates(), request.getIfNotModified()),
        change.writing());
  }

  private boolean onlyCreates() {
    return request.getIfNoneMatch()
        || properties.putsOnce() && change.own().isEmpty() && !hasCondition();
  }

  private Reply replyAfterVote(ConsistentChange.Outcome<String> outcome) {
    if (!(outcome instanceof ConsistentChange.Done<String> done))
      return ConsistentReplies.error(outcome)
          .orElseGet(() -> reply(new WriteOutcome.NothingToDelete()));
    WriteOutcome.Written written = done.written();
    return reply(
        request.getContent().getDeleted()
            ? written
            : new WriteOutcome.Written(written.siblings(), done.context()));
  }

  private boolean hasCondition() {
    return request.getIfNoneMatch() || request.getIfNotModified();
  }

  /** A failure has Riak's text, which programs compare. */
  private CompletionStage<Reply> writeIf(Payload payload) {
    List<Required<String>> all = new ArrayList<>();
    if (request.getIfNotModified())
      all.add(new Required<>(new Check.HasValue(), ConsistentReplies.NOT_FOUND));
    if (request.getIfNoneMatch())
      all.add(new Required<>(new Check.HasNoValue(), ConsistentReplies.MATCH_FOUND));
    if (request.getIfNotModified())
      all.add(
          new Required<>(
              new Check.Unchanged(change.own().orElse(Context.NONE).seen()),
              ConsistentReplies.MODIFIED));
    return change
        .writeIf(all, ConsistentReplies.MODIFIED, payload)
        .thenApply(this::replyAfterCondition);
  }

  private Reply replyAfterCondition(KeyChange.Outcome<String> outcome) {
    return outcome instanceof KeyChange.Attempted<String> attempted
        ? reply(attempted.outcome())
        : Reply.error(((KeyChange.Failed<String>) outcome).failure(), RequestOutcome.CONFLICT);
  }

  private Reply reply(WriteOutcome outcome) {
    if (!(outcome instanceof WriteOutcome.Written
        || outcome instanceof WriteOutcome.NothingToDelete))
      return new ErrorText(((WriteOutcome.Refused) outcome).why()).reply();
    PutResponse.Builder response = PutResponse.newBuilder();
    if (!request.hasKey()) response.setKey(Bytes.of(change.key().name()));
    if (!returnsContents(request) || !(outcome instanceof WriteOutcome.Written written))
      return Reply.of(response.build());
    response.setVclock(Contexts.of(written.context()));
    if (written.siblings().isDeleted()) return Reply.of(response.build());
    return new Contents(written.siblings(), request.getReturnBody(), properties.isConsistent())
        .reply(contents -> response.addAllContent(contents).build());
  }

  private static boolean returnsContents(PutRequest request) {
    return request.getReturnBody() || request.getReturnHead();
  }
}
