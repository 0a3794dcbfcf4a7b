package io.gramme.pb.exchange;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.pb.wire.ErrorResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** One frame for a client, and what follows it. The table of codes has the code of the frame. */
public sealed interface Reply {

  /** A response without fields. */
  Reply EMPTY = of(Empty.getDefaultInstance());

  /** The node has not started the request. Programs compare the text. */
  Reply OVERLOAD = error("overload", RequestOutcome.UNAVAILABLE);

  /** The last frame of a response. */
  record Last(MessageLite message, RequestOutcome outcome) implements Reply {}

  /**
   * The only frame of a long response. Most of its elements are encoded already, because their
   * objects would occupy many times their size.
   */
  record Gathered(ByteString earlier, MessageLite message) implements Reply {

    @Override
    public RequestOutcome outcome() {
      return RequestOutcome.DONE;
    }
  }

  /** An error in place of a response, or at the end of a stream. */
  record Failure(String text, RequestOutcome outcome) implements Reply {

    @Override
    public MessageLite message() {
      return ErrorResponse.newBuilder()
          .setErrmsg(ByteString.copyFromUtf8(text))
          .setErrcode(0)
          .build();
    }

    @Override
    public boolean isError() {
      return true;
    }
  }

  /**
   * A frame of a stream that is not its last.
   *
   * @param next called when the socket has accepted this frame
   */
  record Part(MessageLite message, Supplier<CompletionStage<Reply>> next) implements Reply {

    @Override
    public RequestOutcome outcome() {
      return RequestOutcome.DONE;
    }
  }

  /** The only frame of a response, after which the connection has another state. */
  record Changed(Reply reply, ConnectionState state) implements Reply {

    @Override
    public MessageLite message() {
      return reply.message();
    }

    @Override
    public RequestOutcome outcome() {
      return reply.outcome();
    }

    @Override
    public boolean isError() {
      return reply.isError();
    }
  }

  /** A successful response. */
  static Reply of(MessageLite message) {
    return new Last(message, RequestOutcome.DONE);
  }

  /** A response that the metrics count under another outcome, such as an absent key. */
  static Reply of(MessageLite message, RequestOutcome outcome) {
    return new Last(message, outcome);
  }

  /** An error. The connection stays open. */
  static Reply error(String text, RequestOutcome outcome) {
    return new Failure(text, outcome);
  }

  /** The error for a request that the client must change. */
  static Reply refused(String text) {
    return new Failure(text, RequestOutcome.REFUSED);
  }

  /** A frame of a stream. A later reply that is no part ends the stream. */
  static Reply part(MessageLite message, Supplier<CompletionStage<Reply>> next) {
    return new Part(message, next);
  }

  /** The content of the frame. */
  MessageLite message();

  /** Encoded fields that precede the {@link #message} in the frame. */
  default ByteString earlier() {
    return ByteString.EMPTY;
  }

  /** How the metrics count the request. */
  RequestOutcome outcome();

  /** Whether the frame has the code 0. */
  default boolean isError() {
    return false;
  }

  /** This reply as a complete stage. */
  default CompletionStage<Reply> now() {
    return CompletableFuture.completedFuture(this);
  }
}
