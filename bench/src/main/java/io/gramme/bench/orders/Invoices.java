package io.gramme.bench.orders;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The invoices of a file, in its order and without duplicates.
 *
 * <p>A few invoices have two rows, because their entry continued into the next minute: the customer
 * is the same, and the dates are one minute apart. Both rows are joined, because an object exists
 * once per key and a later write would lose the items of the earlier row.
 *
 * @param all without duplicate numbers
 */
public record Invoices(List<Invoice> all) {

  private static final String HEADER =
      "InvoiceNo,InvoiceDate,CustomerID,Country,Quantity,UnitPrice";
  private static final String BUNDLED = "online-retail-invoices.csv";

  public Invoices {
    all = List.copyOf(all);
  }

  /** The real invoices in this module; see the README beside the file. */
  public static Invoices bundled() {
    try (InputStream file = Invoices.class.getResourceAsStream(BUNDLED);
        BufferedReader reader =
            new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8))) {
      return parse(reader.lines().toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Parses a header line and one row per line.
   *
   * @throws IllegalArgumentException if the header or a row is invalid
   */
  public static Invoices parse(List<String> lines) {
    if (lines.isEmpty() || !lines.get(0).equals(HEADER)) {
      throw new IllegalArgumentException("the first line is not " + HEADER);
    }
    Map<String, Invoice> byNumber = new LinkedHashMap<>();
    for (String row : lines.subList(1, lines.size())) {
      Invoice invoice = Invoice.parse(row);
      byNumber.merge(invoice.number(), invoice, Invoice::join);
    }
    return new Invoices(List.copyOf(byNumber.values()));
  }

  /** The first {@code limit} invoices, or all if there are fewer. */
  public Invoices first(int limit) {
    return new Invoices(all.subList(0, Math.min(limit, all.size())));
  }

  /** The number of invoices. */
  public int size() {
    return all.size();
  }

  /** The cart of each customer with a name. */
  public SortedMap<String, Cart> carts() {
    SortedMap<String, SortedMap<String, CartLine>> lines = new TreeMap<>();
    for (Invoice invoice : all) {
      invoice
          .buyer()
          .ifPresent(buyer ->
              lines
                  .computeIfAbsent(buyer, any -> new TreeMap<>())
                  .put(invoice.number(), invoice.line()));
    }
    SortedMap<String, Cart> carts = new TreeMap<>();
    lines.forEach((buyer, cart) -> carts.put(buyer, new Cart(cart)));
    return carts;
  }
}
