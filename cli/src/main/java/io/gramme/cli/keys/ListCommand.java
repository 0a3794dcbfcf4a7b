package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.terminal.Console;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/** The command that lists buckets and keys. It reads pages, so the number of names has no limit. */
public final class ListCommand {

  private static final int PAGE_SIZE = 1_000;
  private static final String INCOMPLETE =
      "The list is not complete: some partitions could not be read.";
  private static final String REPLACEMENT = "\uFFFD";
  private static final Option OUTPUT_FILE =
      new Option("-o", "FILE", "Write the names to this file.");

  private final Console console;
  private final boolean isEncoded;
  private final boolean isJson;
  private long count;
  private long invalidNames;

  private ListCommand(Console console, ParsedArguments parsed) {
    this.console = console;
    this.isEncoded = parsed.has(KeyCommands.ENCODED.name());
    this.isJson = parsed.has("--json");
  }

  public static Action list() {
    return Action.of(
            "ls",
            "Lists the keys of a bucket, or the buckets with keys. It reads all partitions, so do"
                + " not use it in requests of an application.",
            "ls tour",
            List.of(Argument.optional("BUCKET", "Default: list the buckets of the type.")),
            (session, parsed) -> new ListCommand(session.console(), parsed).list(session, parsed),
            tree -> List.of())
        .withExample("ls --type siblings carts -o keys.txt")
        .with(KeyCommands.TYPE, OUTPUT_FILE, KeyCommands.ENCODED);
  }

  private NodeResponse list(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    String bucket = parsed.arguments().isEmpty() ? "" : parsed.first();
    ObjectPath objectPath = ObjectPath.parse(bucket, KeyCommands.typeOf(parsed), false);
    if (!objectPath.key().isEmpty())
      throw new IllegalArgumentException("ls needs BUCKET, not " + bucket);
    Optional<String> file = parsed.option(OUTPUT_FILE.name());
    if (file.isEmpty()) return pages(session, objectPath, console.out());
    try (OutputStream target = Files.newOutputStream(Path.of(file.get()));
        PrintWriter lines = new PrintWriter(target, false, StandardCharsets.UTF_8)) {
      NodeResponse response = pages(session, objectPath, lines);
      if (lines.checkError()) throw new IOException("the write is incomplete");
      return response;
    } catch (IOException e) {
      throw new IllegalArgumentException(file.get() + " cannot be written: " + e.getMessage(), e);
    }
  }

  private NodeResponse pages(NodeSession session, ObjectPath objectPath, PrintWriter output)
      throws NodeUnreachableException {
    boolean isBucket = !objectPath.bucket().isEmpty();
    String path =
        isBucket
            ? objectPath.keysPath() + "?keys=true"
            : objectPath.bucketsPath() + "?buckets=true";
    String field = isBucket ? "keys" : "buckets";
    String continuation = "";
    boolean isComplete = true;
    boolean hasPages = false;
    do {
      String from = continuation.isEmpty() ? "" : "&continuation=" + encoded(continuation);
      NodeResponse page = page(session, path + "&encoded=true&max=" + PAGE_SIZE + from, hasPages);
      if (!page.isDone()) return hasPages ? incomplete(page, output) : page;
      if (isJson && !hasPages) output.print("{\"" + field + "\":[");
      hasPages = true;
      page.tree().path(field).forEach(each -> write(each, output));
      isComplete &= page.tree().path("complete").asBoolean(true);
      console.progress(count + " " + field);
      // The reader closed the pipe, as head does.
      if (output.checkError()) return NodeResponse.printed();
      continuation = page.tree().path("continuation").asText("");
    } while (!continuation.isEmpty());
    console.endProgress();
    if (!isComplete)
      return incomplete(NodeResponse.text(HttpStatus.SC_SERVICE_UNAVAILABLE, INCOMPLETE), output);
    if (isJson) output.println("],\"complete\":true}");
    output.flush();
    reportInvalidNames();
    return NodeResponse.printed();
  }

  /** Returns a failure after the first page as a response, so that the JSON document is closed. */
  private static NodeResponse page(NodeSession session, String path, boolean hasPages)
      throws NodeUnreachableException {
    try {
      return session.get(path);
    } catch (NodeUnreachableException e) {
      if (hasPages) return NodeResponse.failed(e);
      throw e;
    }
  }

  private void reportInvalidNames() {
    if (invalidNames > 0)
      console.errorLine(invalidNames + " names are no UTF-8: --encoded shows their bytes");
  }

  /** Closes the JSON document of an incomplete list. */
  private NodeResponse incomplete(NodeResponse page, PrintWriter output) {
    String reason = String.join("; ", page.reasons());
    console.endProgress();
    if (isJson) output.printf("],\"complete\":false,\"error\":%s}%n", TextNode.valueOf(reason));
    output.flush();
    reportInvalidNames();
    return NodeResponse.printed(page.status(), reason);
  }

  private void write(JsonNode name, PrintWriter output) {
    String text = isEncoded ? name.asText() : decoded(name.asText());
    if (isJson) output.printf("%s%s", count == 0 ? "" : ",", TextNode.valueOf(text));
    else output.println(text);
    count++;
  }

  private String decoded(String name) {
    String text = URLDecoder.decode(name, StandardCharsets.UTF_8);
    if (text.contains(REPLACEMENT) && !encoded(text).equals(name)) invalidNames++;
    return text;
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
