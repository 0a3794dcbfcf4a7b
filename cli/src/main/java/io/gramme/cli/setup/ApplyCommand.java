package io.gramme.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.LocalFile;
import io.gramme.cli.terminal.Program;
import io.gramme.config.TextFile;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Deadline;
import io.gramme.documents.UserList;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The command that makes a ring match a set-up file, or prints one. */
public final class ApplyCommand {

  private static final Option DRY_RUN =
      Option.flag("--dry-run", "Check the file and print the changes, but make none.");
  private static final Option PRINT =
      Option.flag("--print", "Print the set-up of the ring as such a file, without secrets.");
  private static final Option WAIT =
      new Option("--wait", "SECONDS", "Time for the ring, its indexes and its enrolment (60).");

  /** A node responds to each of these requests within seconds. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private ApplyCommand() {}

  public static Action action() {
    return Action.of(
            "apply",
            "Makes types, buckets, indexes, users and grants match a file. What the file does not"
                + " name stays. It can be repeated.",
            "apply setup.conf",
            List.of(Argument.optional("FILE", "JSON or HOCON; - for the standard input.")),
            ApplyCommand::run,
            tree ->
                tree.has("changes")
                    ? Action.confirmation(tree)
                    : tree.toPrettyString().lines().toList())
        .withExample("apply setup.conf --dry-run")
        .withExample("apply --print")
        .with(DRY_RUN, PRINT, WAIT);
  }

  private static NodeResponse run(NodeSession given, ParsedArguments parsed) {
    NodeSession session =
        new NodeSession(given.client().within(TIMEOUT), given.node(), given.console());
    boolean printsOnly =
        parsed.arguments().isEmpty() && !parsed.has(DRY_RUN.name()) && !parsed.has(WAIT.name());
    if (parsed.has(PRINT.name()) ? !printsOnly : parsed.arguments().isEmpty())
      throw new IllegalArgumentException(
          "apply FILE [--dry-run] [--wait SECONDS], or apply --print");
    return printsOnly ? NodeResponse.of(print(session)) : apply(session, parsed);
  }

  private static NodeResponse apply(NodeSession session, ParsedArguments parsed) {
    Console console = session.console();
    ObjectNode result = NodeSession.document();
    ArrayNode changes = result.putArray("changes");
    boolean isJson = parsed.has(Program.JSON);
    Consumer<Change> shown =
        change -> {
          changes.add(change.text());
          if (!isJson) console.line(change.text());
        };
    try {
      SetUpFile file = read(parsed.first(), console);
      Application application =
          new Application(file, session, Deadline.after(waitOf(parsed), System::nanoTime), shown);
      boolean isDry = parsed.has(DRY_RUN.name());
      if (isDry) application.dryRun().forEach(shown);
      else application.run();
      application.notes().forEach(result.putArray("notes")::add);
      if (!isJson) application.notes().forEach(console::line);
      List<String> surplus = application.surplus();
      surplus.forEach(result.putArray("beyond_file")::add);
      if (!isJson) surplus.forEach(console::line);
      return NodeResponse.of(result.put("done", summary(changes.size(), isDry, surplus)));
    } catch (StoppedException | IllegalArgumentException e) {
      NodeResponse failure = NodeResponse.failed(e);
      return new NodeResponse(failure.status(), result, failure.text());
    }
  }

  private static String summary(int changes, boolean isDry, List<String> surplus) {
    String count = changes == 0 ? "no changes" : changes == 1 ? "1 change" : changes + " changes";
    if (isDry) return "This dry run has found " + count + ", and made none.";
    return (surplus.isEmpty()
            ? "The ring matches the file"
            : "The ring has all that the file names, and more")
        + ", after "
        + count
        + ".";
  }

  private static SetUpFile read(String name, Console console) {
    Path path = Path.of(name);
    TextFile text =
        name.equals("-")
            ? new TextFile("the input", Blob.wrap(LocalFile.valueOf(name, console)))
            : TextFile.read(path);
    return new SetUpFile(
        text, new Logins(path.toAbsolutePath().getParent(), System.getenv(), console));
  }

  private static Duration waitOf(ParsedArguments parsed) {
    String seconds = parsed.option(WAIT.name()).orElse("60");
    if (seconds.matches("[0-9]{1,8}")) return Duration.ofSeconds(Long.parseLong(seconds));
    throw new IllegalArgumentException("--wait is a number of seconds, not " + seconds);
  }

  private static JsonNode print(NodeSession session) {
    new Readiness(session).requireMajority();
    ObjectNode file = NodeSession.document();
    ObjectNode types = file.putObject(SetUpFile.TYPES);
    ObjectNode buckets = file.putObject(SetUpFile.BUCKETS);
    ObjectNode users = file.putObject(SetUpFile.USERS);
    RingSchema.read(session)
        .own()
        .properties()
        .forEach((scope, values) -> {
          JsonNode properties = JsonObjects.MAPPER.valueToTree(values);
          if (scope.isType()) types.set(scope.type(), properties);
          else
            buckets.set(
                withoutPlus(scope.type() + "/" + PercentCode.encode(scope.bucket())), properties);
        });
    for (UserList.User user : UserChange.usersAt(session)) {
      ObjectNode fields = users.putObject(user.name());
      user.from().forEach(fields.putArray(WantedUser.FROM)::add);
      ObjectNode grants = fields.putObject(WantedUser.GRANTS);
      for (UserList.Grant grant : user.grants())
        grant.permissions().forEach(grants.putArray(withoutPlus(grant.on()))::add);
    }
    return file;
  }

  private static String withoutPlus(String scope) {
    return scope.replace("+", "%20");
  }
}
