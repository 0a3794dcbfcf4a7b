package io.gramme.cli;

import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.NodeResponse;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The command that prints the completion script of the shell. */
final class Completion {

  private static final String PROGRAM = "gramme";
  private static final List<Option> LAUNCHER_OPTIONS =
      List.of(
          new Option("--conf", "DIR", "application.conf, or a directory that holds it."),
          new Option("--data", "DIR", "Data directory."),
          new Option("--run", "DIR", "Pid file and logs."),
          new Option("--http", "HOST:PORT", "Address of its HTTP interface."),
          new Option("--wait", "SECONDS", "Time to wait for start or stop."),
          Option.flag("--alone", "Create a ring of this node alone."),
          Option.flag("--redis", "Open the Redis port, and create its type."),
          Option.flag("--no-wait", "Do not wait until it is ready."),
          Option.flag("--force", "Kill it if it does not stop in time."));

  private Completion() {}

  /** Creates the command. It sends no request. */
  static Action action(Gramme program) {
    return Action.printing(
            "completion",
            "Prints the completion script for bash, or zsh with bashcompinit.",
            "completion",
            List.of(),
            (session, parsed) -> {
              session.console().out().print(script(program.commandLine()));
              session.console().out().flush();
              return NodeResponse.printed();
            })
        .withExample("completion > /etc/bash_completion.d/gramme");
  }

  /** Returns the script. It also completes the commands that the launcher runs itself. */
  private static String script(CommandLine line) {
    for (String name : List.of("start", "run", "stop")) {
      CommandSpec spec = CommandSpec.create();
      LAUNCHER_OPTIONS.forEach(option -> spec.addOption(Gramme.option(option)));
      line.addSubcommand(name, spec);
    }
    return AutoComplete.bash(PROGRAM, line);
  }
}
