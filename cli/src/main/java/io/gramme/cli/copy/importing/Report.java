package io.gramme.cli.copy.importing;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the operator sees of an import or a comparison. Not thread-safe. */
final class Report {

  /** The most problems in the document and on the error stream, and the most notes. */
  private static final int MAX_NAMED = 20;

  private final Console console;
  private final ProgressMeter meter;
  private final ImportOptions options;
  private final List<String> notes = new ArrayList<>();
  private final List<Outcome> problems = new ArrayList<>();
  private Counts counts = new Counts();
  private long differentProperties;

  Report(Console console, ProgressMeter meter, ImportOptions options) {
    this.console = console;
    this.meter = meter;
    this.options = options;
  }

  Counts counts() {
    return counts;
  }

  /** Continues with the counts of an interrupted run. */
  void resume(Counts earlier) {
    counts = earlier;
  }

  /** Prints something that the operator must know, and that is no failure. */
  void note(String sentence) {
    meter.clear();
    console.errorLine(sentence);
    if (notes.size() < MAX_NAMED) notes.add(sentence);
  }

  /** Prints a difference in the properties. */
  void differentProperty(String sentence) {
    differentProperties++;
    difference(sentence);
  }

  void add(Outcome outcome) {
    counts.add(outcome.kind());
    if (!outcome.kind().isProblem()) return;
    if (options.isVerifying()) difference(outcome.difference());
    if (problems.size() == MAX_NAMED) return;
    problems.add(outcome);
    meter.clear();
    if (!options.isVerifying()) console.errorLine(outcome.line());
  }

  private void difference(String line) {
    meter.clear();
    if (options.isJson()) console.errorLine(line);
    else console.line(line);
  }

  /**
   * Prints the result.
   *
   * @param stop the reason of an early end
   */
  Exit end(Optional<StoppedException> stop) {
    meter.end();
    Optional<String> error = stop.map(Throwable::getMessage).or(this::problemSentence);
    if (options.isJson()) console.document(document(stop.isEmpty(), error));
    else if (stop.isEmpty()) console.line(counts.text() + ".");
    else if (counts.total() > 0) console.line("Incomplete, after at least " + counts.text() + ".");
    if (stop.isPresent() && !options.isVerifying()) problemSentence().ifPresent(console::errorLine);
    error.ifPresent(console::errorLine);
    if (stop.filter(it -> it.exit() == Exit.UNREACHABLE).isPresent()
        && !options.isVerifying()
        && counts.total() > 0) console.errorLine("Repeat the command to continue the import.");
    return stop.map(StoppedException::exit).orElse(error.isEmpty() ? Exit.DONE : Exit.REFUSED);
  }

  private Optional<String> problemSentence() {
    long keys = counts.problems();
    if (keys + differentProperties == 0) return Optional.empty();
    if (options.isVerifying())
      return Optional.of(
          "Differences between the source and this ring: " + (keys + differentProperties) + ".");
    return Optional.of(
        "%d %s not copied. %s names each, with the reason."
            .formatted(
                keys, keys == 1 ? "key is" : "keys are", RejectedKeys.fileIn(options.state())));
  }

  private ObjectNode document(boolean isComplete, Optional<String> error) {
    ObjectNode tree =
        NodeSession.document().put("complete", isComplete).put("keys", counts.total());
    tree.setAll(counts.document());
    if (options.isVerifying()) tree.put("different_properties", differentProperties);
    ArrayNode first = tree.putArray("first_problems");
    problems.forEach(each -> first.add(each.document()));
    notes.forEach(tree.putArray("notes")::add);
    error.ifPresent(sentence -> tree.put("error", sentence));
    return tree;
  }
}
