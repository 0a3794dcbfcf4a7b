package io.gramme.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnsafeByteOperations;
import io.gramme.bench.pb.Frame;
import io.gramme.pb.frame.Code;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.GetDataTypeRequest;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.Op;
import io.gramme.pb.wire.PutRequest;
import io.gramme.pb.wire.SetOp;
import io.gramme.pb.wire.UpdateDataTypeRequest;
import java.util.function.Function;

/** Creates the frames that ask for the same work as the requests of {@link RequestWriter}. */
final class RequestFrames {

  private static final ByteString OCTETS = ByteString.copyFromUtf8("application/octet-stream");

  private final Scenario scenario;
  private final Function<ByteString, Message> read;
  private final Function<ByteString, Message> write;

  /** Rejects a query whose parameters are not fields of the message. */
  RequestFrames(Scenario scenario, Bodies bodies) {
    this.scenario = scenario;
    this.read = scenario.hasSets() ? setReads() : valueReads();
    this.write = scenario.hasSets() ? setUpdates() : valueWrites(bodies);
  }

  Frame of(Request request) {
    ByteString key = ByteString.copyFromUtf8(request.kind().keyPrefix() + "" + request.key());
    return Frame.of(code(request.kind()), (request.kind().reads() ? read : write).apply(key));
  }

  Code code(Request.Kind kind) {
    if (scenario.hasSets()) return kind.reads() ? Code.GET_DATA_TYPE : Code.UPDATE_DATA_TYPE;
    return kind.reads() ? Code.GET : Code.PUT;
  }

  private Function<ByteString, Message> valueReads() {
    var request = with(scenario.readQuery(), GetRequest.newBuilder()).setBucket(bucket());
    if (scenario.type().isPresent()) request.setType(type());
    return key -> request.setKey(key).build();
  }

  private Function<ByteString, Message> valueWrites(Bodies bodies) {
    var request = with(scenario.writeQuery(), PutRequest.newBuilder()).setBucket(bucket());
    if (scenario.type().isPresent()) request.setType(type());
    var content = Content.newBuilder().setContentType(OCTETS);
    return key -> {
      content.setValue(UnsafeByteOperations.unsafeWrap(bodies.next()));
      return request.setKey(key).setContent(content).build();
    };
  }

  private Function<ByteString, Message> setReads() {
    var request = with(scenario.readQuery(), GetDataTypeRequest.newBuilder());
    request.setType(type()).setBucket(bucket());
    return key -> request.setKey(key).build();
  }

  private Function<ByteString, Message> setUpdates() {
    var adds = SetOp.newBuilder();
    scenario.addedElements().forEach(element -> adds.addAdds(ByteString.copyFromUtf8(element)));
    var request = with(scenario.writeQuery(), UpdateDataTypeRequest.newBuilder());
    request.setType(type()).setBucket(bucket()).setOp(Op.newBuilder().setSet(adds));
    return key -> request.setKey(key).build();
  }

  private ByteString type() {
    return ByteString.copyFromUtf8(scenario.type().orElseThrow());
  }

  private ByteString bucket() {
    return ByteString.copyFromUtf8(scenario.bucket());
  }

  /** Sets the fields that have the names of a query's parameters. */
  private static <B extends Message.Builder> B with(String query, B request) {
    try {
      TextFormat.merge(query.replace('=', ':').replace('&', ' '), request);
      return request;
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(
          "the protocol pb has no fields for the query " + query + ": " + e.getMessage(), e);
    }
  }
}
