package io.gramme.bench.failover;

import io.gramme.bench.http.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the address of a {@link Relay} with a delay, and runs it until the process ends. */
@Command(name = "relay", description = "A part of scripts/measure-mirror.")
public final class RelayCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(description = "the address of the server")
  private String server = "";

  @Option(names = "--delay", required = true, description = "milliseconds in each direction")
  private long delayMillis;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (Relay relay = new Relay(Node.parse(server), Duration.ofMillis(delayMillis))) {
      spec.commandLine().getOut().println(relay.address());
      new CountDownLatch(1).await();
    }
    return 0;
  }
}
