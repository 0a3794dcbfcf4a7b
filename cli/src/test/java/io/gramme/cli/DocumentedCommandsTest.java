package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Compares the commands in the manual and in the launcher's help with the command line. */
class DocumentedCommandsTest {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  /** A command in a line of text, or a line of a code block. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "`(?:scripts/)?gramme ([^`]+)`|(?m)(?:^ *|-- |\\$\\(|& )(?:scripts/|(?<=-- ))gramme ([^#`<\\n]+)");

  private static final Pattern LAUNCHER_COMMAND =
      Pattern.compile("(start|run|stop|status|prepare|version|help|--help|start\\|.*)( .*)?");

  private static final String OPTION = "(?<![\\w-])--?[a-z][a-z-]*";

  private final CommandLine line = new Gramme(new RecordedNodes(), "h1:8098").commandLine();

  private static List<String> documented() throws IOException {
    List<String> commands = new ArrayList<>();
    Stream<Path> top = Stream.of("README.md", "SECURITY.md").map(ROOT::resolve);
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      for (Path page : Stream.concat(docs, top).toList()) {
        if (!page.toString().endsWith(".md")) continue;
        Matcher found = COMMAND.matcher(Files.readString(page));
        while (found.find())
          commands.add((found.group(1) == null ? found.group(2) : found.group(1)).strip());
      }
    }
    return commands;
  }

  @Test
  void parsesAllCommandsOfTheManual() throws IOException {
    List<String> commands = documented();
    assertThat(commands).hasSizeGreaterThan(20);
    for (String command : commands) {
      if (LAUNCHER_COMMAND.matcher(command).matches()) continue;
      String[] arguments =
          command.replaceAll("'[^']*'", "text").replaceAll("[)>;|].*", "").split(" +");
      // The text can name a command without its arguments.
      if (arguments.length == 1) assertThat(line.getSubcommands()).containsKey(arguments[0]);
      else assertThatCode(() -> line.parseArgs(arguments)).as(command).doesNotThrowAnyException();
    }
  }

  @Test
  void referenceHasExactlyTheCommandsAndTheirOptions() throws IOException {
    String[] parts = Files.readString(ROOT.resolve("docs/reference/commands.md")).split("\n## ");
    Set<String> common =
        found(OPTION, parts[2].substring(0, parts[2].indexOf('|')) + "--help --version");
    Map<String, Set<String>> listed = new TreeMap<>();
    for (String row : parts[2].lines().filter(it -> it.startsWith("| `")).toList())
      for (String name : found("[a-z-]+", row.split("\\|")[1]))
        listed.put(name, found(OPTION, row));

    Map<String, Set<String>> actual = new TreeMap<>();
    for (CommandLine command : line.getSubcommands().values())
      if (!parts[1].contains("`" + command.getCommandName() + "`"))
        actual.put(
            command.getCommandName(),
            optionsOf(command).filter(it -> !common.contains(it)).collect(Collectors.toSet()));
    assertThat(listed).containsExactlyInAnyOrderEntriesOf(actual);
    assertThat(found(OPTION, parts[1] + "--json"))
        .isEqualTo(
            found(
                "(?m)(?<=^    )--[a-z-]+(?=\\))",
                Files.readString(ROOT.resolve("scripts/gramme"))));
  }

  private static Stream<String> optionsOf(CommandLine command) {
    return Stream.concat(
        command.getCommandSpec().options().stream()
            .filter(it -> !it.hidden())
            .map(it -> it.longestName()),
        command.getSubcommands().values().stream().flatMap(DocumentedCommandsTest::optionsOf));
  }

  private static Set<String> found(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(it -> it.group())
        .collect(Collectors.toSet());
  }

  @Test
  void findsAllCommandsInHelpOfLauncher() throws IOException {
    String help = ManualPage.of(ROOT.resolve("scripts/gramme")).overview();
    for (CommandLine command : line.getSubcommands().values()) {
      String name = command.getCommandName();
      assertThat(help).as(name).containsPattern("(?m)^  (.*[ ,])?" + name + "\\b");
    }
  }

  @Test
  void completesCommandsOfLauncher() {
    CommandRunner runner = new CommandRunner();
    assertThat(runner.run("completion")).isZero();
    assertThat(runner.out())
        .contains("complete -F _complete_gramme", "--siblings", "anti-entropy", "--no-wait");
    assertThat(runner.nodes.requests()).isEmpty();
  }
}
