package io.gramme.pb.route;

import static io.gramme.api.access.Requirement.ANY_USER;
import static io.gramme.api.access.Requirement.NOTHING;
import static io.gramme.cluster.access.Permission.GET_BUCKET;
import static io.gramme.cluster.access.Permission.GET_BUCKET_TYPE;
import static io.gramme.cluster.access.Permission.GET_PREFLIST;
import static io.gramme.cluster.access.Permission.LIST_BUCKETS;
import static io.gramme.cluster.access.Permission.LIST_KEYS;
import static io.gramme.cluster.access.Permission.SET_BUCKET;
import static io.gramme.cluster.access.Permission.SET_BUCKET_TYPE;

import com.google.protobuf.Empty;
import io.gramme.api.metrics.Operation;
import io.gramme.pb.bucket.ListRequests;
import io.gramme.pb.bucket.PreflistRequests;
import io.gramme.pb.bucket.PropertyRequests;
import io.gramme.pb.datatype.CounterHandlers;
import io.gramme.pb.datatype.DataTypeHandlers;
import io.gramme.pb.exchange.Needs;
import io.gramme.pb.frame.Code;
import io.gramme.pb.key.KeyDeletes;
import io.gramme.pb.key.KeyReads;
import io.gramme.pb.key.KeyWrites;
import io.gramme.pb.query.QueryRequests;
import io.gramme.pb.wire.BucketRequest;
import io.gramme.pb.wire.ClientId;
import io.gramme.pb.wire.DeleteRequest;
import io.gramme.pb.wire.GetCounterRequest;
import io.gramme.pb.wire.GetDataTypeRequest;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetTypeRequest;
import io.gramme.pb.wire.IndexRequest;
import io.gramme.pb.wire.ListBucketsRequest;
import io.gramme.pb.wire.ListKeysRequest;
import io.gramme.pb.wire.LoginRequest;
import io.gramme.pb.wire.PreflistRequest;
import io.gramme.pb.wire.PutRequest;
import io.gramme.pb.wire.SetBucketRequest;
import io.gramme.pb.wire.SetTypeRequest;
import io.gramme.pb.wire.UpdateCounterRequest;
import io.gramme.pb.wire.UpdateDataTypeRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The permissions and the handler of each {@link Code}. */
final class CodeTable {

  private static final List<Row<?>> ROWS =
      List.of(
          Row.ofConnection(Code.PING, "ping", Empty.parser(), ANY_USER, ConnectionRequests::ping),
          Row.ofConnection(
              Code.GET_CLIENT_ID,
              "get client id",
              Empty.parser(),
              ANY_USER,
              ConnectionRequests::clientId),
          Row.ofConnection(
              Code.SET_CLIENT_ID,
              "set client id",
              ClientId.parser(),
              ANY_USER,
              ConnectionRequests::setClientId),
          Row.ofConnection(
              Code.SERVER_INFO,
              "server info",
              Empty.parser(),
              ANY_USER,
              ConnectionRequests::serverInfo),
          Row.of(Code.GET, "get", GetRequest.parser(), KeyReads::needs, KeyReads::get)
              .measuredAs(Operation.GET),
          Row.of(Code.PUT, "put", PutRequest.parser(), KeyWrites::needs, KeyWrites::put)
              .measuredAs(Operation.PUT),
          Row.of(
                  Code.DELETE,
                  "delete",
                  DeleteRequest.parser(),
                  KeyDeletes::needs,
                  KeyDeletes::delete)
              .measuredAs(Operation.DELETE),
          Row.of(
                  Code.LIST_BUCKETS,
                  "list buckets",
                  ListBucketsRequest.parser(),
                  it -> Needs.onType(it.getType(), LIST_BUCKETS),
                  (it, call) -> new ListRequests(call).buckets(it))
              .measuredAs(Operation.LIST),
          Row.of(
                  Code.LIST_KEYS,
                  "list keys",
                  ListKeysRequest.parser(),
                  it -> Needs.onBucket(it.getType(), it.getBucket(), LIST_KEYS),
                  (it, call) -> new ListRequests(call).keys(it))
              .measuredAs(Operation.LIST),
          Row.of(
                  Code.GET_BUCKET,
                  "get bucket",
                  BucketRequest.parser(),
                  it -> Needs.onBucket(it.getType(), it.getBucket(), GET_BUCKET),
                  (it, call) -> new PropertyRequests(call).getBucket(it))
              .measuredAs(Operation.PROPERTIES),
          Row.of(
                  Code.SET_BUCKET,
                  "set bucket",
                  SetBucketRequest.parser(),
                  it -> Needs.onBucket(it.getType(), it.getBucket(), SET_BUCKET),
                  (it, call) -> new PropertyRequests(call).setBucket(it))
              .measuredAs(Operation.PROPERTIES)
              .logged(),
          Row.of(
                  Code.INDEX,
                  "index query",
                  IndexRequest.parser(),
                  QueryRequests::needs,
                  QueryRequests::query)
              .measuredAs(Operation.INDEX),
          Row.of(
                  Code.RESET_BUCKET,
                  "reset bucket",
                  BucketRequest.parser(),
                  it -> Needs.onBucket(it.getType(), it.getBucket(), SET_BUCKET),
                  (it, call) -> new PropertyRequests(call).resetBucket(it))
              .measuredAs(Operation.PROPERTIES)
              .logged(),
          Row.of(
              Code.GET_TYPE,
              "get type",
              GetTypeRequest.parser(),
              it -> Needs.onType(it.getType(), GET_BUCKET_TYPE),
              (it, call) -> new PropertyRequests(call).getType(it)),
          Row.of(
                  Code.SET_TYPE,
                  "set type",
                  SetTypeRequest.parser(),
                  it -> Needs.onType(it.getType(), SET_BUCKET_TYPE),
                  (it, call) -> new PropertyRequests(call).setType(it))
              .logged(),
          Row.of(
              Code.PREFLIST,
              "get preflist",
              PreflistRequest.parser(),
              it -> Needs.onBucket(it.getType(), it.getBucket(), GET_PREFLIST),
              (it, call) -> new PreflistRequests(call).get(it)),
          Row.of(
                  Code.UPDATE_COUNTER,
                  "update counter",
                  UpdateCounterRequest.parser(),
                  CounterHandlers::needsToUpdate,
                  CounterHandlers::update)
              .measuredAs(Operation.PUT),
          Row.of(
                  Code.GET_COUNTER,
                  "get counter",
                  GetCounterRequest.parser(),
                  CounterHandlers::needsToGet,
                  CounterHandlers::get)
              .measuredAs(Operation.GET),
          Row.of(
                  Code.GET_DATA_TYPE,
                  "get data type",
                  GetDataTypeRequest.parser(),
                  DataTypeHandlers::needsToGet,
                  DataTypeHandlers::get)
              .measuredAs(Operation.GET),
          Row.of(
                  Code.UPDATE_DATA_TYPE,
                  "update data type",
                  UpdateDataTypeRequest.parser(),
                  DataTypeHandlers::needsToUpdate,
                  DataTypeHandlers::update)
              .measuredAs(Operation.PUT),
          // The login checks the credentials in its message.
          Row.ofConnection(
              Code.LOG_IN, "log in", LoginRequest.parser(), NOTHING, ConnectionRequests::logIn),
          Row.ofConnection(
              Code.START_TLS, "start TLS", Empty.parser(), NOTHING, ConnectionRequests::startTls));

  private static final Map<Integer, Row<?>> BY_CODE =
      ROWS.stream()
          .collect(Collectors.toUnmodifiableMap(row -> row.code().request(), Function.identity()));

  private CodeTable() {}

  /** Empty for a code that the node does not serve. */
  static Optional<Row<?>> row(int code) {
    return Optional.ofNullable(BY_CODE.get(code));
  }
}
