package io.gramme.cli.copy.importing;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.api.metadata.Metadata;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.PrintableText;
import io.gramme.core.model.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Reads a whole source without a node, and shows what an import would store and reject. */
public final class DryRun implements Mode {

  private static final int FIRST_ROWS = 5;
  private static final int FIRST_PROBLEMS = 20;
  private static final int MAX_SHOWN_BYTES = 1_000;

  /** The default of the setting. A dry run asks no node. */
  private static final int MAX_VALUE_BYTES = 1 << 20;

  private final Console console;
  private final ProgressMeter meter;
  private final boolean isJson;
  private final Counts counts = new Counts();
  private final ObjectNode document = NodeSession.document().put("dry_run", true);
  private final ArrayNode rows = document.putArray("first_rows");
  private final ArrayNode problems = document.putArray("first_problems");
  private final ArrayNode notes = document.putArray("notes");
  private final LongAdder largeValues = new LongAdder();
  private volatile boolean needsRows = true;

  private DryRun(Console console, boolean isJson) {
    this.console = console;
    this.meter = console.meter();
    this.isJson = isJson;
  }

  /**
   * Runs the command.
   *
   * @param form sentences on how the source is read
   */
  public static NodeResponse run(
      NodeSession session, Source source, List<String> form, boolean isJson) {
    DryRun run = new DryRun(session.console(), isJson);
    form.forEach(run::note);
    KeySet keys = new KeySet(Path.of(System.getProperty("java.io.tmpdir")));
    try (Pass pass =
        new Pass(
            source,
            run,
            new RingRecords(session),
            run.meter,
            new Pace(OptionalInt.empty()),
            keys)) {
      pass.run();
    } catch (StoppedException e) {
      return run.end(Optional.of(e.getMessage()));
    }
    source.notes().forEach(run::note);
    if (run.largeValues.sum() > 0)
      run.note(
          "Values above 1 MiB: %d. A node rejects them unless you raise gramme.http.max-value-bytes."
              .formatted(run.largeValues.sum()));
    return run.end(Optional.empty());
  }

  private NodeResponse end(Optional<String> error) {
    meter.end();
    long rejected = counts.problems();
    print(
        "Nothing is stored. An import would accept %d and reject %d%s."
            .formatted(
                counts.total() - rejected, rejected, error.isPresent() ? ", and then stop" : ""));
    document.put("complete", error.isEmpty()).put("keys", counts.total()).put("rejected", rejected);
    error.ifPresent(sentence -> document.put("error", sentence));
    if (isJson) console.document(document);
    error.ifPresent(console::errorLine);
    return NodeResponse.printed(
        error.isEmpty() && rejected == 0 ? NodeResponse.Exit.DONE : NodeResponse.Exit.REFUSED);
  }

  private void note(String sentence) {
    notes.add(sentence);
    print(sentence);
  }

  private void print(String line) {
    meter.clear();
    if (!isJson) console.line(PrintableText.of(line));
  }

  @Override
  public String name() {
    return "reading";
  }

  @Override
  public long begin() {
    return 0;
  }

  @Override
  public void onProperties(Item.Properties properties) {
    // Only a ring can tell whether they conflict.
  }

  @Override
  public BucketWork open(Bucket bucket) {
    return keys -> keys.stream().map(it -> accepted(it.entry(), it.content())).toList();
  }

  private Outcome accepted(Item.Entry entry, Content content) {
    for (Content.Sibling sibling : content.siblings())
      if (sibling.payload() instanceof Value value && value.data().size() > MAX_VALUE_BYTES)
        largeValues.increment();
    return Outcome.of(entry, Outcome.Kind.COPIED, needsRows ? shown(content) : "");
  }

  private static String shown(Content content) {
    StringJoiner text = new StringJoiner(" ");
    content.dataType().ifPresent(type -> text.add("(" + type.text() + ")"));
    for (Content.Sibling sibling : content.siblings()) {
      if (!(sibling.payload() instanceof Value value)) continue;
      int size = value.data().size();
      text.add(
          size > MAX_SHOWN_BYTES
              ? new Excerpt(value.data().text()) + " (" + size + " bytes)"
              : value.data().text());
      Metadata.of(value)
          .indexes()
          .forEach(it -> text.add(it.index().text() + "=" + it.term().text()));
    }
    return text.toString();
  }

  @Override
  public void onOutcomes(List<Outcome> outcomes) {
    for (Outcome outcome : outcomes) {
      counts.add(outcome.kind());
      if (outcome.kind().isProblem()) {
        if (problems.size() < FIRST_PROBLEMS) problems.add(outcome.document());
        print("Rejected: " + outcome.line());
      } else if (needsRows) {
        needsRows = rows.add(outcome.line()).size() < FIRST_ROWS;
        print(outcome.line());
      }
    }
  }

  @Override
  public void onPosition(long position) {
    // A dry run always begins at the start.
  }

  @Override
  public void forEachSweptBucket(Set<Bucket> named, Consumer<Bucket> action) {
    // It knows no keys of a ring.
  }
}
