package io.gramme.cli;

import io.gramme.cli.session.HttpNodeClient;
import io.gramme.core.model.BuildVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * The manual page {@code gramme(1)}. It contains the texts that {@code --help} prints.
 *
 * @param overview the help text of {@code scripts/gramme}
 * @param commands the help text of each command, by its name
 */
record ManualPage(String overview, Map<String, String> commands) {

  private static final String BEGIN = "<<'TEXT'\n";
  private static final String END = "\nTEXT\n";
  private static final String PART = "(?m)^\\[";

  ManualPage {
    commands = new TreeMap<>(commands);
  }

  /**
   * Writes the page. The build runs this program.
   *
   * @param arguments the script {@code scripts/gramme}, and the file to write
   */
  public static void main(String[] arguments) throws IOException {
    Files.writeString(Path.of(arguments[1]), of(Path.of(arguments[0])).text());
  }

  /** Reads the help texts of the launcher and of this program. */
  static ManualPage of(Path launcher) throws IOException {
    String script = Files.readString(launcher.resolveSibling("lib/help.sh"));
    int from = script.indexOf(BEGIN) + BEGIN.length();
    List<String> parts = List.of(script.substring(from, script.indexOf(END, from)).split(PART));
    Gramme program =
        new Gramme(HttpNodeClient.withTimeout(Duration.ZERO, Optional.empty()), "127.0.0.1:8098");
    Map<String, String> commands = new TreeMap<>();
    program
        .commandLine()
        .getSubcommands()
        .forEach((name, each) ->
            commands.put(each.getCommandName(), each.getUsageMessage(CommandLine.Help.Ansi.OFF)));
    // The launcher runs these itself, or passes them on with other options.
    for (String name : List.of("start", "run", "stop", "status", "doctor", "prepare"))
      commands.put(name, helpOf(name, parts));
    return new ManualPage(helpOf("overview", parts), commands);
  }

  /** Joins the parts whose first line names the command, as {@code usage} of the launcher does. */
  private static String helpOf(String command, List<String> parts) {
    return parts.stream()
        .map(part -> part.split("]\n", 2))
        .filter(part -> List.of(part[0].split(" ")).contains(command))
        .map(part -> part[1])
        .collect(Collectors.joining());
  }

  /** The page in the format of man. */
  String text() {
    List<String> lines = new ArrayList<>();
    lines.add(".TH GRAMME 1 \"\" \"Gramme " + BuildVersion.OURS.number() + "\"");
    lines.add(".SH NAME");
    lines.add("gramme \\- run a node of a Gramme cluster, and read, write and change the cluster");
    lines.add(".SH DESCRIPTION");
    addVerbatim(lines, overview);
    lines.add(".SH COMMANDS");
    commands.forEach((name, help) -> {
      lines.add(".SS " + escaped(name));
      addVerbatim(lines, help);
    });
    return String.join("\n", lines) + "\n";
  }

  private static void addVerbatim(List<String> lines, String text) {
    lines.add(".nf");
    // The page is part of a package, which installs the launcher as "gramme".
    text.replace("scripts/gramme", "gramme").lines().map(ManualPage::escaped).forEach(lines::add);
    lines.add(".fi");
  }

  /** A line that begins with a dot or an apostrophe would be a macro. */
  private static String escaped(String line) {
    return (line.matches("[.'].*") ? "\\&" : "") + line.replace("\\", "\\e").replace("-", "\\-");
  }
}
