package io.gramme.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.backup.BackupCommand;
import io.gramme.cli.backup.ConvertCommand;
import io.gramme.cli.backup.RestoreCommand;
import io.gramme.cli.copy.files.FileCommands;
import io.gramme.cli.copy.mirror.MirrorCommand;
import io.gramme.cli.doctor.DoctorCommand;
import io.gramme.cli.feed.FeedCommand;
import io.gramme.cli.keys.BucketCommands;
import io.gramme.cli.keys.DataTypeCommands;
import io.gramme.cli.keys.IndexCommands;
import io.gramme.cli.keys.KeyCommands;
import io.gramme.cli.keys.ListCommand;
import io.gramme.cli.keys.PatchCommands;
import io.gramme.cli.keys.QueryCommand;
import io.gramme.cli.keys.TypeCommands;
import io.gramme.cli.ring.OverviewCommands;
import io.gramme.cli.ring.ReloadCommand;
import io.gramme.cli.ring.RingCommands;
import io.gramme.cli.ring.StatusCommands;
import io.gramme.cli.security.AccessCommands;
import io.gramme.cli.security.CertificateCommand;
import io.gramme.cli.security.RingKeyCommands;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.HttpNodeClient;
import io.gramme.cli.session.LocalNode;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeList;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.session.TypedInput;
import io.gramme.cli.session.WatchLoop;
import io.gramme.cli.setup.ApplyCommand;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.TerminalWriter;
import io.gramme.core.model.BuildVersion;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/**
 * The program behind {@code scripts/gramme}: it sends requests to a node over HTTP and prints the
 * results. {@link NodeResponse.Exit} lists the exit codes.
 *
 * @param client the client for all nodes
 * @param defaultNode the node that is used without {@code --node}
 * @param defaults the values of options that are not given, by option name
 * @param streams the streams of the process
 */
public record Gramme(
    NodeClient client, String defaultNode, Map<String, String> defaults, Streams streams) {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String DEFAULT_NODE = "127.0.0.1:8098";

  /** The second names of options, which users know from other stores. */
  private static final Map<String, String> OPTION_ALIASES = Map.of("--expires-in", "--ttl");

  private static final Action.Option NODE_OPTION =
      new Action.Option(
          "--node",
          "HOST:PORT",
          "The node to ask, with https:// if necessary (default: NODE; or set GRAMME_NODE). Commands"
              + " for keys accept several, separated by commas.");
  private static final String NODE = NODE_OPTION.name();
  private static final Action.Option JSON_OPTION = Action.Option.flag(Program.JSON, "Print JSON.");

  /**
   * The streams of the process.
   *
   * @param in the standard input
   * @param out the standard output, for values byte by byte
   * @param screen which streams go to a terminal
   * @param pauses the way to wait
   */
  record Streams(
      InputStream in, OutputStream out, Console.Screen screen, Consumer<Duration> pauses) {

    Streams(InputStream in, OutputStream out, Console.Screen screen) {
      this(in, out, screen, Console::sleep);
    }
  }

  /** A program without input and without a terminal. */
  public Gramme(NodeClient client, String defaultNode) {
    this(
        client,
        defaultNode,
        Map.of(),
        new Streams(
            InputStream.nullInputStream(), OutputStream.nullOutputStream(), Console.Screen.NONE));
  }

  public static void main(String[] arguments) {
    System.getProperties().putIfAbsent("logback.configurationFile", "io/gramme/cli/logback.xml");
    System.exit(run(arguments));
  }

  /** Runs a command in this process, and returns its exit code. */
  public static int run(String... arguments) {
    Optional<LocalNode> local =
        Optional.ofNullable(System.getProperty("gramme.cli.run"))
            .map(Path::of)
            .flatMap(LocalNode::in);
    String defaultNode =
        variable("GRAMME_NODE").or(() -> local.map(LocalNode::address)).orElse(DEFAULT_NODE);
    Map<String, String> defaults = new HashMap<>();
    ConnectionOptions.VARIABLES.forEach(
        (name, option) -> variable(name).ifPresent(text -> defaults.put(option, text)));
    Console.Screen screen = Console.Screen.parse(System.getProperty("gramme.cli.screen", ""));
    Streams streams = new Streams(System.in, System.out, screen);
    NodeClient client = HttpNodeClient.withTimeout(TIMEOUT, local);
    CommandLine line = new Gramme(client, defaultNode, defaults, streams).commandLineFor(arguments);
    line.setOut(writer(System.out, screen.ofOut()));
    line.setErr(writer(System.err, screen.ofErr()));
    return line.execute(arguments);
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(text -> !text.isBlank());
  }

  /** Writes UTF-8 in every locale, because names can be in any script. */
  private static PrintWriter writer(OutputStream stream, boolean isTerminal) {
    // Only a writer that wraps the stream itself reports its errors.
    if (!isTerminal) return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    return new TerminalWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
  }

  /** Returns the parser with all commands. */
  public CommandLine commandLine() {
    return commandLine(actions().toList());
  }

  /**
   * Returns a parser for these arguments. If they begin with a command, it has no others, because
   * their options take most of the start time.
   */
  private CommandLine commandLineFor(String... arguments) {
    return actions()
        .filter(action -> arguments.length > 0 && action.name().equals(arguments[0]))
        .findFirst()
        .map(action -> commandLine(List.of(action)))
        .orElseGet(this::commandLine);
  }

  private CommandLine commandLine(List<Action> actions) {
    CommandSpec top = CommandSpec.create().name(Program.NAME);
    top.versionProvider(() -> new String[] {"Gramme " + BuildVersion.OURS});
    top.usageMessage()
        .description("Reads and writes keys, changes and shows a ring, through any of its nodes.")
        .footer(
            "",
            "start, stop and status without --node run one node here: " + Program.NAME + " --help",
            "Exit codes: 0 done, 1 refused or not found, 2 usage error, 3 no answer from a node, 4 nothing changed: try again.");
    addShared(top);
    // All commands inherit these.
    ConnectionOptions.ALL.forEach(each ->
        top.addOption(option(each).toBuilder().scopeType(CommandLine.ScopeType.INHERIT).build()));
    CommandLine line = new CommandLine(top);
    for (Action action : actions) line.addSubcommand(action.name(), spec(action));
    // An argument @FILE is a value in a file. The parser would read more arguments from the file.
    line.setExpandAtFiles(false);
    line.setExecutionStrategy(this::execute);
    CommandLine.IParameterExceptionHandler defaultHandler = line.getParameterExceptionHandler();
    line.setParameterExceptionHandler((e, arguments) -> {
      Optional<String> advice = MistakenCommands.advice(e);
      advice.ifPresent(
          text -> e.getCommandLine().getErr().printf("%s%n%s%n", e.getMessage(), text));
      int code =
          advice.isPresent()
              ? NodeResponse.Exit.USAGE.code()
              : defaultHandler.handleParseException(e, arguments);
      if (List.of(arguments).contains(Program.JSON))
        console(e.getCommandLine()).document(NodeResponse.failed(illegal(e)).document());
      return code;
    });
    return line;
  }

  private static IllegalArgumentException illegal(CommandLine.ParameterException e) {
    return new IllegalArgumentException(e.getMessage(), e);
  }

  private Console console(CommandLine line) {
    return new Console(
        line.getOut(),
        line.getErr(),
        streams.out(),
        streams.in(),
        streams.screen(),
        streams.pauses());
  }

  /** Creates the commands one after another, until the caller has found the one that it needs. */
  private Stream<Action> actions() {
    return Stream.<Supplier<List<Action>>>of(
            KeyCommands::all,
            PatchCommands::all,
            DataTypeCommands::all,
            () -> List.of(ListCommand.list(), QueryCommand.action(), FeedCommand.action()),
            () -> List.of(IndexCommands.action(), BucketCommands.count(), BucketCommands.empty()),
            TypeCommands::all,
            () -> List.of(ApplyCommand.action()),
            FileCommands::all,
            () -> List.of(MirrorCommand.action()),
            RingCommands::all,
            StatusCommands::all,
            OverviewCommands::all,
            AccessCommands::all,
            RingKeyCommands::all,
            () -> List.of(CertificateCommand.action()),
            () -> List.of(DoctorCommand.action(), ConvertCommand.action(), ReloadCommand.action()),
            () -> List.of(Completion.action(this)),
            () -> List.of(BackupCommand.action(), RestoreCommand.action()))
        .flatMap(actions -> actions.get().stream());
  }

  /** The options for help are those of the parser, which needs reflection to create them. */
  private void addShared(CommandSpec spec) {
    spec.addOption(
        OptionSpec.builder("-h", "--help")
            .usageHelp(true)
            .description("Show this help message and exit.")
            .build());
    spec.addOption(
        OptionSpec.builder("-V", "--version")
            .versionHelp(true)
            .description("Print version information and exit.")
            .build());
    spec.addOption(
        option(NODE_OPTION).toBuilder()
            .description(NODE_OPTION.summary().replace("NODE;", defaultNode + ";"))
            .build());
    spec.addOption(option(JSON_OPTION));
  }

  /** Converts an option for the parser. */
  static OptionSpec option(Action.Option option) {
    // The values of an option are stored under its longest name, so an alias must be shorter.
    Stream<String> alias = Stream.ofNullable(OPTION_ALIASES.get(option.name()));
    return OptionSpec.builder(Stream.concat(Stream.of(option.name()), alias).toArray(String[]::new))
        .paramLabel(option.label())
        .type(option.isFlag() ? boolean.class : option.hasManyValues() ? List.class : String.class)
        .auxiliaryTypes(option.isFlag() ? boolean.class : String.class)
        .arity(option.isFlag() ? "0" : option.isList() ? "1..*" : "1")
        .required(option.kind() == Action.Option.Kind.REQUIRED_LIST)
        .description(verbatim(option.summary()))
        .build();
  }

  /** Escapes a help text, because the parser treats it as a format. */
  private static String verbatim(String text) {
    return text.replace("%", "%%");
  }

  private CommandSpec spec(Action action) {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(action);
    addShared(spec);
    action.options().forEach(option -> spec.addOption(option(option)));
    int index = 0;
    for (Action.Argument argument : action.arguments()) {
      boolean isLast = argument.max() > 1;
      spec.addPositional(
          PositionalParamSpec.builder()
              .index(isLast ? index + "..*" : String.valueOf(index))
              .arity(argument.min() + ".." + (isLast ? "*" : argument.max()))
              .type(isLast ? List.class : String.class)
              .auxiliaryTypes(String.class)
              .required(argument.min() > 0)
              .paramLabel(argument.label())
              .description(verbatim(argument.summary()))
              .build());
      index++;
    }
    action.subcommands().forEach(each -> spec.addSubcommand(each.name(), spec(each)));
    List<String> footer = new ArrayList<>(List.of(""));
    action.examples().forEach(each -> footer.add("Example: " + Program.NAME + " " + each));
    spec.usageMessage().description(action.summary()).footer(footer.toArray(String[]::new));
    return spec;
  }

  private int execute(ParseResult parsed) {
    Optional<Integer> help = Optional.ofNullable(CommandLine.executeHelpRequest(parsed));
    if (help.isPresent()) return help.get();
    CommandLine line = parsed.commandSpec().commandLine();
    if (!parsed.hasSubcommand()) {
      line.usage(line.getErr());
      return NodeResponse.Exit.USAGE.code();
    }
    List<CommandLine> levels = parsed.asCommandLineList();
    Action action = (Action) levels.get(levels.size() - 1).getCommandSpec().userObject();
    String command = levels.get(1).getCommandName();
    return perform(
        command, action, console(line), argumentsOf(levels), new TypedInput(parsed, defaults));
  }

  /** An option after the name of a command overrides the same one before it. */
  private Action.ParsedArguments argumentsOf(List<CommandLine> levels) {
    List<String> arguments = new ArrayList<>();
    Map<String, List<String>> values = new HashMap<>();
    defaults.forEach((name, value) -> values.put(name, List.of(value)));
    for (CommandLine level : levels) {
      ParseResult given = level.getParseResult();
      for (OptionSpec each : given.matchedOptions())
        values.put(each.longestName(), each.arity().max() == 0 ? List.of() : each.stringValues());
      // The list of matches repeats a parameter whose values stand on both sides of an option.
      given.matchedPositionalsSet().forEach(each -> arguments.addAll(each.stringValues()));
    }
    return new Action.ParsedArguments(arguments, values);
  }

  private NodeList nodesOf(Action action, Action.ParsedArguments parsed) {
    String name =
        action.options().stream()
            .filter(each -> each.kind() == Action.Option.Kind.NODE && parsed.has(each.name()))
            .map(Action.Option::name)
            .findFirst()
            .orElse(NODE);
    return NodeList.parse(name, parsed.option(name).orElse(defaultNode));
  }

  private int perform(
      String command,
      Action action,
      Console console,
      Action.ParsedArguments parsed,
      TypedInput input) {
    NodeResponse response;
    try {
      Optional<String> objection = input.objection();
      if (objection.isPresent()) throw new IllegalArgumentException(objection.get());
      NodeSession session = nodesOf(action, parsed).session(command, parsed, client, console);
      response = run(action, session, parsed);
      show(response, action.formatter(), console, parsed.has(Program.JSON));
    } catch (NodeUnreachableException
        | IllegalArgumentException
        | UncheckedIOException
        | StoppedException e) {
      response = NodeResponse.failed(e);
      show(response, action.formatter(), console, parsed.has(Program.JSON));
    }
    NodeResponse.Exit exit =
        response.isDone() ? action.formatter().exit(response.tree()) : response.exit();
    return exit.code();
  }

  private static NodeResponse run(Action action, NodeSession session, Action.ParsedArguments parsed)
      throws NodeUnreachableException {
    WatchLoop.Query query = () -> action.handler().on(session, parsed);
    if (!parsed.isWatching() || action.loop().isEmpty()) return query.send();
    WatchLoop loop = action.loop().get();
    return loop.repeat(query, action.formatter(), session.console(), parsed.has(Program.JSON));
  }

  /** Prints the result, even a partial one. The reasons of a failure go to the error stream. */
  private static void show(
      NodeResponse response, Action.Formatter formatter, Console console, boolean isJson) {
    JsonNode tree = response.tree();
    if (!response.isDone()) {
      if (isJson && !tree.isNull()) console.document(response.document());
      else if (tree.has("nodes") || tree.has("self")) formatter.lines(tree).forEach(console::line);
      response.reasons().forEach(console::errorLine);
    } else if (isJson && !tree.isMissingNode()) {
      console.document(tree);
    } else if (!tree.isMissingNode()) {
      formatter
          .value(tree)
          .ifPresentOrElse(console::value, () -> formatter.lines(tree).forEach(console::line));
    }
  }
}
