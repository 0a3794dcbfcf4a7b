package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One command of the program.
 *
 * @param name the name on the command line
 * @param summary one sentence for the help
 * @param examples at least one example, without {@code scripts/gramme}
 * @param arguments the positional arguments, in order
 * @param options the options, without those that all commands have
 * @param handler sends the requests
 * @param formatter formats the result
 * @param loop repeats the command with {@code --watch}; empty if the command has no such option
 * @param subcommands the commands whose names can follow this one
 */
public record Action(
    String name,
    String summary,
    List<String> examples,
    List<Argument> arguments,
    List<Option> options,
    Handler handler,
    Formatter formatter,
    Optional<WatchLoop> loop,
    List<Action> subcommands) {

  private static final Option FORCE = Option.flag("--force", "Ignore the risks that plan lists.");
  private static final Option WATCH =
      Option.flag("--watch", "Repeat the output every 2 seconds until the work is finished.");

  public Action {
    examples = List.copyOf(examples);
    arguments = List.copyOf(arguments);
    options = List.copyOf(options);
    subcommands = List.copyOf(subcommands);
  }

  /**
   * A positional argument.
   *
   * @param label its name in the help
   * @param summary one sentence for the help
   * @param min the minimum number of values
   * @param max the maximum number of values; more than one only for the last argument
   */
  public record Argument(String label, String summary, int min, int max) {

    public static Argument one(String label, String summary) {
      return new Argument(label, summary, 1, 1);
    }

    public static Argument optional(String label, String summary) {
      return new Argument(label, summary, 0, 1);
    }

    public static Argument many(String label, String summary) {
      return new Argument(label, summary, 1, Integer.MAX_VALUE);
    }

    public static Argument any(String label, String summary) {
      return new Argument(label, summary, 0, Integer.MAX_VALUE);
    }
  }

  /**
   * An option.
   *
   * @param name the name with its dashes
   * @param label the name of its value in the help; empty for a flag
   * @param summary one sentence for the help
   */
  public record Option(String name, String label, String summary, Kind kind) {

    /** What follows the name of an option. */
    public enum Kind {
      /** One value, or none for a flag. */
      SINGLE,
      /** One value, and the option can be repeated. */
      REPEATED,
      /** One or more values. */
      LIST,
      /** The same, and the command needs the option. */
      REQUIRED_LIST,
      /** The node of the command, in place of {@code --node}. */
      NODE
    }

    public Option(String name, String label, String summary) {
      this(name, label, summary, Kind.SINGLE);
    }

    public static Option flag(String name, String summary) {
      return new Option(name, "", summary);
    }

    public static Option list(String name, String label, String summary) {
      return new Option(name, label, summary, Kind.LIST);
    }

    public static Option repeated(String name, String label, String summary) {
      return new Option(name, label, summary, Kind.REPEATED);
    }

    /** Whether the option can have several values in one call. */
    public boolean hasManyValues() {
      return isList() || kind == Kind.REPEATED;
    }

    public boolean isList() {
      return kind == Kind.LIST || kind == Kind.REQUIRED_LIST;
    }

    public boolean isFlag() {
      return label.isEmpty();
    }
  }

  /**
   * The arguments and options of one call.
   *
   * @param arguments the positional arguments, in order
   * @param values the values by option name, with its dashes; a flag has none
   */
  public record ParsedArguments(List<String> arguments, Map<String, List<String>> values) {

    public ParsedArguments {
      arguments = List.copyOf(arguments);
      values = Map.copyOf(values);
    }

    public String first() {
      return arguments.get(0);
    }

    public String second() {
      return arguments.get(1);
    }

    public boolean force() {
      return has(FORCE.name());
    }

    public boolean isWatching() {
      return has(WATCH.name());
    }

    public boolean has(String option) {
      return values.containsKey(option);
    }

    /** Returns the value of an option. That of a flag is empty, and a list has commas. */
    public Optional<String> option(String name) {
      return Optional.ofNullable(values.get(name)).map(all -> String.join(",", all));
    }

    /** Returns the values of an option as they were given. */
    public List<String> values(Option option) {
      return values.getOrDefault(option.name(), List.of());
    }

    /** Returns the values of an option as paths, which can contain commas. */
    public List<Path> paths(Option option) {
      return values(option).stream().map(Path::of).toList();
    }

    public Optional<Path> path(Option option) {
      return paths(option).stream().findFirst();
    }

    /** Returns the values of an option that is a list. Commas also separate them. */
    public List<String> list(Option option) {
      return option(option.name()).map(text -> List.of(text.split(","))).orElse(List.of());
    }
  }

  /** Sends the requests of a command. */
  public interface Handler {
    NodeResponse on(NodeSession session, ParsedArguments parsed) throws NodeUnreachableException;
  }

  /** Formats the result of a command for a terminal. */
  public interface Formatter {
    List<String> lines(JsonNode tree);

    /** Returns a value to write byte by byte instead of the lines; empty for most commands. */
    default Optional<byte[]> value(JsonNode tree) {
      return Optional.empty();
    }

    /** Returns the exit code of a command whose result can be bad news. */
    default NodeResponse.Exit exit(JsonNode tree) {
      return NodeResponse.Exit.DONE;
    }
  }

  /** Creates a command without options of its own. */
  public static Action of(
      String name,
      String summary,
      String example,
      List<Argument> arguments,
      Handler handler,
      Formatter formatter) {
    return new Action(
        name,
        summary,
        List.of(example),
        arguments,
        List.of(),
        handler,
        formatter,
        Optional.empty(),
        List.of());
  }

  /** Creates a command whose handler prints the result, see {@link NodeResponse#printed()}. */
  public static Action printing(
      String name, String summary, String example, List<Argument> arguments, Handler handler) {
    return of(name, summary, example, arguments, handler, tree -> List.of());
  }

  /** Returns a copy with the option {@code --force}. */
  public Action forcible() {
    return with(FORCE);
  }

  /** Returns a copy with more options. */
  public Action with(Option... more) {
    List<Option> all = new ArrayList<>(options);
    all.addAll(List.of(more));
    return new Action(
        name, summary, examples, arguments, all, handler, formatter, loop, subcommands);
  }

  /** Returns a copy with one more example. */
  public Action withExample(String example) {
    List<String> all = new ArrayList<>(examples);
    all.add(example);
    return new Action(
        name, summary, all, arguments, options, handler, formatter, loop, subcommands);
  }

  /** Returns a copy with the option {@code --watch}. */
  public Action withLoop(WatchLoop watchLoop) {
    Action with = with(WATCH);
    return new Action(
        name,
        summary,
        examples,
        arguments,
        with.options(),
        handler,
        formatter,
        Optional.of(watchLoop),
        subcommands);
  }

  /** Returns a copy with commands whose names can follow its own. */
  public Action withSubcommands(Action... all) {
    return new Action(
        name, summary, examples, arguments, options, handler, formatter, loop, List.of(all));
  }

  /** Returns the lines in which a node confirms a change. */
  public static List<String> confirmation(JsonNode tree) {
    return tree.path("done").asText("Done.").lines().toList();
  }
}
