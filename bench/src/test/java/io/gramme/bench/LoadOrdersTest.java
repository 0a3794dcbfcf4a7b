package io.gramme.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.gramme.bench.orders.Cart;
import io.gramme.bench.orders.Invoice;
import io.gramme.bench.orders.Invoices;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("tools")
class LoadOrdersTest {

  private static final int LIMIT = 150;
  private static final String ORDER = "/types/default/buckets/orders/keys/536365";
  private static final String CUSTOMER = "17850";
  private static final String CART = "/types/siblings/buckets/carts/keys/" + CUSTOMER;

  @AutoClose private final FakeStore store = new FakeStore(3);
  private final StringWriter output = new StringWriter();

  @Test
  void storesAndReadsBackAllOrdersAndCarts() {
    assertThat(load()).as(output.toString()).isZero();
    assertThat(output.toString()).contains("mismatches   0").contains("failed       0");
    assertThat(store.at(ORDER)).containsExactly(first().all().get(0).json());
    assertThat(store.at(CART)).containsExactly(cart().json());
  }

  @Test
  void writesTheInvoicesBeyondTheLimitForAnImport(@TempDir Path folder) {
    Path file = folder.resolve("others.jsonl");
    assertThat(load("--others", file.toString())).as(output.toString()).isZero();
    List<Invoice> all = Invoices.bundled().all();
    assertThat(linesOf(file)).hasSize(all.size() - LIMIT).startsWith(all.get(LIMIT).json());
  }

  @Test
  void secondRunSucceeds() {
    load();
    assertThat(load()).as(output.toString()).isZero();
    // Concurrent updates that add nothing new leave equal siblings, which the client hides.
    assertThat(store.at(CART)).containsOnly(cart().json());
  }

  @Test
  void shorterRunAfterLongerOneSucceeds() {
    load();
    assertThat(load("--limit", "20")).as(output.toString()).isZero();
  }

  @Test
  void mergesSiblingsWithoutLoss() {
    Cart earlier = Cart.EMPTY.with(Invoices.bundled().all().get(0));
    store.plant(CART, earlier.json()).plant(CART, Cart.EMPTY.json());
    assertThat(load()).as(output.toString()).isZero();
    assertThat(output.toString()).doesNotContain("siblings     0");
    assertThat(store.at(CART)).containsExactly(cart().json());
  }

  @Test
  void retriesOverloadedStore() {
    store.busyAt(request -> request % 9 == 0);
    assertThat(load()).as(output.toString()).isZero();
    assertThat(output.toString()).doesNotContain("retries      0");
  }

  @Test
  void reportsLostOrder() {
    store.altering((path, value) -> path.equals(ORDER) ? "" : value);
    assertThat(load()).isEqualTo(1);
    assertThat(output.toString()).contains("mismatches   3").contains("order 536365");
  }

  @Test
  void reportsChangedOrder() {
    store.altering((path, value) -> path.equals(ORDER) ? value.replace("40", "41") : value);
    assertThat(load()).isEqualTo(1);
    assertThat(output.toString()).contains("\"quantity\":40").contains("\"quantity\":41");
  }

  @Test
  void reportsCartWithoutInvoice() {
    String lost = "\"536365\":{\"quantity\":40,\"price\":3.91},";
    store.altering((path, value) -> path.equals(CART) ? value.replace(lost, "") : value);
    assertThat(load()).isEqualTo(1);
    assertThat(output.toString()).contains("cart of 17850").contains("536365");
  }

  @Test
  void reportsCartWithForeignInvoice() {
    store.plant(CART, "{\"invoices\":{\"999\":{\"quantity\":1,\"price\":1}}}");
    assertThat(load()).isEqualTo(1);
    assertThat(output.toString()).contains("expected nothing of another").contains("\"999\"");
  }

  @Test
  void reportsSiblingsThatStayAfterMerge() {
    store.altering((path, value) -> {
      if (path.equals(CART)) store.plant(path, Cart.EMPTY.json());
      return value;
    });
    assertThat(load()).isEqualTo(1);
    assertThat(output.toString()).contains("expected one version");
  }

  @Test
  void reportsInvalidCart() {
    store.plant(CART, "hello");
    assertThat(load()).isEqualTo(1);
    assertThat(output.toString()).contains("cart of 17850: not JSON");
  }

  @Test
  void reportsNodeThatDoesNotAnswer() {
    FakeStore gone = new FakeStore(1);
    gone.close();
    assertThat(run(gone.addresses())).isEqualTo(2);
    assertThat(output.toString()).contains(gone.addresses().get(0) + " does not answer");
  }

  @Test
  void rejectsInvalidArguments() {
    assertThat(load("--limit", "0")).isEqualTo(2);
    assertThat(load("--concurrency", "1025")).isEqualTo(2);
    assertThat(run(List.of("ann"))).isEqualTo(2);
    assertThat(output.toString()).contains("not host:port: ann").contains("--limit must be");
  }

  private int load(String... options) {
    List<String> args = new ArrayList<>(List.of("--limit", "" + LIMIT, "--concurrency", "8"));
    if (options.length > 0 && options[0].equals("--limit")) args.clear();
    args.addAll(List.of(options));
    args.addAll(store.addresses());
    return run(args);
  }

  private int run(List<String> args) {
    CommandLine command = Measure.command("load-orders");
    command.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
    return command.execute(args.toArray(String[]::new));
  }

  private static Invoices first() {
    return Invoices.bundled().first(LIMIT);
  }

  private static Cart cart() {
    return first().carts().get(CUSTOMER);
  }
}
