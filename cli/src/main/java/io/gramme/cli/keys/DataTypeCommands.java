package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.buckets.BucketProperties;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.hc.core5.http.HttpStatus;

/** The commands that update counters, sets and maps. */
public final class DataTypeCommands {

  private static final String ADD = "add";
  private static final String REMOVE = "remove";
  private static final Option EXPIRES_IN =
      new Option(
          "--expires-in", "SECONDS", "The TTL: the key lives at least so long; 0: for ever.");

  private DataTypeCommands() {}

  public static List<Action> all() {
    return List.of(counter(), set(), map());
  }

  private static Action counter() {
    return Action.of(
            "counter",
            "Increments or decrements a counter. After an unknown outcome, read it with get before"
                + " you retry.",
            "counter increment pages/start 5 --type counters",
            List.of(
                Argument.any(
                    "increment|decrement BUCKET/KEY AMOUNT",
                    "A whole number, also a negative one.")),
            (session, parsed) -> {
              String usage = "counter increment|decrement BUCKET/KEY AMOUNT";
              require(parsed, 3, usage, "increment", "decrement");
              String amount = lastArgument(parsed, usage);
              if (!amount.matches("[-+]?[0-9]+"))
                throw new IllegalArgumentException("the amount is a whole number, not " + amount);
              ObjectNode operation = NodeSession.document();
              operation.put(parsed.first(), new BigInteger(amount));
              return update(session, parsed, "counter", operation.toString());
            },
            Action::confirmation)
        .with(KeyCommands.TYPE, EXPIRES_IN, KeyCommands.ENCODED);
  }

  private static Action set() {
    return Action.of(
            "set",
            "Adds elements to a set, or removes those that the node finds there.",
            "set add posts/post-1 news sport --type sets",
            List.of(Argument.any("add|remove BUCKET/KEY TEXT", "One or more elements.")),
            (session, parsed) -> {
              String usage =
                  "set add|remove BUCKET/KEY TEXT... To write a value: %s put BUCKET/KEY VALUE";
              require(parsed, 3, usage.formatted(Program.NAME), ADD, REMOVE);
              ObjectNode operation = NodeSession.document();
              ArrayNode elements = operation.putArray(parsed.first() + "_all");
              parsed.arguments().stream().skip(2).forEach(elements::add);
              return update(session, parsed, "set", operation.toString());
            },
            Action::confirmation)
        .withExample("set remove posts/post-1 sport --type sets")
        .with(KeyCommands.TYPE, EXPIRES_IN, KeyCommands.ENCODED);
  }

  private static Action map() {
    return Action.of(
            "map",
            "Updates the fields of a map. The name of a field ends with its type.",
            "map update users/ann '{\"update\":{\"visits_counter\":1}}' --type maps",
            List.of(
                Argument.any(
                    "update BUCKET/KEY JSON", "The operations; see docs/use/data-types.md.")),
            (session, parsed) -> {
              String usage = "map update BUCKET/KEY JSON, with the JSON in single quotes";
              require(parsed, 3, usage, "update");
              return update(session, parsed, "map", lastArgument(parsed, usage));
            },
            Action::confirmation)
        .with(KeyCommands.TYPE, EXPIRES_IN, KeyCommands.ENCODED);
  }

  private static void require(ParsedArguments parsed, int count, String usage, String... verbs) {
    List<String> arguments = parsed.arguments();
    if (arguments.size() < count || !List.of(verbs).contains(arguments.get(0)))
      throw new IllegalArgumentException("the command is " + usage);
  }

  /** The argument after the key. Further ones would have no effect. */
  private static String lastArgument(ParsedArguments parsed, String usage) {
    if (parsed.arguments().size() > 3)
      throw new IllegalArgumentException("the command is " + usage);
    return parsed.arguments().get(2);
  }

  private static NodeResponse update(
      NodeSession session, ParsedArguments parsed, String kind, String operation)
      throws NodeUnreachableException {
    ObjectPath path =
        ObjectPath.ofKey(
            parsed.second(), KeyCommands.typeOf(parsed), parsed.has(KeyCommands.ENCODED.name()));
    ObjectRequest request =
        ObjectRequest.of("POST", path.dataTypePath())
            .with("Content-Type", "application/json")
            .with(operation.getBytes(StandardCharsets.UTF_8));
    ObjectResponse response = session.exchange(KeyCommands.withTtl(request, parsed));
    if (response.isDone())
      return NodeResponse.of(NodeSession.document("done", "Updated " + path + "."));
    if (response.status() != HttpStatus.SC_FORBIDDEN) return response.refusal();
    return adviceOnType(session, KeyCommands.typeOf(parsed), kind)
        .map(advice -> NodeResponse.text(response.status(), advice))
        .orElseGet(response::refusal);
  }

  /** Empty unless the node shows that the type has no datatype. A missing grant is a 403 too. */
  private static Optional<String> adviceOnType(NodeSession session, String type, String kind) {
    Map<String, String> kinds = kindsOfTypes(session);
    if (!"".equals(kinds.get(type))) return Optional.empty();
    List<String> fitting =
        kinds.keySet().stream().filter(name -> kinds.get(name).equals(kind)).toList();
    String remedy =
        fitting.isEmpty()
            ? "Create a type for %1$ss, and name it with --type: %2$s types create %1$ss datatype=%1$s"
                .formatted(kind, Program.NAME)
            : "Name a type for %ss with --type: %s".formatted(kind, String.join(", ", fitting));
    return Optional.of("The bucket type " + type + " has no datatype. " + remedy);
  }

  /** The datatype of each type, or an empty text. No types if the node does not show them. */
  private static Map<String, String> kindsOfTypes(NodeSession session) {
    Map<String, String> kinds = new TreeMap<>();
    try {
      for (JsonNode each : session.brief().get("/admin/bucket-types").tree().path("types"))
        kinds.put(
            each.path("name").asText(),
            each.path("props").path(BucketProperties.DATA_TYPE).asText());
    } catch (NodeUnreachableException e) {
      // The refusal of the update decides the exit code.
    }
    return kinds;
  }
}
