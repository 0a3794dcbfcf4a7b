package io.gramme.fuzz;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.gramme.pb.frame.Code;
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
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;

/**
 * The valid messages that {@link FrameMutation} changes. None of them names the bucket type of
 * {@link WrittenValues}.
 */
final class FrameCorpus {

  /** A message with its code. */
  record Request(Code code, Message message) {}

  /** A context of writes that no node has seen. */
  static final byte[] CONTEXT = Base64.getDecoder().decode(RequestCorpus.CONTEXT);

  private static final String KEY = "bucket:'fuzz' key:'k' ";
  private static final String SIBLINGS = KEY + "type:'siblings' ";
  private static final String COUNTER = "bucket:'fuzz-counters' key:'k' ";
  private static final String VALUE = "content{value:'value' content_type:'text/plain'} ";
  private static final String SEEN = "'" + TextFormat.escapeBytes(CONTEXT) + "' ";

  /** Old counters need this change of their bucket. */
  static final Request ALLOW_COUNTERS =
      request(
          Code.SET_BUCKET,
          SetBucketRequest.newBuilder(),
          "bucket:'fuzz-counters' props{allow_mult:true}");

  /** A list or a change of properties costs the ring as much as this number of other requests. */
  private static final int OFTEN = 30;

  /** Requests of every code. Those that cost little occur many times. */
  static final List<Request> REQUESTS = requests();

  private FrameCorpus() {}

  private static List<Request> requests() {
    List<Request> cheap = new ArrayList<>();
    connection(cheap);
    keys(cheap);
    dataTypes(cheap);
    descriptions(cheap);
    List<Request> all = new ArrayList<>();
    Collections.nCopies(OFTEN, cheap).forEach(all::addAll);
    listsAndProperties(all);
    queries(all);
    return List.copyOf(all);
  }

  private static void connection(List<Request> all) {
    for (Code code : List.of(Code.PING, Code.SERVER_INFO, Code.GET_CLIENT_ID, Code.START_TLS))
      all.add(new Request(code, Empty.getDefaultInstance()));
    all.add(request(Code.SET_CLIENT_ID, ClientId.newBuilder(), "client_id:'abcd'"));
    all.add(request(Code.LOG_IN, LoginRequest.newBuilder(), "user:'fuzz' password:'none'"));
  }

  private static void keys(List<Request> all) {
    for (String get :
        List.of(
            KEY + "r:2 pr:1 basic_quorum:true notfound_ok:false timeout:5000",
            SIBLINGS + "head:true deletedvclock:true if_modified:" + SEEN,
            KEY + "type:'fuzz-map'",
            COUNTER)) all.add(request(Code.GET, GetRequest.newBuilder(), get));
    for (String put :
        List.of(
            KEY + VALUE + "w:4294967293 return_body:true",
            KEY + VALUE + "if_none_match:true",
            KEY + VALUE + "if_not_modified:true vclock:" + SEEN,
            SIBLINGS + VALUE + "return_head:true",
            "bucket:'fuzz' " + VALUE,
            KEY
                + "return_body:true content{value:'{}' content_type:'application/json'"
                + " charset:'utf-8' content_encoding:'identity'"
                + " links{bucket:'fuzz' key:'other' tag:'next'}"
                + " usermeta{key:'X-Riak-Meta-Name' value:'Ren\\303\\251'} usermeta{key:'a\\0'}"
                + " indexes{key:'age_int' value:'42'} indexes{key:'city_bin' value:'A, B'}}"))
      all.add(request(Code.PUT, PutRequest.newBuilder(), put));
    for (String delete : List.of(KEY + "rw:2 vclock:" + SEEN, SIBLINGS, COUNTER))
      all.add(request(Code.DELETE, DeleteRequest.newBuilder(), delete));
  }

  private static void dataTypes(List<Request> all) {
    for (String type : RequestCorpus.DATA_TYPES)
      all.add(request(Code.GET_DATA_TYPE, GetDataTypeRequest.newBuilder(), keyOf(type)));
    all.add(request(Code.DELETE, DeleteRequest.newBuilder(), keyOf("set")));
    all.add(request(Code.DELETE, DeleteRequest.newBuilder(), keyOf("map")));
    all.add(update("counter", "op{counter{increment:-3}}"));
    all.add(update("set", "op{set{adds:'x' adds:'' removes:'z'}}"));
    all.add(update("set", "op{set{adds:'x' removes:'x'}} context:" + SEEN));
    all.add(update("gset", "op{gset{adds:'x'}}"));
    all.add(update("hll", "op{hll{adds:'a' adds:'b'}}"));
    all.add(
        update(
            "map",
            "op{map{updates{field{name:'n' type:COUNTER} counter{}}"
                + " updates{field{name:'t' type:REGISTER} register:'text'}"
                + " updates{field{name:'on' type:FLAG} flag:ENABLE}"
                + " updates{field{name:'m' type:MAP}"
                + " map{updates{field{name:'s' type:SET} set{adds:'x'}}}}}}"));
    all.add(
        update(
            "map",
            "op{map{removes{name:'m' type:MAP} updates{field{name:'on' type:FLAG} flag:DISABLE}}}"
                + " context:"
                + SEEN));
    all.add(
        request(
            Code.UPDATE_COUNTER,
            UpdateCounterRequest.newBuilder(),
            COUNTER + "amount:5 returnvalue:true"));
    all.add(request(Code.GET_COUNTER, GetCounterRequest.newBuilder(), COUNTER));
  }

  private static void descriptions(List<Request> all) {
    all.add(request(Code.GET_BUCKET, BucketRequest.newBuilder(), "bucket:'fuzz'"));
    all.add(request(Code.GET_TYPE, GetTypeRequest.newBuilder(), "type:'fuzz-hll'"));
    all.add(request(Code.PREFLIST, PreflistRequest.newBuilder(), KEY));
  }

  private static void listsAndProperties(List<Request> all) {
    for (String list : List.of("type:'siblings'", "type:'fuzz-set' stream:true timeout:5000"))
      all.add(request(Code.LIST_BUCKETS, ListBucketsRequest.newBuilder(), list));
    all.add(request(Code.LIST_KEYS, ListKeysRequest.newBuilder(), "bucket:'fuzz-counters'"));
    all.add(ALLOW_COUNTERS);
    all.add(
        request(
            Code.SET_BUCKET,
            SetBucketRequest.newBuilder(),
            "bucket:'fuzz' props{n_val:3 r:4294967293 has_precommit:true"
                + " postcommit{fun{module:'m' function:'f'}} postcommit{name:'n'}}"));
    all.add(request(Code.RESET_BUCKET, BucketRequest.newBuilder(), "bucket:'fuzz'"));
    all.add(
        request(
            Code.SET_TYPE, SetTypeRequest.newBuilder(), "type:'fuzz-hll' props{hll_precision:14}"));
  }

  private static void queries(List<Request> all) {
    for (String query :
        List.of(
            "index:'city_bin' qtype:EXACT key:'Paris' timeout:5000",
            "index:'age_int' qtype:RANGE range_min:'-7' range_max:'99' return_terms:true",
            "index:'city_bin' qtype:RANGE range_min:'' range_max:'z' term_regex:'^(B|P)[a-z]{1,9}'",
            "index:'$key' qtype:RANGE range_min:'a' range_max:'z' stream:true max_results:1",
            "index:'$bucket' key:'fuzz' type:'siblings' continuation:'' pagination_sort:true"))
      all.add(request(Code.INDEX, IndexRequest.newBuilder(), "bucket:'fuzz' " + query));
  }

  private static Request update(String type, String fields) {
    return request(
        Code.UPDATE_DATA_TYPE,
        UpdateDataTypeRequest.newBuilder(),
        keyOf(type) + "return_body:true " + fields);
  }

  private static String keyOf(String dataType) {
    return KEY + "type:'fuzz-" + dataType + "' ";
  }

  private static Request request(Code code, Message.Builder message, String fields) {
    try {
      TextFormat.merge(fields, message);
      return new Request(code, message.build());
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(fields, e);
    }
  }
}
