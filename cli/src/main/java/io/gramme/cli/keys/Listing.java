package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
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
import java.util.ArrayList;
import java.util.List;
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
  private static final String OMITTED =
      "The list lacks %d of %d results that would look like other names, because they have a separator, such as a line break, or are no UTF-8. Add --encoded.";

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
    if (omitted > 0)
      return incomplete(
          NodeResponse.text(HttpStatus.SC_CONFLICT, OMITTED.formatted(omitted, count)), output);
    if (isJson) output.println("],\"complete\":true}");
    if (output.checkError()) return unwritten();
    reportInvalidNames();
    return NodeResponse.printed();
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
    List<String> names = new ArrayList<>();
    if (item.isObject())
      item.properties().forEach(it -> names.addAll(List.of(it.getKey(), it.getValue().asText())));
    else names.add(item.asText());
    List<String> shown = names.stream().map(this::shown).toList();
    boolean isText = names.stream().allMatch(this::isText);
    if (!isText && isEscaped) invalidNames++;
    CharMatcher ends = item.isObject() ? CELL_ENDS : LINE_ENDS;
    boolean isExact = isText && (isJson || shown.stream().allMatch(ends::matchesNoneOf));
    if (!isEscaped && !isExact) omitted++;
    else if (!isJson) output.println(String.join("\t", shown));
    else
      output.print(
          (count > omitted ? "," : "")
              + (item.isObject()
                  ? "{%s:%s}"
                      .formatted(TextNode.valueOf(shown.get(0)), TextNode.valueOf(shown.get(1)))
                  : TextNode.valueOf(shown.get(0))));
    count++;
  }

  private String shown(String name) {
    return isEncoded ? name : URLDecoder.decode(name, StandardCharsets.UTF_8);
  }

  /** Whether no byte of a name is replaced in its shown form. */
  private boolean isText(String name) {
    return isEncoded
        || Utf8.isWellFormed(
            URLDecoder.decode(name, StandardCharsets.ISO_8859_1)
                .getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
