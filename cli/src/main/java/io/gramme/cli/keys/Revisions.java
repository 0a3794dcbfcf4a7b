package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/** The options for the conditions and revisions of keys. */
final class Revisions {

  static final Option IF_NONE_MATCH =
      Option.flag("--if-none-match", "Write only if the key has no value.");
  static final Option IF_MATCH =
      new Option("--if-match", "REVISION", "Change the key only if it has this revision or tag.");
  static final Option PRINT =
      Option.flag("--revision", "Print only the revision; needs a consistent type.");

  private Revisions() {}

  /** Returns the request with the header for the condition in the options. */
  static ObjectRequest withCondition(ObjectRequest request, ParsedArguments parsed) {
    Optional<String> revision = parsed.option(IF_MATCH.name());
    if (revision.isEmpty())
      return parsed.has(IF_NONE_MATCH.name()) ? request.with("If-None-Match", "*") : request;
    if (parsed.has(IF_NONE_MATCH.name()))
      throw new IllegalArgumentException("--if-match and --if-none-match exclude each other");
    // An empty variable in a script must not become a write without a condition.
    String tag = revision.get().replaceFirst("^\"(.*)\"$", "$1");
    if (!tag.matches("[0-9A-Za-z-]+"))
      throw new IllegalArgumentException(
          "--if-match is a revision such as 4711, not '" + revision.get() + "'");
    return request.with("If-Match", '"' + tag + '"');
  }

  /**
   * Requires that the response to a read does not show an ordinary type.
   *
   * @throws IllegalArgumentException if it does
   */
  static void requireConsistent(ObjectResponse read) {
    boolean isOfKey = read.status() <= HttpStatus.SC_MULTIPLE_CHOICES || read.isNotFound();
    if (isOfKey && !read.isConsistent())
      throw new IllegalArgumentException("--revision needs a consistent type; name it with --type");
  }

  static boolean hasCondition(ParsedArguments parsed) {
    return parsed.has(IF_MATCH.name()) || parsed.has(IF_NONE_MATCH.name());
  }

  /** Returns a result that has only the revision of a response. */
  static NodeResponse only(ObjectResponse response) {
    long revision =
        response
            .revision()
            .orElseThrow(
                () -> new IllegalArgumentException("Stored, but the type has no revisions."));
    return NodeResponse.of(NodeSession.document().put("revision", revision));
  }

  /** Formats a revision alone, or else the sentence of a result. */
  static List<String> lines(JsonNode tree) {
    return tree.has("done") ? Action.confirmation(tree) : List.of(tree.path("revision").asText());
  }
}
