package io.gramme.pb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.DeleteRequest;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetResponse;
import io.gramme.pb.wire.Link;
import io.gramme.pb.wire.Pair;
import io.gramme.pb.wire.PutRequest;
import io.gramme.pb.wire.PutResponse;

/** The messages for the keys of one bucket. In all texts, each char is one byte. */
public record PbKeys(PbConnection pb, String type, String bucket) {

  static final int GET = 9;
  static final int PUT = 11;
  static final int DELETE = 13;

  public GetRequest.Builder toGet(String key) {
    return GetRequest.newBuilder().setType(bytes(type)).setBucket(bytes(bucket)).setKey(bytes(key));
  }

  public PutRequest.Builder toPut(String key, Content.Builder content) {
    return PutRequest.newBuilder()
        .setType(bytes(type))
        .setBucket(bytes(bucket))
        .setKey(bytes(key))
        .setContent(content);
  }

  public PutRequest.Builder toPut(String key, String value) {
    return toPut(key, content(value));
  }

  public DeleteRequest.Builder toDelete(String key) {
    return DeleteRequest.newBuilder()
        .setType(bytes(type))
        .setBucket(bytes(bucket))
        .setKey(bytes(key));
  }

  public GetResponse get(String key) {
    return send(toGet(key));
  }

  public GetResponse send(GetRequest.Builder request) {
    return pb.call(GET, request.build(), GET + 1, GetResponse.parser());
  }

  public PutResponse send(PutRequest.Builder request) {
    return pb.call(PUT, request.build(), PUT + 1, PutResponse.parser());
  }

  public void send(DeleteRequest.Builder request) {
    pb.call(DELETE, request.build(), DELETE + 1);
  }

  public String error(GetRequest.Builder request) {
    return pb.error(GET, request.build());
  }

  public String error(PutRequest.Builder request) {
    return pb.error(PUT, request.build());
  }

  public String error(DeleteRequest.Builder request) {
    return pb.error(DELETE, request.build());
  }

  public static Content.Builder content(String value) {
    return Content.newBuilder().setValue(bytes(value));
  }

  public static Pair pair(String key, String value) {
    return Pair.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
  }

  public static Link link(String bucket, String key, String tag) {
    return Link.newBuilder().setBucket(bytes(bucket)).setKey(bytes(key)).setTag(bytes(tag)).build();
  }

  public static ByteString bytes(String text) {
    return ByteString.copyFrom(text, ISO_8859_1);
  }
}
