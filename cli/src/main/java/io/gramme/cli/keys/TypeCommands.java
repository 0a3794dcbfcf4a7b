package io.gramme.cli.keys;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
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
import io.gramme.cli.terminal.JsonOutline;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.DataType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The commands for bucket types and for the properties of types and buckets. */
public final class TypeCommands {

  private static final Option RESET =
      Option.flag("--reset", "Reset the bucket to the properties of its type.");
  private static final Option FORCE =
      Option.flag(
          "--force",
          "Turn siblings off or on although there are keys. Siblings are lost, and replaced or"
              + " deleted values can return.");
  private static final Option WAIT =
      new Option("--wait", "SECONDS", "Time for the replicas of a consistent type to enrol (60).");
  private static final String CREATE = "create";
  private static final ObjectMapper JSON = new ObjectMapper();

  private TypeCommands() {}

  public static List<Action> all() {
    return List.of(types(), properties());
  }

  private static Action types() {
    return Action.of(
            "types",
            "Lists the bucket types, or creates one: create TYPE and its properties.",
            "types",
            List.of(Argument.any("create TYPE NAME=VALUE", "The new type and its properties.")),
            TypeCommands::listOrCreate,
            tree ->
                tree.has("types") ? TypeTable.lines(tree.path("types")) : Action.confirmation(tree))
        .withExample("types create carts n_val=3 allow_mult=true")
        .withExample("types create names gramme_consistent=true")
        .with(WAIT);
  }

  private static Action properties() {
    return Action.of(
            "props",
            "Shows the properties of a bucket, or of a type if no bucket is given. With NAME=VALUE"
                + " it changes them.",
            "props tour",
            List.of(Argument.any("BUCKET NAME=VALUE", "The bucket and the changes.")),
            TypeCommands::showOrChange,
            tree ->
                tree.has("props")
                    ? new JsonOutline(tree.path("props")).lines()
                    : Action.confirmation(tree))
        .withExample("props tour w=3 gramme_expires_in=3600")
        .with(KeyCommands.TYPE, RESET, FORCE, KeyCommands.ENCODED);
  }

  private static NodeResponse listOrCreate(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    if (parsed.arguments().isEmpty()) return show(session, "/admin/bucket-types");
    if (!parsed.first().equals(CREATE) || parsed.arguments().size() < 2)
      throw new IllegalArgumentException("types, or types create TYPE NAME=VALUE");
    List<String> changes = parsed.arguments().subList(2, parsed.arguments().size());
    String type = ObjectPath.parse("", parsed.second(), false).type();
    ObjectNode properties = properties(changes);
    ObjectRequest request = ObjectRequest.of("POST", "/types/" + type);
    EnrolmentWait wait = new EnrolmentWait(session, waitOf(parsed));
    NodeResponse created =
        store(session, request, properties, "Created the bucket type " + parsed.second());
    return created.isDone() && isConsistent(properties) ? afterEnrolment(created, wait) : created;
  }

  private static Duration waitOf(ParsedArguments parsed) {
    String seconds = parsed.option(WAIT.name()).orElse("60");
    if (seconds.matches("[0-9]{1,6}")) return Duration.ofSeconds(Long.parseLong(seconds));
    throw new IllegalArgumentException("--wait is a number of seconds, not " + seconds);
  }

  private static boolean isConsistent(ObjectNode properties) {
    return properties.path("gramme_consistent").asBoolean()
        || properties.path("consistent").asBoolean();
  }

  /** The type exists whatever the wait shows, so the command has succeeded. */
  private static NodeResponse afterEnrolment(NodeResponse created, EnrolmentWait wait) {
    List<String> obstacles = wait.obstacles();
    List<String> sentences = new ArrayList<>(Action.confirmation(created.tree()));
    sentences.addAll(obstacles.isEmpty() ? List.of("All its replicas vote.") : obstacles);
    ObjectNode result = created.tree().deepCopy();
    result.put("done", String.join(" ", sentences)).put("enrolled", obstacles.isEmpty());
    return NodeResponse.of(result);
  }

  private static NodeResponse showOrChange(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    List<String> arguments = parsed.arguments();
    boolean namesBucket = !arguments.isEmpty() && !arguments.get(0).contains("=");
    ObjectPath objectPath =
        ObjectPath.parse(
            namesBucket ? parsed.first() : "",
            KeyCommands.typeOf(parsed),
            parsed.has(KeyCommands.ENCODED.name()));
    String path = objectPath.propertiesPath();
    List<String> changes = arguments.subList(namesBucket ? 1 : 0, arguments.size());
    String target = parsed.has(FORCE.name()) ? path + "?force=true" : path;
    if (parsed.has(RESET.name())) return reset(session, target, changes);
    if (changes.isEmpty()) return show(session, path);
    return store(session, ObjectRequest.of("PUT", target), properties(changes), "Changed");
  }

  private static NodeResponse show(NodeSession session, String path)
      throws NodeUnreachableException {
    ObjectResponse response = session.exchange(ObjectRequest.of("GET", path));
    response.warnings().forEach(it -> session.console().errorLine("Warning: " + it + "."));
    return NodeResponse.of(response);
  }

  private static NodeResponse reset(NodeSession session, String path, List<String> changes)
      throws NodeUnreachableException {
    if (!changes.isEmpty())
      throw new IllegalArgumentException(
          "--reset takes no NAME=VALUE; set the properties after it");
    return reset(session, path);
  }

  /** Resets the properties at a path, and prints what the bucket loses. */
  static NodeResponse reset(NodeSession session, String path) throws NodeUnreachableException {
    return result(
        session,
        session.exchange(ObjectRequest.of("DELETE", path)),
        "It has the properties of its type again");
  }

  /**
   * Sends properties, and prints the warnings of the node to the error stream.
   *
   * @param done the sentence for a success, without its full stop
   */
  private static NodeResponse store(
      NodeSession session, ObjectRequest request, ObjectNode properties, String done)
      throws NodeUnreachableException {
    String body = NodeSession.document().set("props", properties).toString();
    ObjectResponse response =
        session.exchange(
            request
                .with("Content-Type", "application/json")
                .with(body.getBytes(StandardCharsets.UTF_8)));
    return result(session, response, done);
  }

  private static NodeResponse result(NodeSession session, ObjectResponse response, String done) {
    if (!response.isDone()) return NodeResponse.of(response);
    List<String> warnings = response.warnings();
    if (warnings.isEmpty()) return NodeResponse.of(NodeSession.document("done", done + "."));
    ObjectNode result = NodeSession.document("done", done + ", but see the warnings.");
    for (String warning : warnings) {
      session.console().errorLine("Warning: " + warning + ".");
      result.withArrayProperty("warnings").add(warning);
    }
    return NodeResponse.of(result);
  }

  /**
   * Converts {@code n_val=3} to a number, {@code allow_mult=true} to a boolean, {@code
   * precommit=[]} to an empty list, {@code gramme_indexes} to an object, the rest to texts.
   */
  private static ObjectNode properties(List<String> changes) {
    ObjectNode properties = NodeSession.document();
    for (String each : changes) {
      int equals = each.indexOf('=');
      if (equals < 1)
        throw new IllegalArgumentException("NAME=VALUE, not " + each + meaningOf(each));
      String name = each.substring(0, equals);
      if (properties.has(name)) throw new IllegalArgumentException(name + " stands more than once");
      properties.set(name, value(name, each.substring(equals + 1)));
    }
    return properties;
  }

  /** The advice for a word that stands for a property; empty for other words. */
  private static String meaningOf(String word) {
    if (word.matches("(gramme_)?consistent")) return ". Did you mean gramme_consistent=true?";
    return DataType.parse(word).filter(DataType::isForKeys).isPresent()
        ? ". Did you mean datatype=" + word + "?"
        : "";
  }

  private static JsonNode value(String name, String text) {
    if (!name.equals(BucketProperties.INDEXES) && !text.matches("-?[0-9.]+|true|false|null|\\[]"))
      return TextNode.valueOf(text);
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return TextNode.valueOf(text);
    }
  }
}
