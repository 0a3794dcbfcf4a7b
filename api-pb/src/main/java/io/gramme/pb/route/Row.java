package io.gramme.pb.route;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.gramme.api.access.Requirement;
import io.gramme.api.metrics.Operation;
import io.gramme.pb.frame.Code;
import java.util.Optional;
import java.util.function.Function;

/**
 * One message code of requests.
 *
 * @param <M> its message
 * @param name the request in logs
 * @param needs what the sender of a message needs
 * @param operation how the metrics count it; empty if they do not
 */
record Row<M extends Message>(
    Code code,
    String name,
    Parser<M> parser,
    Function<M, Requirement> needs,
    Handler<M> handler,
    Optional<Operation> operation,
    Subject subject) {

  /** What a request concerns. */
  enum Subject {
    /** Its connection or the node. The message is small, and a node without a ring serves it. */
    CONNECTION,
    /** Keys, or the properties that it reads. */
    DATA,
    /** Properties that it changes, which the audit log shows. */
    PROPERTIES
  }

  /** A request for data. */
  static <M extends Message> Row<M> of(
      Code code,
      String name,
      Parser<M> parser,
      Function<M, Requirement> needs,
      Handler<M> handler) {
    // Unknown fields would occupy many times their size.
    Parser<M> ofKnown = DiscardUnknownFieldsParser.wrap(parser);
    return new Row<>(code, name, ofKnown, needs, handler, Optional.empty(), Subject.DATA);
  }

  /** A request that concerns no data. */
  static <M extends Message> Row<M> ofConnection(
      Code code, String name, Parser<M> parser, Requirement needs, Handler<M> handler) {
    return of(code, name, parser, message -> needs, handler).about(Subject.CONNECTION);
  }

  Row<M> measuredAs(Operation label) {
    return new Row<>(code, name, parser, needs, handler, Optional.of(label), subject);
  }

  /** A change for the audit log. */
  Row<M> logged() {
    return about(Subject.PROPERTIES);
  }

  private Row<M> about(Subject other) {
    return new Row<>(code, name, parser, needs, handler, operation, other);
  }

  /** The number of fields in a message, at all depths. It creates none of them. */
  long countFields(ByteString bytes) throws InvalidProtocolBufferException {
    return new FieldCount(parser.parseFrom(ByteString.EMPTY).getDescriptorForType()).in(bytes);
  }

  /** The message in a frame. Its fields of bytes share the memory of the frame. */
  M parse(ByteString bytes) throws InvalidProtocolBufferException {
    CodedInputStream input = bytes.newCodedInput();
    input.enableAliasing(true);
    M message = parser.parseFrom(input);
    input.checkLastTagWas(0);
    return message;
  }
}
