package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.Explanation;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.LocalFile;
import io.gramme.cli.terminal.Quantity;
import io.gramme.core.model.Lifetime;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/** The commands that read, write and delete single keys. */
public final class KeyCommands {

  public static final Option TYPE =
      new Option("--type", "TYPE", "Type of the bucket (default: default).");
  public static final Option ENCODED =
      Option.flag("--encoded", "Names are percent-encoded: a%20b, %FF.");
  static final Option READ_QUORUM = new Option("--r", "N", "Number of replicas that must respond.");
  static final Option TIMEOUT = new Option("--timeout", "MILLIS", "Timeout of the request.");

  static final Argument KEY =
      Argument.one(
          "BUCKET/KEY",
          "The first slash separates them. For a slash in BUCKET, use --encoded and %2F.");
  static final String CONTEXT = "--context";
  private static final Option OUTPUT_FILE =
      new Option("-o", "FILE", "Write the value to this file.");
  private static final Option SIBLINGS =
      Option.flag("--siblings", "Show all siblings with their tags.");
  private static final Option TAG = new Option("--tag", "TAG", "Read the sibling with this tag.");
  private static final Option WATCH =
      Option.flag("--watch", "Print the value again after each change, until interrupted.");
  static final Option CONTENT_TYPE =
      new Option("--content-type", "TYPE", "Content type of the value (default: by file name).");
  static final Option EXPIRES_IN =
      new Option("--expires-in", "SECONDS", "The TTL of the value; 0: none.");
  static final Option INDEX =
      Option.repeated(
          "--index", "NAME=TERM", "An index entry; NAME ends in _bin or _int. Can be repeated.");
  private static final Option EXPLAIN =
      Option.flag("--explain", "Show the requests to the nodes and their responses.");
  private static final List<Option> READ_COUNTS =
      List.of(READ_QUORUM, new Option("--pr", "N", "Number of primaries that must respond."));
  private static final List<Option> WRITE_COUNTS =
      List.of(
          new Option("--w", "N", "Number of replicas that must store the write."),
          new Option("--pw", "N", "Number of primaries that must store the write."),
          new Option("--dw", "N", "Number of replicas that must write it to disk."));

  static final String SIBLINGS_AS_PARTS = "multipart/mixed, */*;q=0.9";

  private static final String TEXT_TYPE = "text/plain";
  private static final String BYTES_TYPE = "application/octet-stream";

  private KeyCommands() {}

  public static List<Action> all() {
    return List.of(get(), put(), delete());
  }

  private static Action get() {
    return Action.of(
            "get",
            "Reads a key. If concurrent writes left siblings, it fails with exit code 1; --siblings"
                + " shows them. Several keys are printed as JSON Lines.",
            "get tour/greeting",
            List.of(Argument.many(KEY.label(), KEY.summary())),
            KeyCommands::read,
            new ValueFormatter())
        .withExample("get --type siblings --siblings --context seen carts/ann")
        .withExample("get --type names --revision -o value.txt users/ann")
        .withExample("get people/ann people/bob")
        .withExample("get --watch config/limits")
        .with(
            TYPE,
            WATCH,
            SIBLINGS,
            TAG,
            OUTPUT_FILE,
            context("Write the causal context to this file, for put and del."))
        .with(Revisions.PRINT)
        .with(READ_COUNTS.toArray(Option[]::new))
        .with(TIMEOUT, ENCODED, EXPLAIN);
  }

  private static Action put() {
    return Action.of(
            "put",
            "Writes a key. To replace the value that get has read, with its siblings, add"
                + " --context. Without it, a bucket that allows siblings adds one.",
            "put tour/greeting hello",
            List.of(
                KEY, Argument.one("VALUE", "Text, @FILE for a file, or - for the standard input.")),
            KeyCommands::write,
            Revisions::lines)
        .withExample("put --type siblings --context seen carts/ann @cart.txt")
        .withExample("put people/ann @ann.json --index city_bin=Oslo --index age_int=34")
        .withExample("put --type names --if-match 4711 users/ann 18")
        .withExample("put --type names --if-none-match --expires-in 30 --revision locks/report h1")
        .with(TYPE, CONTENT_TYPE, context("File that get --context has written."))
        .with(INDEX, Revisions.IF_NONE_MATCH, Revisions.IF_MATCH, Revisions.PRINT, EXPIRES_IN)
        .with(WRITE_COUNTS.toArray(Option[]::new))
        .with(TIMEOUT, ENCODED, EXPLAIN);
  }

  private static Action delete() {
    List<Option> counts = new ArrayList<>(READ_COUNTS);
    counts.addAll(WRITE_COUNTS);
    return Action.of(
            "del",
            "Deletes a key. To keep a value that another client has written since your read, add"
                + " --if-match. With siblings, --context deletes only those that get has read.",
            "del tour/greeting",
            List.of(KEY),
            KeyCommands::remove,
            Action::confirmation)
        .withExample("del --type names --if-match 4711 locks/report")
        .with(TYPE, context("File that get --context has written."), Revisions.IF_MATCH)
        .with(counts.toArray(Option[]::new))
        .with(TIMEOUT, ENCODED, EXPLAIN);
  }

  private static Option context(String summary) {
    return new Option(CONTEXT, "FILE", summary);
  }

  private static NodeResponse read(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    if (parsed.arguments().size() > 1) {
      for (String option :
          List.of(WATCH.name(), TAG.name(), CONTEXT, Revisions.PRINT.name(), EXPLAIN.name()))
        if (parsed.has(option)) throw new IllegalArgumentException(option + " needs a single key");
      return new SeveralKeys(session, parsed).print();
    }
    ObjectPath objectPath = objectPath(parsed);
    String tag = parsed.option(TAG.name()).map(each -> "vtag=" + each).orElse("");
    ObjectRequest request =
        ObjectRequest.of("GET", objectPath.keyPath() + query(parsed, tag))
            .with("Accept", SIBLINGS_AS_PARTS);
    if (parsed.has(WATCH.name())) return watch(session, parsed, request);
    ObjectResponse response = exchange(session, parsed, request);
    if (response.isNotFound()) warnOfTypeAsBucket(session, parsed);
    if (parsed.has(Revisions.PRINT.name())) Revisions.requireConsistent(response);
    Optional<String> file = parsed.option(CONTEXT);
    if (file.isPresent() && (response.isDone() || !response.context().isEmpty()))
      LocalFile.of(file.get()).write(response.context() + "\n");
    if (!response.isDone() && response.status() != HttpStatus.SC_MULTIPLE_CHOICES)
      return response.status() == 404 ? notFound(response, objectPath) : response.refusal();
    KeyContents contents = KeyContents.of(response);
    if (file.isPresent()) warnOfEntries(contents, session.console());
    if (parsed.has(Revisions.PRINT.name())) {
      parsed.option(OUTPUT_FILE.name()).ifPresent(it -> LocalFile.of(it).write(response.body()));
      return Revisions.only(response);
    }
    if (parsed.has("--json")) return NodeResponse.of(contents.tree());
    if (parsed.has(SIBLINGS.name())) {
      ObjectNode tree = contents.tree().deepCopy();
      return NodeResponse.of(tree.put("all", true));
    }
    Optional<byte[]> single = contents.single();
    if (single.isEmpty())
      return NodeResponse.text(
          HttpStatus.SC_MULTIPLE_CHOICES,
          objectPath
              + " has "
              + contents.count()
              + " siblings. Show them with --siblings, read one with --tag, or write the merged"
              + " value with put --context.");
    if (parsed.option(OUTPUT_FILE.name()).isEmpty()) return NodeResponse.of(contents.tree());
    LocalFile target = LocalFile.of(parsed.option(OUTPUT_FILE.name()).get());
    target.write(single.get());
    String size = new Quantity(single.get().length).bytes();
    return NodeResponse.of(NodeSession.document("done", "Wrote " + size + " to " + target + "."));
  }

  private static NodeResponse watch(
      NodeSession session, ParsedArguments parsed, ObjectRequest request) {
    for (String option :
        List.of(TAG.name(), OUTPUT_FILE.name(), CONTEXT, Revisions.PRINT.name(), EXPLAIN.name()))
      if (parsed.has(option))
        throw new IllegalArgumentException("--watch and " + option + " exclude each other");
    boolean isJson = parsed.has("--json");
    return new KeyWatch(session, request, objectPath(parsed), isJson, parsed.has(SIBLINGS.name()))
        .run();
  }

  /** The file of a context does not contain the entries, so a write has to repeat them. */
  private static void warnOfEntries(KeyContents contents, Console console) {
    List<String> entries = contents.entries();
    if (!entries.isEmpty())
      console.errorLine(
          "put replaces the index entries too. Repeat with --index those to keep: "
              + String.join(", ", entries));
  }

  /** Formats a single value byte by byte, and siblings as lines with their metadata. */
  static final class ValueFormatter implements Action.Formatter {
    @Override
    public List<String> lines(JsonNode tree) {
      return tree.has("siblings") ? new KeyContents(tree).lines() : Revisions.lines(tree);
    }

    @Override
    public Optional<byte[]> value(JsonNode tree) {
      boolean isAll = tree.path("all").asBoolean() || !tree.has("siblings");
      return isAll ? Optional.empty() : new KeyContents(tree).single();
    }
  }

  private static NodeResponse write(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    ObjectPath objectPath = objectPath(parsed);
    String argument = parsed.second();
    byte[] value = LocalFile.valueOf(argument, session.console());
    String contentType =
        parsed.option(CONTENT_TYPE.name()).orElseGet(() -> contentTypeOf(argument));
    ObjectRequest request =
        ObjectRequest.of("PUT", objectPath.keyPath() + query(parsed, ""))
            .with("Content-Type", contentType)
            .with(value);
    request = IndexEntries.parse(parsed.values(INDEX)).addedTo(request);
    request = Revisions.withCondition(request, parsed);
    request = withTtl(request, parsed);
    request = withContext(request, parsed);
    boolean printsRevision = parsed.has(Revisions.PRINT.name());
    if (printsRevision)
      Revisions.requireConsistent(session.exchange(ObjectRequest.of("GET", objectPath.keyPath())));
    PutLosses losses = PutLosses.beforeWrite(new AdvisoryReads(session), objectPath, parsed);
    ObjectResponse response = change(session, parsed, request);
    if (response.isDone()) losses.warnings(contentType).forEach(session.console()::errorLine);
    return printsRevision && response.isDone()
        ? Revisions.only(response)
        : new WriteResult(objectPath, response, Revisions.hasCondition(parsed)).described("Stored");
  }

  /** Returns the content type of a value without {@code --content-type}. */
  private static String contentTypeOf(String argument) {
    if (argument.equals("-")) return BYTES_TYPE;
    return argument.startsWith("@")
        ? Optional.ofNullable(URLConnection.guessContentTypeFromName(argument)).orElse(BYTES_TYPE)
        : TEXT_TYPE;
  }

  private static NodeResponse remove(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    ObjectPath objectPath = objectPath(parsed);
    ObjectRequest request = ObjectRequest.of("DELETE", objectPath.keyPath() + query(parsed, ""));
    request = withContext(Revisions.withCondition(request, parsed), parsed);
    ObjectResponse response = change(session, parsed, request);
    if (response.status() == 404) return notFound(response, objectPath);
    return new WriteResult(objectPath, response, Revisions.hasCondition(parsed))
        .described("Deleted");
  }

  static ObjectResponse change(NodeSession session, ParsedArguments parsed, ObjectRequest request)
      throws NodeUnreachableException {
    try {
      ObjectResponse response = exchange(session, parsed, request);
      if (response.isDone() || response.isNotFound()) warnOfTypeAsBucket(session, parsed);
      return response;
    } catch (NodeUnreachableException e) {
      throw WriteResult.withoutResponse(e);
    }
  }

  /** Logs and grants name a key as {@code TYPE/BUCKET/KEY}, which is also a valid argument. */
  private static void warnOfTypeAsBucket(NodeSession session, ParsedArguments parsed) {
    String[] parts = parsed.first().split("/", 3);
    if (parsed.has(TYPE.name()) || parts.length < 3 || AdvisoryReads.mayBeDenied(parsed)) return;
    ObjectPath type = new ObjectPath(objectPath(parsed).bucket(), "", "");
    boolean isType =
        new AdvisoryReads(session)
            .send(ObjectRequest.of("GET", type.propertiesPath()))
            .filter(ObjectResponse::isDone)
            .isPresent();
    if (isType)
      session
          .console()
          .errorLine(
              ("The command has used the bucket %1$s and the key %2$s/%3$s, but %1$s is also a"
                      + " bucket type. For a key of that type, write: --type %1$s %2$s/%3$s")
                  .formatted(parts[0], parts[1], parts[2]));
  }

  /** Keeps the text of the node if it has one, for example about an unknown bucket type. */
  static NodeResponse notFound(ObjectResponse response, ObjectPath objectPath) {
    return response.text().isBlank() || response.isNotFound()
        ? NodeResponse.text(404, absence(objectPath))
        : response.refusal();
  }

  /** Names the type too, because a key of another type is easily taken for a lost one. */
  static String absence(ObjectPath key) {
    return "There is nothing at %s. The bucket type is %s; --type selects another."
        .formatted(key, key.type());
  }

  private static ObjectRequest withContext(ObjectRequest request, ParsedArguments parsed) {
    Optional<String> file = parsed.option(CONTEXT);
    if (file.isEmpty()) return request;
    String context = LocalFile.of(file.get()).text().strip();
    return context.isEmpty() ? request : request.with("X-Riak-Vclock", context);
  }

  private static ObjectResponse exchange(
      NodeSession session, ParsedArguments parsed, ObjectRequest request)
      throws NodeUnreachableException {
    boolean isExplained = parsed.has(EXPLAIN.name());
    ObjectResponse response =
        session.exchange(isExplained ? request.with("X-Gramme-Explain", "true") : request);
    if (isExplained) printExplanation(response, session.console());
    return response;
  }

  /** Prints the explanation to the error stream, because the value can go to a pipe. */
  private static void printExplanation(ObjectResponse response, Console console) {
    String header = response.header("x-gramme-explain").orElse("");
    new Explanation(header).lines().forEach(console::errorLine);
  }

  static ObjectPath objectPath(ParsedArguments parsed) {
    return ObjectPath.ofKey(parsed.first(), typeOf(parsed), parsed.has(ENCODED.name()));
  }

  /** Returns the bucket in the first argument of a command. */
  static ObjectPath bucketOf(String command, ParsedArguments parsed) {
    ObjectPath bucket =
        ObjectPath.parse(parsed.first(), typeOf(parsed), parsed.has(ENCODED.name()));
    if (bucket.bucket().isEmpty() || !bucket.key().isEmpty())
      throw new IllegalArgumentException(command + " needs BUCKET, not '" + parsed.first() + "'");
    return bucket;
  }

  public static String typeOf(ParsedArguments parsed) {
    return parsed.option(TYPE.name()).orElse(ObjectPath.DEFAULT_TYPE);
  }

  /** Adds the TTL of the option, if it is given. The error of a node would name only its header. */
  static ObjectRequest withTtl(ObjectRequest request, ParsedArguments parsed) {
    Optional<String> seconds = parsed.option(EXPIRES_IN.name());
    if (seconds.isEmpty()) return request;
    if (Lifetime.parse(seconds.get().strip()).isEmpty())
      throw new IllegalArgumentException(
          "--ttl (--expires-in) is a number of seconds from 0 to %d, not %s. For 30 minutes: --ttl 1800"
              .formatted(Lifetime.MAX_SECONDS, seconds.get()));
    return request.with("X-Gramme-Expires-In", seconds.get());
  }

  /** Returns the query: options that are parameters of the same name, and an optional parameter. */
  static String query(ParsedArguments parsed, String parameter) {
    List<String> parameters = new ArrayList<>();
    for (String name : List.of("r", "pr", "w", "pw", "dw", "timeout"))
      parsed
          .option("--" + name)
          .ifPresent(value -> parameters.add(name + "=" + checked(name, value)));
    if (!parameter.isEmpty()) parameters.add(parameter);
    return parameters.isEmpty() ? "" : "?" + String.join("&", parameters);
  }

  /** The same for a query, which reads at least a quorum unless the operator gives an R. */
  static String queryOfQuorum(ParsedArguments parsed, String parameter) {
    if (parsed.has(READ_QUORUM.name())) return query(parsed, parameter);
    return query(parsed, (parameter.isEmpty() ? "" : parameter + "&") + ObjectPath.AT_LEAST_QUORUM);
  }

  private static String checked(String name, String value) {
    if (value.matches("[A-Za-z0-9]+")) return value;
    throw new IllegalArgumentException("--" + name + " is a number or a word, not " + value);
  }
}
