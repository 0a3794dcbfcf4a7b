package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.records.InterruptNotice;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.copy.records.RingRetries;
import io.gramme.cli.keys.BucketIndexes;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs an import or a comparison, and prints its result. */
public final class Import {

  private final NodeSession session;
  private final ImportOptions options;
  private final Function<Path, Source> sources;
  private final ProgressMeter meter;
  private final Report report;
  private final RingRetries retries;
  private final RingRecords records;

  private Import(NodeSession session, ImportOptions options, Function<Path, Source> sources) {
    this.session = session;
    this.options = options;
    this.sources = sources;
    this.meter = session.console().meter();
    this.report = new Report(session.console(), meter, options);
    this.retries = new RingRetries(session.console());
    this.records = new RingRecords(session, retries);
  }

  /**
   * Runs the command.
   *
   * @param source opens the source. It receives a folder for its files, which outlast an
   *     interrupted import
   */
  public static NodeResponse run(
      NodeSession session, ImportOptions options, Function<Path, Source> source) {
    Import command = new Import(session, options, source);
    String interrupted =
        options.isVerifying()
            ? "The comparison was interrupted."
            : "The import was interrupted. Repeat the command to continue it.";
    Optional<StoppedException> stop =
        InterruptNotice.during(command::tryRun, interrupted, session.console(), options.isJson());
    return NodeResponse.printed(command.report.end(stop));
  }

  private Optional<StoppedException> tryRun() {
    try {
      if (options.isVerifying()) verify();
      else copy();
      return Optional.empty();
    } catch (StoppedException e) {
      return Optional.of(e);
    } catch (UncheckedIOException e) {
      return Optional.of(failed(e.getCause()));
    } catch (IOException e) {
      return Optional.of(failed(e));
    }
  }

  private static StoppedException failed(IOException cause) {
    return new StoppedException(Exit.REFUSED, "A file cannot be read or written: " + cause);
  }

  private void copy() throws IOException {
    RecordSender sender = new RecordSender(session.node(), session.client(), retries);
    sender.begin();
    try (StateDirectory state = StateDirectory.open(options.state());
        Source source = sources.apply(state.path());
        Checkpoints checkpoints = new Checkpoints(state)) {
      pass(
          source,
          new Copy(
              source, session, records, sender, state, checkpoints, report, options.existing()),
          state.path());
      source.declaredIndexes().forEach(this::declare);
      checkpoints.complete();
    }
    if (!sender.pendingRepair().isEmpty())
      report.note(
          "A quorum has each key. Repairs bring them to "
              + String.join(", ", sender.pendingRepair())
              + ".");
  }

  /** It follows the keys, so that an import that is rejected changes no property. */
  private void declare(Bucket bucket, Map<String, String> fields) {
    try {
      new BucketIndexes(session, RingProperties.path(Scope.of(bucket)))
          .add(fields, Deadline.after(BucketIndexes.WAIT, System::nanoTime))
          .forEach(report::note);
    } catch (NodeUnreachableException e) {
      throw new StoppedException(Exit.UNREACHABLE, e.getMessage());
    }
  }

  private void verify() throws IOException {
    Path folder = Files.createTempDirectory("gramme-verify");
    try (Source source = sources.apply(folder)) {
      pass(source, new Verification(source, session, records, report), folder);
    } finally {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) Files.delete(file);
      }
      Files.delete(folder);
    }
  }

  private void pass(Source source, Mode mode, Path folder) {
    Pace pace = new Pace(options.rate());
    try (Pass pass = new Pass(source, mode, records, meter, pace, new KeySet(folder))) {
      pass.run();
    }
    source.notes().forEach(report::note);
  }
}
