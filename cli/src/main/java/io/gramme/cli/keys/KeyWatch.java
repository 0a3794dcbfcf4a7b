package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.StandardOutput;
import java.util.Arrays;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Prints the value of a key, and again after each change.
 *
 * @param read the request of one read
 * @param key the key, for messages
 * @param isJson whether each state is one line of JSON
 * @param showsSiblings whether a single value has its metadata too
 */
record KeyWatch(
    NodeSession session,
    ObjectRequest read,
    ObjectPath key,
    boolean isJson,
    boolean showsSiblings) {

  /** Returns only after a failure, an interrupt, or when the output is closed. */
  NodeResponse run() {
    FailoverSession ring = new FailoverSession(session, true);
    Optional<ObjectResponse> shown = Optional.empty();
    while (!Thread.currentThread().isInterrupted()) {
      long sent = System.nanoTime();
      ObjectResponse response = ring.send(shown.map(this::waitingAfter).orElse(read));
      boolean isUnchanged = response.status() == HttpStatus.SC_NOT_MODIFIED;
      if (!isUnchanged && !hasValue(response) && !response.isNotFound())
        return shown.isEmpty()
            ? response.refusal()
            : NodeResponse.printed(response.status(), response.text());
      if (isUnchanged || shown.filter(it -> isSame(it, response)).isPresent()) {
        ring.pauseSince(sent);
        continue;
      }
      print(response, session.console());
      if (session.console().out().checkError())
        return StandardOutput.isPipe()
            ? NodeResponse.printed()
            : NodeResponse.printed(HttpStatus.SC_CONFLICT, "The value cannot be written.");
      shown = Optional.of(response);
    }
    return NodeResponse.printed();
  }

  private ObjectRequest waitingAfter(ObjectResponse shown) {
    String wait =
        (read.path().contains("?") ? "&" : "?") + "wait=" + FailoverSession.WAIT.toMillis();
    ObjectRequest waiting =
        new ObjectRequest(read.method(), read.path() + wait, read.headers(), read.body());
    return shown
        .header("etag")
        .filter(tag -> hasValue(shown))
        .map(tag -> waiting.with("If-None-Match", tag))
        .orElse(waiting);
  }

  private static boolean hasValue(ObjectResponse response) {
    return response.isDone() || response.status() == HttpStatus.SC_MULTIPLE_CHOICES;
  }

  /** A proxy can remove the tag, for example when it compresses the value. */
  private static boolean isSame(ObjectResponse one, ObjectResponse other) {
    if (!hasValue(one) || !hasValue(other)) return hasValue(one) == hasValue(other);
    return one.header("etag").equals(other.header("etag"))
        && (one.header("etag").isPresent() || Arrays.equals(one.body(), other.body()));
  }

  private void print(ObjectResponse response, Console console) {
    if (isJson) {
      console.line(
          (hasValue(response) ? KeyContents.of(response).tree() : absent(response)).toString());
    } else if (!hasValue(response)) {
      console.errorLine(KeyCommands.absence(key));
    } else {
      KeyContents contents = KeyContents.of(response);
      contents
          .single()
          .filter(value -> !showsSiblings)
          .ifPresentOrElse(
              value -> console.value(asLine(value)), () -> contents.lines().forEach(console::line));
    }
  }

  private static ObjectNode absent(ObjectResponse response) {
    ObjectNode document = NodeSession.document("context", response.context());
    document.putArray("siblings");
    return document;
  }

  /** A line end separates the states. */
  private static byte[] asLine(byte[] value) {
    if (value.length > 0 && value[value.length - 1] == '\n') return value;
    byte[] line = Arrays.copyOf(value, value.length + 1);
    line[value.length] = '\n';
    return line;
  }
}
