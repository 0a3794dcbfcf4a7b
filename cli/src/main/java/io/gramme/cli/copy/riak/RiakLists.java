package io.gramme.cli.copy.riak;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.pb.bucket.PropsView;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.frame.Code;
import io.gramme.pb.wire.BucketRequest;
import io.gramme.pb.wire.GetTypeRequest;
import io.gramme.pb.wire.IndexRequest;
import io.gramme.pb.wire.IndexResponse;
import io.gramme.pb.wire.ListBucketsRequest;
import io.gramme.pb.wire.ListBucketsResponse;
import io.gramme.pb.wire.ListKeysRequest;
import io.gramme.pb.wire.ListKeysResponse;
import io.gramme.pb.wire.Props;
import io.gramme.pb.wire.PropsResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The buckets, keys and properties of a Riak. A list can repeat names, and its names can be invalid
 * here. Each method throws {@link StoppedException} if its request fails.
 */
record RiakLists(RiakClient client) {

  private static final int KEYS_PER_PAGE = 10_000;
  private static final int LIST_MILLIS = (int) RiakClient.LIST_TIMEOUT.toMillis();
  private static final Map<String, Object> DEFAULTS = BucketProperties.DEFAULT_TYPE.asMap();

  /** The buckets of a type that have keys. */
  SortedSet<Blob> buckets(String type) {
    ListBucketsRequest request =
        ListBucketsRequest.newBuilder()
            .setType(Bytes.of(type))
            .setStream(true)
            .setTimeout(LIST_MILLIS)
            .build();
    SortedSet<Blob> names = new TreeSet<>();
    stream(
        Scope.ofType(type),
        Code.LIST_BUCKETS,
        request,
        ListBucketsResponse.parser(),
        part -> {
          part.getBucketsList().forEach(name -> names.add(Bytes.blob(name)));
          return part.getDone();
        });
    return names;
  }

  /** Passes on the keys of a bucket. Pages of an index cost Riak less than a list of keys. */
  void forEachKey(Bucket bucket, Consumer<Blob> action) {
    try {
      query(bucket, action);
    } catch (RiakErrorException e) {
      if (!e.lacksIndexes() && !e.isDenied()) throw e.stop(cannot("list", Scope.of(bucket)));
      list(bucket, action);
    }
  }

  private void query(Bucket bucket, Consumer<Blob> action) {
    IndexRequest.Builder request =
        IndexRequest.newBuilder()
            .setType(Bytes.of(bucket.type()))
            .setBucket(Bytes.of(bucket.name()))
            .setIndex(Bytes.of("$bucket"))
            .setQtype(IndexRequest.QueryType.EXACT)
            .setKey(Bytes.of(bucket.name()))
            .setMaxResults(KEYS_PER_PAGE);
    do {
      IndexResponse page = client.call(Code.INDEX, request.build(), IndexResponse.parser());
      page.getKeysList().forEach(name -> action.accept(Bytes.blob(name)));
      request.setContinuation(page.getContinuation());
    } while (!request.getContinuation().isEmpty());
  }

  private void list(Bucket bucket, Consumer<Blob> action) {
    ListKeysRequest request =
        ListKeysRequest.newBuilder()
            .setType(Bytes.of(bucket.type()))
            .setBucket(Bytes.of(bucket.name()))
            .setTimeout(LIST_MILLIS)
            .build();
    stream(
        Scope.of(bucket),
        Code.LIST_KEYS,
        request,
        ListKeysResponse.parser(),
        part -> {
          part.getKeysList().forEach(name -> action.accept(Bytes.blob(name)));
          return part.getDone();
        });
  }

  /**
   * Reads a stream. After a temporary failure, it begins again.
   *
   * @param onPart returns whether the part is the last
   */
  private <T> void stream(
      Scope scope, Code code, MessageLite request, Parser<T> parser, Predicate<T> onPart) {
    try {
      client.repeat(connection -> {
        connection.waitAtMost(RiakClient.LIST_TIMEOUT);
        connection.send(code, request);
        while (true) if (onPart.test(parser.parseFrom(connection.receive(code)))) return true;
      });
    } catch (RiakErrorException e) {
      throw e.stop(cannot("list", scope));
    }
  }

  /** The effective properties as JSON values, without those that are off and unknown here. */
  Map<String, Object> properties(Scope scope) {
    try {
      Map<String, Object> values = new HashMap<>(PropsView.valuesOf(props(scope)));
      values
          .entrySet()
          .removeIf(it -> it.getValue().equals(false) && !DEFAULTS.containsKey(it.getKey()));
      return values;
    } catch (RiakErrorException e) {
      throw e.stop(cannot("read the properties of", scope));
    } catch (RejectedException e) {
      throw new StoppedException(
          Exit.REFUSED, cannot("export the properties of", scope) + ": " + e.getMessage());
    }
  }

  private Props props(Scope scope) {
    ByteString type = Bytes.of(scope.type());
    MessageLite request =
        scope.isType()
            ? GetTypeRequest.newBuilder().setType(type).build()
            : BucketRequest.newBuilder().setType(type).setBucket(Bytes.of(scope.bucket())).build();
    return client
        .call(scope.isType() ? Code.GET_TYPE : Code.GET_BUCKET, request, PropsResponse.parser())
        .getProps();
  }

  private String cannot(String verb, Scope scope) {
    return client.name() + " cannot " + verb + " the " + RingProperties.nameOf(scope);
  }
}
