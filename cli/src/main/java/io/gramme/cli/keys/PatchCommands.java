package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.gramme.cli.terminal.LocalFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/** The commands that change a stored value at the node: renew, patch and increment. */
public final class PatchCommands {

  private static final Option PRINT = Option.flag("--print", "Print the value, as get does.");
  private static final String NUMBER = "number";

  /** A node of 0.6.0 returns a renewal without its quorum as a success with this warning. */
  private static final String NOT_EXTENDED = "the TTL may not be extended";

  private PatchCommands() {}

  public static List<Action> all() {
    return List.of(renew(), patch(), increment());
  }

  private static Action renew() {
    return Action.of(
            "renew",
            "Extends the TTL of a value. It never creates a key, undoes a write or delete, or"
                + " shortens a TTL.",
            "renew --type shop --expires-in 1800 --print sessions/4f2a",
            List.of(KeyCommands.KEY),
            PatchCommands::extend,
            new KeyCommands.ValueFormatter())
        .with(lifetime("The TTL from now (default: that of the bucket)."), PRINT)
        .with(KeyCommands.TYPE, KeyCommands.TIMEOUT, KeyCommands.ENCODED);
  }

  private static Action patch() {
    return Action.of(
            "patch",
            "Changes fields of a JSON value in a consistent type, by a JSON Merge Patch. It never"
                + " creates a key.",
            "patch --type shop sessions/4f2a '{\"language\":\"de\",\"coupon\":null}'",
            List.of(
                KeyCommands.KEY,
                Argument.one("JSON", "The fields; null removes one. Also @FILE, or - for input.")),
            PatchCommands::merge,
            new KeyCommands.ValueFormatter())
        .with(lifetime("Also renew the value."), PRINT, Revisions.IF_MATCH)
        .with(KeyCommands.TYPE, KeyCommands.TIMEOUT, KeyCommands.ENCODED);
  }

  private static Action increment() {
    return Action.of(
            "increment",
            "Adds to a number in a consistent type, and prints the sum. A key without a value"
                + " counts from 0.",
            "increment --type shop --expires-in 60 requests/ann",
            List.of(
                KeyCommands.KEY,
                Argument.optional("AMOUNT", "A whole number, also a negative one (default: 1).")),
            PatchCommands::add,
            PatchCommands::number)
        .with(lifetime("The TTL, if the command creates the key."))
        .with(KeyCommands.TYPE, KeyCommands.TIMEOUT, KeyCommands.ENCODED);
  }

  private static Option lifetime(String summary) {
    return new Option(KeyCommands.EXPIRES_IN.name(), "SECONDS", summary);
  }

  /** With {@code --print}, the value is the result, also if the renewal lacks its majority. */
  private static NodeResponse extend(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    ObjectResponse response = send(session, parsed, request(parsed));
    if (parsed.has(PRINT.name())
        && response.status() == HttpStatus.SC_SERVICE_UNAVAILABLE
        && !response.isConsistent()) {
      session.console().errorLine(NOT_EXTENDED + ": " + response.text().strip());
      String path = KeyCommands.objectPath(parsed).keyPath() + KeyCommands.query(parsed, "");
      response = session.exchange(ObjectRequest.of("GET", path));
    }
    boolean lacksQuorum = response.warnings().stream().anyMatch(it -> it.startsWith(NOT_EXTENDED));
    return lacksQuorum && !parsed.has(PRINT.name())
        ? NodeResponse.text(
            HttpStatus.SC_SERVICE_UNAVAILABLE,
            "Too few primaries have stored the renewal. Run the command again.")
        : described("Renewed", response, parsed);
  }

  private static NodeResponse merge(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    byte[] patch = LocalFile.valueOf(parsed.second(), session.console());
    // An empty variable in a script must not become a renewal.
    if (patch.length == 0) throw new IllegalArgumentException("the patch is empty; it needs JSON");
    ObjectRequest request =
        Revisions.withCondition(request(parsed), parsed)
            .with("Content-Type", "application/merge-patch+json")
            .with(patch);
    return described("Patched", send(session, parsed, request), parsed);
  }

  private static NodeResponse add(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    long amount = parsed.arguments().size() == 1 ? 1 : amount(parsed.second());
    ObjectRequest request =
        request(parsed)
            .with("Content-Type", "application/vnd.gramme.increment")
            .with(Long.toString(amount).getBytes(StandardCharsets.US_ASCII));
    ObjectResponse response = send(session, parsed, request);
    if (!response.isDone()) return failure(response, parsed);
    return NodeResponse.of(NodeSession.document().set(NUMBER, NodeResponse.of(response).tree()));
  }

  private static long amount(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "the amount is a whole number of 64 bits, not '" + text + "'", e);
    }
  }

  private static List<String> number(JsonNode tree) {
    return List.of(tree.path(NUMBER).asText());
  }

  private static ObjectRequest request(ParsedArguments parsed) {
    String query = KeyCommands.query(parsed, parsed.has(PRINT.name()) ? "returnbody=true" : "");
    ObjectRequest request =
        ObjectRequest.of("PATCH", KeyCommands.objectPath(parsed).keyPath() + query);
    return KeyCommands.withTtl(request, parsed);
  }

  private static ObjectResponse send(
      NodeSession session, ParsedArguments parsed, ObjectRequest request)
      throws NodeUnreachableException {
    ObjectResponse response = KeyCommands.change(session, parsed, request);
    response.warnings().forEach(session.console()::errorLine);
    return response;
  }

  /** States the lifetime that the value has, which can differ from the requested one. */
  private static NodeResponse described(
      String verb, ObjectResponse response, ParsedArguments parsed) {
    if (!response.isDone()) return failure(response, parsed);
    if (parsed.has(PRINT.name())) return NodeResponse.of(KeyContents.of(response).tree());
    Optional<String> seconds = response.header("x-gramme-expires-in");
    String lifetime = seconds.map(it -> "It expires in " + it + " s.").orElse("It never expires.");
    String done = verb + " " + KeyCommands.objectPath(parsed) + ". " + lifetime;
    var document = NodeSession.document("done", done);
    seconds.ifPresent(it -> document.put("expires_in", Long.parseLong(it)));
    return NodeResponse.of(document);
  }

  private static NodeResponse failure(ObjectResponse response, ParsedArguments parsed) {
    ObjectPath key = KeyCommands.objectPath(parsed);
    return response.status() == HttpStatus.SC_NOT_FOUND
        ? KeyCommands.notFound(response, key)
        : new WriteResult(key, response, Revisions.hasCondition(parsed)).failure();
  }
}
