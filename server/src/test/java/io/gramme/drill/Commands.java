package io.gramme.drill;

import static java.util.stream.Collectors.joining;

import io.gramme.cli.CommandRun;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.HttpNodeClient;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Runs the commands of an operator in this process, and notes them in the transcript.
 *
 * @param host that on which they run; empty for one without a node
 */
record Commands(Transcript transcript, Optional<Host> host) {

  private static final Duration LONGEST = Duration.ofMinutes(2);

  /** A command gives a stopped member 19 s to return. The drill knows that it will not. */
  private static final int HASTE = 20;

  /** Ends a command as a signal does: no handler of the command sees it. */
  private static final class Interrupt extends Error {
    private static final long serialVersionUID = 1;
  }

  /** The network of one command. Nothing passes it after the interruption. */
  private static final class Line {
    final Predicate<ObjectRequest> interruption;
    final long startNanos = System.nanoTime();
    final AtomicInteger inFlight = new AtomicInteger();
    volatile boolean isCut;

    Line(Predicate<ObjectRequest> interruption) {
      this.interruption = interruption;
    }

    boolean isLate() {
      return System.nanoTime() - startNanos > LONGEST.toNanos();
    }
  }

  private record Client(Line line, NodeClient nodes) implements NodeClient {
    @Override
    public NodeClient with(ConnectionOptions options) {
      return new Client(line, nodes.with(options));
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      line.inFlight.incrementAndGet();
      try {
        if (line.isCut) throw new Interrupt();
        ObjectResponse response = nodes.exchange(node, request);
        if (!line.isLate() && !line.interruption.test(request)) return response;
        line.isCut = true;
        throw new Interrupt();
      } finally {
        line.inFlight.decrementAndGet();
      }
    }
  }

  Commands on(Host other) {
    return new Commands(transcript, Optional.of(other));
  }

  /** The commands on the host of the first member that runs. */
  Commands at(Ring ring) {
    return on(ring.host());
  }

  /** Interrupts a command before it receives the response to its nth write. */
  static Predicate<ObjectRequest> atWrite(int number) {
    AtomicInteger writes = new AtomicInteger();
    return request -> isWrite(request) && writes.incrementAndGet() == number;
  }

  private static boolean isWrite(ObjectRequest request) {
    boolean readsRecords = request.path().matches(".*/buckets/[^/]+/records.*");
    return !request.method().equals("GET") && !readsRecords;
  }

  /** Runs a command. Its words have no spaces. */
  Outcome run(String format, Object... arguments) {
    return noted(execute(format.formatted(arguments), any -> false, 1));
  }

  /** Runs a command that only reads, for an audit. */
  Outcome look(String format, Object... arguments) {
    return execute(format.formatted(arguments), any -> false, 1);
  }

  /** Runs a command at a ring, until it ends or a request interrupts it. */
  Outcome run(Ring ring, Predicate<ObjectRequest> interruption, String command) {
    return noted(execute(command, interruption, ring.isWhole() ? 1 : HASTE));
  }

  private Outcome noted(Outcome outcome) {
    String lines = outcome.err().lines().limit(6).map(it -> "\n  " + it).collect(joining());
    String prompt = host.map(it -> it.name() + "$ ").orElse("");
    transcript.add("%sgramme %s -> %d%s", prompt, outcome.command(), outcome.exit(), lines);
    return outcome;
  }

  private Outcome execute(String command, Predicate<ObjectRequest> interruption, int haste) {
    Line line = new Line(interruption);
    try {
      CommandRun run =
          CommandRun.pausing(
              new Client(line, HttpNodeClient.withTimeout(LONGEST, host.map(Host::localNode))),
              host.map(Host::address).orElse("unused:1"),
              time -> Waiting.pause(time.dividedBy(haste)),
              command.strip().split(" +"));
      if (!line.isCut) return new Outcome(command, run.exit(), run.out(), run.err());
    } catch (Interrupt expected) {
      // Other threads of the command can still have requests in flight.
    }
    Waiting.until(() -> Fault.require(line.inFlight.get() == 0, "a request does not end"));
    Fault.require(!line.isLate(), "'%s' does not end", command);
    return new Outcome(command, Outcome.INTERRUPTED, "", "");
  }
}
