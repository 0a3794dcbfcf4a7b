package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.terminal.Table;
import io.gramme.core.index.FieldSurvey;
import io.gramme.core.index.IndexName;
import io.gramme.core.model.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands for indexes on fields of JSON values. */
public final class IndexCommands {

  private static final Argument BUCKET = Argument.one("BUCKET", "The bucket of the values.");
  private static final Argument INDEX =
      Argument.one(
          "INDEX",
          "NAME_bin for exact strings, NAME_text for strings in any case, NAME_num for numbers, or NAME_int for integers.");
  private static final Option WAIT =
      new Option("--wait", "SECONDS", "Time for the build and the count (3600).");
  private static final Option SAMPLE =
      new Option("--sample", "N", "Count the terms of only N values (default: all).");

  private IndexCommands() {}

  public static Action action() {
    return Action.printing(
            "index",
            "Declares, lists and removes indexes on fields of JSON values.",
            "index list people",
            List.of(),
            (session, parsed) -> {
              throw new IllegalArgumentException(
                  "index needs add, list or remove; see index --help");
            })
        .withSubcommands(
            Stream.of(add(), list(), remove())
                .map(it -> it.with(KeyCommands.TYPE, KeyCommands.ENCODED))
                .toArray(Action[]::new));
  }

  private static Action add() {
    return Action.of(
            "add",
            "Declares an index, or changes its field. It includes the values that exist. The command waits for the build, and counts the values with a term.",
            "index add people city_bin /address/city",
            List.of(
                BUCKET,
                INDEX,
                Argument.one("FIELD", "A JSON Pointer, such as /age or /address/city.")),
            IndexCommands::declare,
            IndexCommands::declared)
        .withExample("index add articles price_num /price")
        .with(WAIT, SAMPLE);
  }

  private static NodeResponse declare(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    String field = parsed.arguments().get(2);
    long maxValues = number(parsed, SAMPLE).orElse(Long.MAX_VALUE);
    Deadline deadline =
        Deadline.after(
            number(parsed, WAIT).map(Duration::ofSeconds).orElse(BucketIndexes.WAIT),
            System::nanoTime);
    BucketIndexes indexes = indexes(session, parsed);
    ObjectNode result =
        NodeSession.document("done", indexes.add(Map.of(nameOf(parsed), field), deadline).get(0));
    if (maxValues == 0) return NodeResponse.of(result);

    FieldSurvey survey = new FieldSurvey(IndexName.of(nameOf(parsed)), field);
    Optional<String> gap =
        new BucketSurvey(session, indexes.bucket(), survey).run(maxValues, deadline);
    gap.ifPresent(
        why -> session.console().errorLine("Warning: not all values are counted: " + why));
    result
        .put("counted_all", gap.isEmpty())
        .put("values", survey.values())
        .put("with_term", survey.withTerm());
    survey
        .withoutTerm()
        .forEach((why, count) ->
            result.withObjectProperty("without_term").put(Ascii.toLowerCase(why.name()), count));
    SurveyText text = new SurveyText(survey);
    if (gap.isEmpty() || survey.values() > 0) text.counts().forEach(result.putArray("notes")::add);
    text.warning().ifPresent(session.console()::errorLine);
    return NodeResponse.of(result);
  }

  private static List<String> declared(JsonNode result) {
    return Stream.concat(
            Action.confirmation(result).stream(),
            result.path("notes").valueStream().map(JsonNode::asText))
        .toList();
  }

  private static Optional<Long> number(ParsedArguments parsed, Option option) {
    Optional<String> text = parsed.option(option.name());
    if (text.isEmpty() || text.get().matches("[0-9]{1,9}")) return text.map(Long::valueOf);
    throw new IllegalArgumentException(option.name() + " is a whole number, not " + text.get());
  }

  private static Action list() {
    return Action.of(
        "list",
        "Shows the declared indexes of a bucket, and whether they are built.",
        "index list people",
        List.of(BUCKET),
        (session, parsed) -> NodeResponse.of(indexes(session, parsed).listWithWarnings()),
        IndexCommands::table);
  }

  private static Action remove() {
    return Action.of(
        "remove",
        "Removes a declared index. The values stay.",
        "index remove people city_bin",
        List.of(BUCKET, INDEX),
        (session, parsed) -> {
          indexes(session, parsed).remove(nameOf(parsed));
          return done("Removed the index " + nameOf(parsed) + ". The members delete its entries.");
        },
        Action::confirmation);
  }

  private static BucketIndexes indexes(NodeSession session, ParsedArguments parsed) {
    return new BucketIndexes(session, KeyCommands.bucketOf("index", parsed));
  }

  private static String nameOf(ParsedArguments parsed) {
    return Ascii.toLowerCase(parsed.second());
  }

  private static NodeResponse done(String sentence) {
    return NodeResponse.of(NodeSession.document("done", sentence));
  }

  private static List<String> table(JsonNode tree) {
    Table table = Table.of("index", "field", "state");
    for (JsonNode each : tree.path("indexes")) {
      String building = BucketIndexes.names(each.path("building"));
      String unbuilt = building.isEmpty() ? "unknown" : "building at " + building;
      String state = each.path("built").asBoolean() ? "built" : unbuilt;
      String others = BucketIndexes.names(each.path("unreachable"));
      table =
          table.row(
              each.path("name").asText(),
              each.path("field").asText(),
              state + (others.isEmpty() ? "" : "; unreachable: " + others));
    }
    return table.rows().isEmpty()
        ? List.of("The bucket declares no index. index add declares one.")
        : table.lines();
  }
}
