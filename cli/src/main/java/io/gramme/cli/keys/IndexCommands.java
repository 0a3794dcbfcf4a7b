package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Table;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The commands for indexes on fields of JSON values. */
public final class IndexCommands {

  private static final Argument BUCKET = Argument.one("BUCKET", "The bucket of the values.");
  private static final Argument INDEX =
      Argument.one("INDEX", "NAME_bin for strings, or NAME_int for integers.");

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
        "Declares an index, or changes its field. It includes the values that exist. The command returns when all reachable members have built it.",
        "index add people city_bin /address/city",
        List.of(
            BUCKET, INDEX, Argument.one("FIELD", "A JSON Pointer, such as /age or /address/city.")),
        (session, parsed) ->
            done(
                indexes(session, parsed)
                    .add(Map.of(nameOf(parsed), parsed.arguments().get(2)))
                    .get(0)),
        Action::confirmation);
  }

  private static Action list() {
    return Action.of(
        "list",
        "Shows the declared indexes of a bucket, and whether they are built.",
        "index list people",
        List.of(BUCKET),
        (session, parsed) -> NodeResponse.of(indexes(session, parsed).list()),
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
      String state =
          each.path("built").asBoolean()
              ? "built"
              : "building at " + BucketIndexes.names(each.path("building"));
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
