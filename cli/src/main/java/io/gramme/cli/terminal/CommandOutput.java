package io.gramme.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The output and the inherited options of a command that prints its result itself.
 *
 * @param spec the parsed command
 * @param meter shows the progress
 */
public record CommandOutput(CommandSpec spec, ProgressMeter meter) {

  private static final String JSON = "--json";
  private static final String NODE = "--node";

  public CommandOutput(CommandSpec spec) {
    this(spec, meter(spec.commandLine().getErr()));
  }

  private static ProgressMeter meter(PrintWriter err) {
    return new ProgressMeter(err, err instanceof TerminalWriter, System::nanoTime);
  }

  public PrintWriter out() {
    return spec.commandLine().getOut();
  }

  public PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Prints JSON. */
  public void document(JsonNode tree) {
    tree.toPrettyString().lines().forEach(out()::println);
  }

  /**
   * Returns whether {@code --json} is given.
   *
   * @param own whether it follows the command's name
   */
  public boolean isJson(boolean own) {
    return own || spec.parent().commandLine().getParseResult().hasMatchedOption(JSON);
  }

  /**
   * Returns the value of {@code --node}.
   *
   * @param own the value after the command's name; empty if there is none
   * @param defaultNode the node without the option
   */
  public String node(String own, String defaultNode) {
    if (!own.isEmpty()) return own;
    return spec.parent().commandLine().getParseResult().matchedOptionValue(NODE, defaultNode);
  }

  /** Shows the progress of an operation. */
  public void progress(String name, long done, long total, String unit) {
    if (total > 0) meter.show(name, new ProgressBar(Math.min(done, total), total, unit));
  }

  /** Ends the progress of the last operation. */
  public void endProgress() {
    meter.end();
  }
}
