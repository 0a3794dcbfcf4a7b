package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.CharMatcher;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.StandardOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Prints a list that a node returns in pages: names, or pairs of a term and a key. It holds one
 * page, so the length of the list has no limit. Used once.
 */
final class Listing {

  static final Option OUTPUT_FILE = new Option("-o", "FILE", "Write the list to this file.");
  static final long NO_LIMIT = Long.MAX_VALUE;

  private static final int PAGE_SIZE = 1_000;
  private static final String INCOMPLETE =
      "The list is not complete: some partitions could not be read from a quorum of replicas.";
  private static final String REPLACEMENT = "\uFFFD";

  /**
   * Some reader of lines ends a line at each of these. A shell drops NUL, and gets another name.
   */
  private static final CharMatcher LINE_ENDS =
      CharMatcher.anyOf("\n\r\0\013\f\034\035\036\u0085\u2028\u2029");

  private static final CharMatcher CELL_ENDS = LINE_ENDS.or(CharMatcher.is('\t'));

  /**
   * The request for a list.
   *
   * @param path with a query, to which each page adds its parameters
   * @param sizeParameter the name of the parameter with the size of a page
   * @param field the name of the list in a page
   * @param limit the highest number of items to print
   */
  record Source(String path, String sizeParameter, String field, long limit) {}

  private final NodeSession session;
  private final Console console;
  private final ParsedArguments parsed;
  private final Source source;
  private final boolean isEncoded;
  private final boolean isJson;

  /** Whether a terminal shows the list, whose writer escapes each separator in a name. */
  private final boolean isEscaped;

  private long pageSize = PAGE_SIZE;
  private boolean hasPages;
  private long count;
  private long invalidNames;
  private long omitted;

  Listing(NodeSession session, ParsedArguments parsed, Source source) {
    this.session = session;
    this.console = session.console();
    this.parsed = parsed;
    this.source = source;
    this.isEncoded = parsed.has(KeyCommands.ENCODED.name());
    this.isJson = parsed.has("--json");
    this.isEscaped = console.screen().ofOut() && !parsed.has(OUTPUT_FILE.name());
  }

  /** Returns a failure unless it has printed the whole list. */
  NodeResponse print() throws NodeUnreachableException {
    Optional<String> file = parsed.option(OUTPUT_FILE.name());
    if (file.isEmpty()) return pages(console.out());
    try (OutputStream target = Files.newOutputStream(Path.of(file.get()));
        PrintWriter lines = new PrintWriter(target, false, StandardCharsets.UTF_8)) {
      NodeResponse response = pages(lines);
      if (lines.checkError()) throw new IOException("the write is incomplete");
      return response;
    } catch (IOException e) {
      throw new IllegalArgumentException(file.get() + " cannot be written: " + e.getMessage(), e);
    }
  }

  /** Whether it has printed no item. */
  boolean isEmpty() {
    return count == 0;
  }

  private NodeResponse pages(PrintWriter output) throws NodeUnreachableException {
    String continuation = "";
    boolean isComplete = true;
    do {
      NodeResponse page = page(continuation);
      if (!page.isDone()) return hasPages ? incomplete(page, output) : page;
      if (isJson && !hasPages) output.print("{\"" + source.field() + "\":[");
      hasPages = true;
      page.tree().path(source.field()).forEach(each -> write(each, output));
      isComplete &= page.tree().path("complete").asBoolean(true);
      console.progress(count + " " + source.field());
      if (output.checkError()) return unwritten();
      continuation = page.tree().path("continuation").asText("");
    } while (!continuation.isEmpty() && count < source.limit());
    console.endProgress();
    if (!isComplete)
      return incomplete(NodeResponse.text(HttpStatus.SC_SERVICE_UNAVAILABLE, INCOMPLETE), output);
    if (isJson) output.println("],\"complete\":true}");
    if (output.checkError()) return unwritten();
    reportInvalidNames();
    if (omitted == 0) return NodeResponse.printed();
    return NodeResponse.printed(
        HttpStatus.SC_CONFLICT,
        "The list lacks %d of %d results, because a line break or another separator in a name would look like a further name. Add --encoded or --json."
            .formatted(omitted, count));
  }

  private NodeResponse unwritten() {
    console.endProgress();
    if (StandardOutput.isPipe()) return NodeResponse.printed();
    return NodeResponse.printed(HttpStatus.SC_CONFLICT, "The list cannot be written completely.");
  }

  /** Reads a page, and a smaller one if long terms and keys exceed the limit of a response. */
  private NodeResponse page(String continuation) throws NodeUnreachableException {
    String from = continuation.isEmpty() ? "" : "&continuation=" + encoded(continuation);
    while (true) {
      long size = Math.min(pageSize, source.limit() - count);
      NodeResponse page =
          get(source.path() + "&encoded=true&" + source.sizeParameter() + "=" + size + from);
      if (page.isDone() && !page.tree().path(source.field()).isArray())
        return NodeResponse.text(
            HttpStatus.SC_CONFLICT,
            "The response of the node has no list of " + source.field() + ".");
      if (page.status() != HttpStatus.SC_REQUEST_TOO_LONG || size == 1) return page;
      pageSize = size / 2;
    }
  }

  /** Returns a failure after the first page as a response, so that the JSON document is closed. */
  private NodeResponse get(String path) throws NodeUnreachableException {
    try {
      return NodeResponse.of(session.exchange(ObjectRequest.of("GET", path)));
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

  private void write(JsonNode item, PrintWriter output) {
    if (isJson && count > 0) output.print(',');
    if (item.isObject()) item.properties().forEach(pair -> writePair(pair, output));
    else if (isJson) output.printf("%s", TextNode.valueOf(shown(item.asText())));
    else writeName(shown(item.asText()), output);
    count++;
  }

  private void writeName(String name, PrintWriter output) {
    if (isEscaped || LINE_ENDS.matchesNoneOf(name)) output.println(name);
    else omitted++;
  }

  private void writePair(Map.Entry<String, JsonNode> pair, PrintWriter output) {
    String term = shown(pair.getKey());
    String key = shown(pair.getValue().asText());
    if (isJson) output.printf("{%s:%s}", TextNode.valueOf(term), TextNode.valueOf(key));
    else if (isEscaped || CELL_ENDS.matchesNoneOf(term + key)) output.printf("%s\t%s%n", term, key);
    else omitted++;
  }

  private String shown(String name) {
    if (isEncoded) return name;
    String text = URLDecoder.decode(name, StandardCharsets.UTF_8);
    if (text.contains(REPLACEMENT) && !encoded(text).equals(name)) invalidNames++;
    return text;
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
