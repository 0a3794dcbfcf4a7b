package io.gramme.bench;

import io.gramme.bench.http.Node;
import io.gramme.bench.http.StoreClients;
import io.gramme.bench.options.CannotStartException;
import io.gramme.bench.options.NodeList;
import io.gramme.bench.orders.Cart;
import io.gramme.bench.orders.Invoice;
import io.gramme.bench.orders.Invoices;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Loads the orders and carts of a real shop, reads them back from every node, and reports missing
 * and changed values.
 *
 * <p>Exit codes: 0 if all values are correct, 1 if not, 2 if the run could not start.
 */
@Command(
    name = "load-orders",
    mixinStandardHelpOptions = true,
    description = {
      "Stores 25,900 real invoices, one object each, and a cart per customer. Then reads all of"
          + " them",
      "from every node. Exits with 0 only if no value is missing or changed."
    })
public final class LoadOrders implements Callable<Integer> {

  private static final int MAX_CONCURRENCY = 1024;
  private static final int MAX_PROBLEMS_SHOWN = 5;

  @Spec private CommandSpec spec;

  @Mixin private NodeList nodeList;

  @Option(names = "--limit", paramLabel = "N", description = "load only the first N invoices")
  private int limit = Integer.MAX_VALUE;

  @Option(
      names = "--others",
      paramLabel = "FILE",
      description = "write the invoices beyond --limit as JSON Lines, for an import")
  private Optional<Path> others = Optional.empty();

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      description = "operations in flight, 1 to 1024 (default: ${DEFAULT-VALUE})")
  private int concurrency = 16;

  @Option(
      names = "--progress",
      paramLabel = "FORM",
      description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
  private Progress.Form form = Progress.Form.LINES;

  @Override
  public Integer call() throws CannotStartException, InterruptedException {
    if (limit < 1) throw new ParameterException(spec.commandLine(), "--limit must be at least 1");
    if (concurrency < 1 || concurrency > MAX_CONCURRENCY)
      throw new ParameterException(spec.commandLine(), "--concurrency must be 1 to 1024");
    try (StoreClients clients = clients()) {
      nodeList.requireRunning();
      return new Run(clients, spec.commandLine().getOut()).load();
    }
  }

  private StoreClients clients() {
    try {
      return new StoreClients(nodeList.all());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** One run of the command: load, merge siblings, read back, report. */
  private final class Run {

    private final Invoices everything = Invoices.bundled();
    private final Invoices invoices = everything.first(limit);
    private final SortedMap<String, Cart> carts = invoices.carts();
    private final Problems failures = new Problems(MAX_PROBLEMS_SHOWN);
    private final Problems mismatches = new Problems(MAX_PROBLEMS_SHOWN);
    private final Workers workers = new Workers(concurrency, failures);
    private final StoreClients clients;
    private final PrintWriter out;
    private final Shop shop;
    private final Audit audit;

    Run(StoreClients clients, PrintWriter out) {
      this.clients = clients;
      this.out = out;
      shop = new Shop(clients);
      audit = new Audit(shop, carts, everything.carts(), mismatches);
    }

    int load() throws CannotStartException, InterruptedException {
      if (others.isPresent()) writeOthers(others.get());
      out.printf(
          "%d invoices, %d carts, nodes %s%n", invoices.size(), carts.size(), clients.nodes());
      long began = System.nanoTime();
      workers.each(invoices.all(), progress("load", invoices.size()), shop::store);
      Duration loading = since(began);
      List<String> customers = List.copyOf(carts.keySet());
      workers.each(customers, progress("merge", customers.size()), shop::mergeSiblings);
      began = System.nanoTime();
      for (Node node : clients.nodes()) {
        workers.each(
            invoices.all(),
            progress("read back", invoices.size()),
            (Invoice invoice) -> audit.checkOrder(node, invoice));
        workers.each(
            customers,
            progress("carts", customers.size()),
            customer -> audit.checkCart(node, customer));
      }
      return report(loading, since(began));
    }

    private void writeOthers(Path file) throws CannotStartException {
      try {
        Files.write(
            file, everything.all().stream().skip(invoices.size()).map(Invoice::json).toList());
      } catch (IOException e) {
        throw new CannotStartException(file + " cannot be written: " + e);
      }
    }

    private int report(Duration loading, Duration reading) {
      out.println();
      out.println(Latencies.heading());
      out.println(shop.puts().line(loading));
      out.println(shop.updates().line(loading));
      out.println(audit.gets().line(reading));
      out.println();
      out.printf("records      %d%n", invoices.size() + carts.size());
      out.printf(
          "siblings     %d carts were read with siblings, and merged%n", shop.siblingsSeen());
      out.printf("retries      %d%n", clients.retries());
      out.printf("failed       %d%n", failures.count());
      failures.first().forEach(failure -> out.println("  " + failure));
      if (workers.tooManyFailures()) out.println("  too many failures: some items were skipped");
      out.printf("mismatches   %d%n", mismatches.count());
      mismatches.first().forEach(mismatch -> out.println("  " + mismatch));
      out.flush();
      return failures.count() + mismatches.count() == 0 ? 0 : 1;
    }

    private Progress progress(String phase, int total) {
      return new Progress(form, out, phase, total);
    }

    private static Duration since(long beganNanos) {
      return Duration.ofNanos(System.nanoTime() - beganNanos);
    }
  }
}
