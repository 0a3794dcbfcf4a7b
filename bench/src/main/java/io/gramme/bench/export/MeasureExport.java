package io.gramme.bench.export;

import io.gramme.bench.process.ProcessFigures;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingVersion;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Measures the time and the memory of {@code export --from-backup}, with a tenth of the keys and
 * with all.
 *
 * <p>Exit codes: 0 for success, 1 if an export has failed or lacks keys, 2 for invalid arguments.
 */
@Command(
    name = "measure-export",
    mixinStandardHelpOptions = true,
    description = {
      "Writes the backups of three members that each store every key, without a ring. Runs export",
      "--from-backup in its own process with a heap of 256 MiB, for a tenth of the keys and for",
      "all, and prints a Markdown table. CPU time and resident memory need Linux."
    })
public final class MeasureExport implements Callable<Integer> {

  private static final List<NodeId> MEMBERS = Stream.of("n1", "n2", "n3").map(NodeId::new).toList();
  private static final Pattern HEAP_AFTER_COLLECTION = Pattern.compile("M->(\\d+)M");
  private static final int SAMPLE_MILLIS = 20;

  @Spec private CommandSpec spec;

  @Option(names = "--keys", paramLabel = "N", description = "(default: ${DEFAULT-VALUE})")
  private int keys = 1_000_000;

  @Option(names = "--size", description = "of a value, bytes (default: ${DEFAULT-VALUE})")
  private int size = 100;

  @Option(names = "--dir", description = "for temporary files (default: ${DEFAULT-VALUE})")
  private Path parent = Path.of("target", "measure-export");

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (keys < 10 || size < 1)
      throw new ParameterException(spec.commandLine(), "at least 10 keys of 1 byte are required");
    Path folder = Files.createTempDirectory(Files.createDirectories(parent), "export");
    try {
      List<Integer> counts = List.of(keys / 10, keys);
      writeBackups(folder, counts);
      PrintWriter out = spec.commandLine().getOut();
      out.println(
          "| keys | seconds | CPU seconds | heap after a collection at most, MiB | resident at most, MiB |");
      out.println("|---|---|---|---|---|");
      for (int count : counts) if (!export(folder, count, out)) return 1;
      return 0;
    } finally {
      new DurableFolder(folder).delete();
    }
  }

  /** All directories are closed before the first export, so that no compaction runs beside it. */
  private void writeBackups(Path folder, List<Integer> counts) throws IOException {
    Path journal = folder.resolve("ring");
    List<Member> members = MEMBERS.stream().map(Member::of).toList();
    RingJournal.write(
        RingVersion.first(members, StoppedMember.PARTITIONS, StoppedMember.REPLICAS), journal);
    Instant run = Instant.now();
    for (NodeId id : MEMBERS)
      try (StoppedMember member = new StoppedMember(id, folder.resolve(id.value()), journal)) {
        int stored = 0;
        for (int count : counts) {
          member.store(stored, count, size);
          member.backUp(backups(folder, count), run);
          stored = count;
        }
      }
  }

  private static Path backups(Path folder, int count) {
    return folder.resolve("backups-" + count);
  }

  /** Prints the row of one export, with the options that {@code scripts/gramme} gives Java. */
  private boolean export(Path folder, int count, PrintWriter out)
      throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-Xlog:gc",
                "-cp",
                System.getProperty("java.class.path"),
                "io.gramme.cli.Gramme",
                "export",
                StoppedMember.BUCKET,
                "--from-backup=" + backups(folder, count),
                "--work=" + folder,
                "-o=" + folder.resolve(count + ".jsonl"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    ProcessFigures figures = lastFigures(process);
    double seconds = (System.nanoTime() - start) / 1e9;
    String printed = Files.readString(output);
    if (process.exitValue() != 0 || !printed.contains("Exported " + count + " key")) {
      spec.commandLine().getErr().println(printed);
      return false;
    }
    int heap =
        HEAP_AFTER_COLLECTION
            .matcher(printed)
            .results()
            .mapToInt(it -> Integer.parseInt(it.group(1)))
            .max()
            .orElse(0);
    out.printf(
        Locale.ROOT,
        "| %,d | %.1f | %.1f | %d | %d |%n",
        count,
        seconds,
        figures.cpuMicros() / 1e6,
        heap,
        figures.peakResidentBytes() >> 20);
    out.flush();
    return true;
  }

  /** Waits for the end of a process, which takes its figures with it. */
  private static ProcessFigures lastFigures(Process process) throws InterruptedException {
    try {
      ProcessFigures last = ProcessFigures.of(process.pid());
      while (!process.waitFor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
        ProcessFigures now = ProcessFigures.of(process.pid());
        if (now.peakResidentBytes() > 0) last = now;
      }
      return last;
    } finally {
      process.destroy();
    }
  }
}
