package io.gramme.bench;

import io.gramme.storage.engine.EngineChoice;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Compares storage engines in a Markdown table: load, reads of existing and absent keys, disk
 * space, memory, and the time to open. Each engine runs in its own process.
 *
 * <p>Exit codes: 0 for success, 1 if an engine failed, 2 for invalid arguments.
 */
@Command(
    name = "measure-engines",
    mixinStandardHelpOptions = true,
    description = {
      "Loads keys into a data directory of each engine, opens it again, reads existing and absent",
      "keys, and prints a Markdown table. Each engine runs in its own process and uses a temporary",
      "directory under --dir. The required disk space is about twice the number of keys times"
          + " their",
      "size."
    })
public final class MeasureEngines implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(names = "--keys", description = "to load (default: ${DEFAULT-VALUE})")
  private int keys = 1_000_000;

  @Option(names = "--size", description = "of a value, bytes (default: ${DEFAULT-VALUE})")
  private int size = 1024;

  @Option(
      names = "--reads",
      description = "of existing keys, and again of absent ones (default: ${DEFAULT-VALUE})")
  private int reads = 200_000;

  @Option(
      names = "--engines",
      split = ",",
      description = "as in gramme.storage.engine (default: ${DEFAULT-VALUE})",
      defaultValue = "leveldb-jni,rocksdb")
  private List<String> engines = new ArrayList<>();

  @Option(names = "--cache-mib", description = "of the engine (default: ${DEFAULT-VALUE})")
  private int cacheMebibytes = 64;

  @Option(names = "--dir", description = "of the data (default: ${DEFAULT-VALUE})")
  private Path folder = Path.of("target", "measure-engines");

  @Option(names = "--inside", hidden = true)
  private boolean inside;

  @Override
  public Integer call() throws Exception {
    if (keys < 1 || size < 1 || reads < 1 || cacheMebibytes < 1)
      throw new ParameterException(spec.commandLine(), "all numbers must be at least 1");
    List<EngineChoice> choices = engines.stream().map(this::choice).toList();
    PrintWriter out = spec.commandLine().getOut();
    if (inside) {
      EngineRun.Load load = new EngineRun.Load(keys, size, reads, cacheMebibytes);
      out.println(new EngineRun(choices.get(0), folder, load).row());
      out.flush();
      return 0;
    }
    out.printf("%,d keys of %,d bytes, cache %d MiB%n%n", keys, size, cacheMebibytes);
    out.print(EngineRun.HEADER);
    out.flush();
    int failed = 0;
    for (String engine : engines) if (runAlone(engine) != 0) failed++;
    return failed == 0 ? 0 : 1;
  }

  private EngineChoice choice(String name) {
    try {
      return EngineChoice.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "unknown engine " + name, e);
    }
  }

  private int runAlone(String engine) throws IOException, InterruptedException {
    Process alone =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseG1GC",
                "-cp",
                System.getProperty("java.class.path"),
                Measure.class.getName(),
                spec.name(),
                "--inside",
                "--engines=" + engine,
                "--keys=" + keys,
                "--size=" + size,
                "--reads=" + reads,
                "--cache-mib=" + cacheMebibytes,
                "--dir=" + folder)
            .inheritIO()
            .start();
    try {
      return alone.waitFor();
    } finally {
      alone.destroy();
    }
  }
}
