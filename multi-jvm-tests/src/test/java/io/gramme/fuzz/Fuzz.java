package io.gramme.fuzz;

import io.gramme.bench.options.NodeList;
import io.gramme.bench.options.Protocol;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Sends random requests to running nodes.
 *
 * <p>Exit codes: 0 if all nodes run, none had an internal error, and no acknowledged value is lost.
 * 1 if not. 2 if the run could not start.
 */
@Command(
    name = "fuzz",
    mixinStandardHelpOptions = true,
    description = {
      "Sends random variations of valid requests over raw sockets, and writes values between them.",
      "Afterwards, every node must run, none may have had an internal error, and all acknowledged"
          + " values",
      "must read back. Use it only for rings without data: it changes buckets and their properties."
    })
public final class Fuzz implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private NodeList nodeList;

  @Option(
      names = "--protocol",
      description = "http (default), or pb for frames to the Protocol Buffers ports of the nodes")
  private Protocol protocol = Protocol.HTTP;

  @Option(names = "--requests", description = "to send (default: ${DEFAULT-VALUE})")
  private long requests = 100_000;

  @Option(names = "--seed", description = "of all randomness (default: ${DEFAULT-VALUE})")
  private long seed = 1;

  @Option(names = "--threads", description = "that send (default: ${DEFAULT-VALUE})")
  private int threads = 32;

  @Option(
      names = "--path",
      description =
          "part of the paths to request, such as /types/fuzz- for data types (default: any)")
  private String path = "";

  /** Runs the command behind {@code scripts/fuzz}, and exits with its code. */
  public static void main(String[] args) {
    System.exit(
        new CommandLine(new Fuzz())
            .setOverwrittenOptionsAllowed(true)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(args));
  }

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    AtomicLong shown = new AtomicLong();
    long every = Math.max(1, requests / 20);
    try {
      FuzzReport report =
          run()
              .run(sent -> {
                long before = shown.get();
                if (sent - before < every || !shown.compareAndSet(before, sent)) return;
                out.println(sent + " of " + requests + " requests");
                out.flush();
              });
      out.println("seed " + seed + ": " + report);
      out.flush();
      return report.isRight() ? 0 : 1;
    } catch (IOException e) {
      spec.commandLine().getErr().println("The run could not start: " + e.getMessage());
      return CommandLine.ExitCode.USAGE;
    }
  }

  private FuzzRun run() {
    try {
      return new FuzzRun(nodeList.all(), protocol, seed, requests, threads, path);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }
}
