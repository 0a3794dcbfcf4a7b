package io.gramme.multijvm;

import com.google.protobuf.MessageLite;
import io.gramme.bench.http.Node;
import io.gramme.bench.pb.Frame;
import io.gramme.fuzz.FrameConnection;
import io.gramme.pb.frame.Code;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A request to one of the two ports. Its answer is a line: the status or {@code frame}, and the
 * text of an error. Values are discarded, because all of them would not fit into the heap of the
 * test.
 *
 * @param expected a part of the answer of a node without other load
 */
record CornerRequest(String name, String expected, Function<NodeProcess, String> sender) {
  /** Longer than the timeout of a node. */
  private static final Duration TIMEOUT = Duration.ofSeconds(130);

  static CornerRequest get(String path) {
    return http(path, "200", request -> request);
  }

  static CornerRequest post(String path, String json) {
    byte[] body = json.getBytes(StandardCharsets.UTF_8);
    return http(
        path,
        "204",
        request ->
            request
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(body)));
  }

  static CornerRequest http(String path, String expected, UnaryOperator<HttpRequest.Builder> form) {
    return new CornerRequest(
        path,
        expected,
        node -> send(node.client(), form.apply(node.client().request(path).timeout(TIMEOUT))));
  }

  static CornerRequest frame(Code code, MessageLite.Builder message) {
    Frame frame = Frame.of(code, message.build());
    return new CornerRequest(code.name(), "frame ok", node -> send(node, frame));
  }

  CornerRequest expecting(String other) {
    return new CornerRequest(name, other, sender);
  }

  String answerOf(NodeProcess node) {
    try {
      return sender.apply(node);
    } catch (UncheckedIOException e) {
      return "no response: " + e.getMessage();
    }
  }

  /** Repeats the request until it has the expected answer, because a busy node can reject it. */
  void complete(NodeProcess node) {
    Waiting.that(name + " is answered with " + expected)
        .until(() -> answerOf(node), answer -> answer.contains(expected));
  }

  private static String send(StoreClient client, HttpRequest.Builder request) {
    NodeResponse response =
        client.send(
            request,
            head ->
                head.statusCode() < 400
                    ? BodySubscribers.replacing(new byte[0])
                    : BodySubscribers.ofByteArray());
    return response.status() + " " + response.body().strip();
  }

  private static String send(NodeProcess node, Frame request) {
    try {
      Frame response = FrameConnection.ask(new Node("127.0.0.1", node.pbPort()), request);
      return "frame " + (response.isError() ? response.errorText() : "ok");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
