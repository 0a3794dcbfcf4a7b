package io.gramme.documents.overview;

import io.gramme.core.model.PrintableText;
import java.util.Set;

/**
 * How an operator starts a node on its host. The parts are data: the node that shows a command
 * creates and quotes it, so that no other node can put text into a shell.
 *
 * @param program the first word of commands: {@code scripts/gramme}, or {@code gramme} from a
 *     package
 * @param run the run directory of the node; empty for that of commands without an option
 * @param service the service of systemd that runs the node; empty if there is none
 */
public record Installation(String program, String run, String service) {

  private static final String SCRIPT = "scripts/gramme";
  private static final Set<String> PROGRAMS = Set.of(SCRIPT, "gramme");
  private static final String SERVICE = "[A-Za-z0-9][\\w.@-]*";
  private static final String SAFE = "[\\w./:@%+=,-]+";

  /** The default node of a host. It uses the constants above. */
  public static final Installation DEFAULT = new Installation(SCRIPT, "", "");

  /** The first word of the commands that this process names in its advice. */
  public static final String PROGRAM = System.getProperty("gramme.launcher.program", SCRIPT);

  /** Replaces invalid parts by their defaults. */
  public Installation {
    if (!PROGRAMS.contains(program)) program = SCRIPT;
    if (!service.matches(SERVICE)) service = "";
    run = PrintableText.of(run);
  }

  /** The command that starts the node if it does not run. */
  public String start() {
    return service.isEmpty() ? program + " start" + option() : "systemctl start " + service;
  }

  /** The command that stops the node, also if it does not respond, and starts it. */
  public String restart() {
    return service.isEmpty()
        ? program + " stop --force" + option() + " && " + start()
        : "systemctl restart " + service;
  }

  private String option() {
    if (run.isEmpty()) return "";
    return " --run " + (run.matches(SAFE) ? run : "'" + run.replace("'", "'\\''") + "'");
  }
}
