package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.hc.core5.http.HttpStatus;

/** Prints a line for each key of a {@code get}, in the order of the arguments. */
record SeveralKeys(NodeSession session, ParsedArguments parsed) {

  /** Fails if a key has no value, or cannot be read. */
  NodeResponse print() {
    List<ObjectPath> left =
        parsed.arguments().stream()
            .map(it ->
                ObjectPath.ofKey(
                    it, KeyCommands.typeOf(parsed), parsed.has(KeyCommands.ENCODED.name())))
            .toList();
    FailoverSession ring = new FailoverSession(session, false);
    List<Integer> failures = new ArrayList<>();
    try (ResultLines lines = new ResultLines(session.console(), parsed)) {
      while (!left.isEmpty()) {
        ObjectPath bucket = new ObjectPath(left.get(0).type(), left.get(0).bucket(), "");
        List<TextNode> keys =
            left.stream()
                .takeWhile(it -> it.bucket().equals(bucket.bucket()))
                .map(it -> TextNode.valueOf(it.key()))
                .toList();
        List<ObjectNode> results =
            new BatchRequests(ring, bucket, KeyCommands.query(parsed, "encoded=true"))
                .send("get", keys);
        lines.print(results);
        results.stream()
            .map(it -> it.path("status").asInt())
            .filter(status -> status >= HttpStatus.SC_CLIENT_ERROR)
            .forEach(failures::add);
        left = left.subList(results.size(), left.size());
      }
    }
    return failures.isEmpty()
        ? NodeResponse.printed()
        : NodeResponse.printed(
            Collections.max(failures),
            "There is no value for %d of %d keys. Each line has the status of its key."
                .formatted(failures.size(), parsed.arguments().size()));
  }
}
