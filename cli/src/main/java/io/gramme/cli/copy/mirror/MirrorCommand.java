package io.gramme.cli.copy.mirror;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Throwables;
import io.gramme.cli.copy.files.Selection;
import io.gramme.cli.copy.importing.Counts;
import io.gramme.cli.copy.importing.Import;
import io.gramme.cli.copy.importing.ImportOptions;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeList;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.RingSchema;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.Program;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.PrintableText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The command {@code mirror} with its options. */
public final class MirrorCommand {

  private static final Option FROM =
      new Option("--from", "HOST:PORT", "Members of the source, separated by commas.");
  static final Option INTO =
      new Option(
          "--into", "HOST:PORT", "Members of the target, separated by commas.", Option.Kind.NODE);
  private static final Option STATE =
      new Option(
          "--state",
          "DIR",
          "Keeps the position, the conflicts and the metrics (default: gramme-mirror).");
  private static final Option TYPES =
      Option.repeated("--type", "TYPE", "Only this type (default: all).");
  private static final Option BUCKETS =
      Option.repeated("--bucket", "BUCKET", "Only this bucket of each type (default: all).");
  private static final Option ONCE =
      Option.flag("--once", "End when the target has everything from before the start.");
  private static final Option RESYNC =
      Option.flag(
          "--resync",
          "With --once: list both rings, and replace or delete what differs. A value that a client has written at the target stays.");
  private static final Option VERIFY =
      Option.flag("--verify", "Write nothing: compare both rings, and list the differences.");

  /** The options for the connections to the source have this prefix. */
  private static final String OF_SOURCE = "--from-";

  private MirrorCommand() {}

  public static Action action() {
    return Action.printing(
            "mirror",
            "Keeps a second ring current, in one direction. Its buckets need the property"
                + " gramme_changes=true. After an interruption, the same command continues.",
            "mirror --from a1:8098,a2:8098 --into b1:8098,b2:8098",
            List.of(),
            MirrorCommand::run)
        .withExample("mirror --from a1:8098 --into b1:8098 --once")
        .with(FROM, INTO, STATE, TYPES, BUCKETS, ONCE, RESYNC, VERIFY)
        .with(ConnectionOptions.ALL.stream().map(MirrorCommand::ofSource).toArray(Option[]::new))
        .withSubcommands(TargetCommands.status(), TargetCommands.end());
  }

  private static Option ofSource(Option ofTarget) {
    return new Option(
        ofTarget.name().replace("--", OF_SOURCE),
        ofTarget.label(),
        "Like " + ofTarget.name() + ", for the source.");
  }

  private static NodeResponse run(NodeSession session, ParsedArguments parsed) {
    check(parsed);
    Selection selection = selection(parsed);
    Console console = session.console();
    Site source = source(session, parsed);
    Site target = new Site(session.client(), addresses(INTO, parsed).addresses(), console);
    target.connect();
    if (source.sharesMemberWith(target))
      throw new IllegalArgumentException("--from and --into name the same ring");
    Path state = parsed.path(STATE).orElse(Path.of("gramme-mirror"));
    try {
      if (!parsed.has(VERIFY.name())) {
        if (!Files.exists(state) && !selection.types().isEmpty())
          Registration.requireTypes(selection, RingSchema.read(source.session()));
        try (MirrorFolder folder = MirrorFolder.open(state, console)) {
          return copy(new Link(source, target, selection, folder, console), parsed);
        }
      }
      ComparedSource compared = new ComparedSource(source, target, selection);
      var options = new ImportOptions(state, OptionalInt.empty(), true, parsed.has(Program.JSON));
      return Import.run(target.session(), options, folder -> compared);
    } catch (CannotContinueException e) {
      throw new StoppedException(Exit.REFUSED, e.getMessage());
    } catch (IOException e) {
      throw unwritable(state, e);
    } catch (UncheckedIOException e) {
      throw unwritable(state, e.getCause());
    } catch (StoppedException | IllegalArgumentException e) {
      throw e;
    } catch (RuntimeException | VirtualMachineError | LinkageError e) {
      // Java would return 1, after which a service manager does not start the mirror again.
      throw new StoppedException(
          Exit.UNREACHABLE, "The mirror has failed: " + Throwables.getStackTraceAsString(e));
    }
  }

  private static StoppedException unwritable(Path state, IOException cause) {
    return new StoppedException(
        Exit.UNREACHABLE, "The folder " + state + " cannot be read or written: " + cause);
  }

  private static void check(ParsedArguments parsed) {
    if (!parsed.has(FROM.name()) || !parsed.has(INTO.name()) || parsed.has("--node"))
      throw new IllegalArgumentException(
          "mirror needs --from HOST:PORT and --into HOST:PORT, and takes no --node");
    if (parsed.has(VERIFY.name()) && (parsed.has(ONCE.name()) || parsed.has(RESYNC.name())))
      throw new IllegalArgumentException("--verify only compares; omit --once and --resync");
    if (parsed.has(RESYNC.name()) && !parsed.has(ONCE.name()))
      throw new IllegalArgumentException(
          "--resync needs --once, because each start would otherwise copy a wiped source");
  }

  private static Selection selection(ParsedArguments parsed) {
    for (String type : parsed.values(TYPES))
      if (!Bucket.isTypeName(type))
        throw new IllegalArgumentException("'" + new Excerpt(type) + "' is not the name of a type");
    // The constructor checks the name.
    parsed.values(BUCKETS).forEach(Bucket::of);
    return new Selection(parsed.values(TYPES), parsed.values(BUCKETS));
  }

  private static NodeList addresses(Option option, ParsedArguments parsed) {
    return NodeList.parse(option.name(), parsed.option(option.name()).orElseThrow());
  }

  /** Connects to the source. The messages of a connection name the options of the target. */
  private static Site source(NodeSession session, ParsedArguments parsed) {
    NodeList nodes = addresses(FROM, parsed);
    Map<String, List<String>> values = new HashMap<>();
    for (Option each : ConnectionOptions.ALL)
      if (parsed.has(ofSource(each).name())) values.put(each.name(), parsed.values(ofSource(each)));
    try {
      var options = ConnectionOptions.of(nodes.url(), new ParsedArguments(List.of(), values));
      Site source = new Site(session.client().with(options), nodes.addresses(), session.console());
      source.connect();
      return source;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(withOptionsOfSource(e), e);
    } catch (StoppedException e) {
      throw new StoppedException(e.exit(), withOptionsOfSource(e));
    }
  }

  private static String withOptionsOfSource(Exception e) {
    return e.getMessage()
        .replaceAll("--(?=(ca|user|secret-file)\\b)", OF_SOURCE)
        .replace("--node ", FROM.name() + " ");
  }

  private static NodeResponse copy(Link link, ParsedArguments parsed) {
    Counts counts = new Counts();
    try {
      new Mirror(link, counts).run(parsed.has(ONCE.name()), parsed.has(RESYNC.name()));
    } catch (StoppedException e) {
      throw new StoppedException(
          e.exit() == Exit.UNREACHABLE ? Exit.UNREACHABLE : Exit.REFUSED,
          "The target may lack changes. " + e.getMessage());
    }
    long conflicts = link.folder().conflicts().count();
    Optional<String> error =
        conflicts == 0
            ? Optional.empty()
            : Optional.of(
                "Conflicts: %d. %s names them, with the reasons."
                    .formatted(conflicts, link.folder().rejectedFile()));
    if (parsed.has(Program.JSON)) {
      ObjectNode tree = counts.document().put("conflicts", conflicts);
      error.ifPresent(it -> tree.put("error", it));
      link.console().document(tree);
    } else link.console().line(counts.text() + ".");
    if (error.isPresent() || !parsed.has(Program.JSON))
      link.console()
          .errorLine(
              error.orElse(
                  "The target has everything from before the start, for "
                      + PrintableText.of(link.selection().text())
                      + "."));
    return NodeResponse.printed(error.isEmpty() ? Exit.DONE : Exit.REFUSED);
  }
}
