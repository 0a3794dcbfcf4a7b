package io.gramme.cli.keys;

import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.index.IndexName;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.util.List;

/** The command that finds keys by an index. */
public final class QueryCommand {

  private static final Option TERMS =
      Option.flag("--terms", "Print the term and a tab before each key.");
  private static final Option REGEX =
      new Option("--regex", "EXPRESSION", "Keep only the terms that contain a match.");
  private static final Option LIMIT = new Option("--limit", "N", "Print only the first N results.");

  private static final Option VALUES =
      Option.flag("--values", "Print each result with its values, as JSON Lines.");
  private static final Option COUNT = Option.flag("--count", "Print only the number of results.");

  private static final Option ORDER =
      new Option("--order", "asc|desc", "With desc, print the highest terms first.");

  private QueryCommand() {}

  public static Action action() {
    return Action.of(
            "query",
            "Finds the keys with a term, or with terms in a range, ordered by term and key. It"
                + " fails if it cannot return all of them.",
            "query orders customer_bin 13047",
            List.of(
                Argument.one("BUCKET", "The bucket of the keys."),
                Argument.one(
                    "INDEX",
                    "NAME_bin, NAME_int, NAME_num, NAME_text, '$key', or '$bucket' for all keys."),
                Argument.optional("TERM", "The term, or the first one of a range."),
                Argument.optional("TO", "The last term of the range.")),
            QueryCommand::query,
            BucketCommands::countLine)
        .withExample("query orders customer_bin 13047 --values")
        .withExample("query orders date_bin 2011-03-01 2011-03-31 --terms --limit 20")
        .withExample("query orders quantity_num 0 1e9 --order desc --limit 10")
        .with(KeyCommands.TYPE, VALUES, COUNT, TERMS, REGEX, ORDER, LIMIT, Listing.OUTPUT_FILE)
        .with(KeyCommands.READ_QUORUM, KeyCommands.TIMEOUT, KeyCommands.ENCODED);
  }

  private static NodeResponse query(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    if (parsed.has(COUNT.name())) return count(session, parsed);
    if (parsed.has(VALUES.name())) return values(session, parsed);
    Listing listing = new Listing(session, parsed, source(parsed));
    NodeResponse response = listing.print();
    if (response.isDone() && listing.isEmpty()) explainEmptyResult(session, parsed);
    return response;
  }

  private static NodeResponse count(NodeSession session, ParsedArguments parsed) {
    for (Option other : List.of(VALUES, TERMS, Listing.OUTPUT_FILE))
      if (parsed.has(other.name()))
        throw new IllegalArgumentException("--count and " + other.name() + " exclude each other");
    long count = results(session, parsed).count(limit(parsed), session.console().meter());
    if (count == 0) explainEmptyResult(session, parsed);
    return NodeResponse.of(NodeSession.document().put("count", count));
  }

  private static NodeResponse values(NodeSession session, ParsedArguments parsed) {
    QueryResults results = results(session, parsed);
    long limit = limit(parsed);
    try (ResultLines lines = new ResultLines(session.console(), parsed)) {
      while (results.hasNext() && lines.count() < limit)
        lines.print(results.nextValues(limit - lines.count()));
      if (lines.count() == 0) explainEmptyResult(session, parsed);
    }
    return NodeResponse.printed();
  }

  private static QueryResults results(NodeSession session, ParsedArguments parsed) {
    return new QueryResults(
        new FailoverSession(session, false), source(parsed).path(), "The query has failed");
  }

  private static void explainEmptyResult(NodeSession session, ParsedArguments parsed) {
    boolean isEncoded = parsed.has(KeyCommands.ENCODED.name());
    new EmptyQuery(
            new AdvisoryReads(session),
            ObjectPath.parse(parsed.first(), KeyCommands.typeOf(parsed), isEncoded),
            index(parsed),
            KeyCommands.query(parsed, "max_results=1"))
        .note()
        .ifPresent(session.console()::errorLine);
  }

  private static Listing.Source source(ParsedArguments parsed) {
    // In $key and $bucket, the term is the key.
    boolean hasTerms =
        parsed.has(TERMS.name()) && !parsed.has(VALUES.name()) && !parsed.second().startsWith("$");
    String regex =
        parsed
            .option(REGEX.name())
            .map(it -> "&term_regex=" + ObjectPath.encoded(it, false))
            .orElse("");
    return new Listing.Source(
        path(parsed, hasTerms)
            + KeyCommands.queryOfQuorum(parsed, "return_terms=" + hasTerms + regex + order(parsed)),
        "max_results",
        hasTerms ? "results" : "keys",
        limit(parsed));
  }

  private static String order(ParsedArguments parsed) {
    return switch (parsed.option(ORDER.name()).orElse("asc")) {
      case "asc" -> "";
      case "desc" -> "&order=desc";
      default -> throw new IllegalArgumentException("--order is asc or desc");
    };
  }

  private static IndexName index(ParsedArguments parsed) {
    return IndexName.parse(bytes(parsed.second(), parsed))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "The name of an index ends in _bin, _int, _num or _text, as in %s_bin."
                    .formatted(new Excerpt(parsed.second()))));
  }

  private static Blob bytes(String argument, ParsedArguments parsed) {
    return PercentCode.decode(ObjectPath.encoded(argument, parsed.has(KeyCommands.ENCODED.name())));
  }

  private static String path(ParsedArguments parsed, boolean hasTerms) {
    boolean isEncoded = parsed.has(KeyCommands.ENCODED.name());
    ObjectPath bucket = KeyCommands.bucketOf("query", parsed);
    StringBuilder path = new StringBuilder(bucket.indexesPath());
    for (String part : indexAndTerms(parsed, hasTerms)) {
      path.append('/').append(ObjectPath.encoded(part, isEncoded));
    }
    // A node ignores one slash at the end, which would drop an empty term.
    return path.charAt(path.length() - 1) == '/' ? path + "/" : path.toString();
  }

  private static List<String> indexAndTerms(ParsedArguments parsed, boolean hasTerms) {
    List<String> arguments = parsed.arguments();
    List<String> parts = arguments.subList(1, arguments.size());
    String index = parts.get(0);
    if (index(parsed).equals(IndexName.BUCKET)) return List.of(index, "_");
    if (parts.size() == 1)
      throw new IllegalArgumentException("query needs a term after the index '" + index + "'");
    // Only a range returns its terms.
    return parts.size() == 2 && hasTerms ? List.of(index, parts.get(1), parts.get(1)) : parts;
  }

  private static long limit(ParsedArguments parsed) {
    if (!parsed.has(LIMIT.name())) return Listing.NO_LIMIT;
    String text = parsed.option(LIMIT.name()).orElseThrow();
    if (text.matches("[1-9][0-9]{0,17}")) return Long.parseLong(text);
    throw new IllegalArgumentException("--limit is a number above 0, not " + text);
  }
}
