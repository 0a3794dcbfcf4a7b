package io.gramme.bench.orders;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A sale of the shop, or its cancellation.
 *
 * @param number six digits, after a letter for special entries; identifies the invoice
 * @param date in the format of the shop, month first: {@code 12/1/2010 8:26}
 * @param customer empty for an anonymous sale
 * @param line the number of items and their mean price
 */
public record Invoice(String number, String date, String customer, String country, CartLine line) {

  /** The text that the shop uses for a missing customer. */
  private static final String ANONYMOUS = "(blank)";

  private static final int FIELDS = 6;
  private static final CsvFactory CSV = new CsvFactory();
  private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("M/d/uuuu H:mm");

  public Invoice {
    if (number.isEmpty()) throw new IllegalArgumentException("an invoice needs a number");
  }

  /**
   * Parses a row {@code InvoiceNo,InvoiceDate,CustomerID,Country,Quantity,UnitPrice}.
   *
   * @throws IllegalArgumentException if the row is invalid
   */
  public static Invoice parse(String row) {
    var fields = fields(row);
    if (fields.size() != FIELDS) throw new IllegalArgumentException("invalid invoice: " + row);
    String customer = fields.get(2).equals(ANONYMOUS) ? "" : fields.get(2);
    CartLine line = new CartLine(Long.parseLong(fields.get(4)), new BigDecimal(fields.get(5)));
    return new Invoice(fields.get(0), fields.get(1), customer, fields.get(3), line);
  }

  private static List<String> fields(String row) {
    List<String> fields = new ArrayList<>();
    try (CsvParser parser = CSV.createParser(row)) {
      while (parser.nextToken() != null)
        if (parser.hasToken(JsonToken.VALUE_STRING)) fields.add(parser.getText());
    } catch (IOException e) {
      throw new IllegalArgumentException("invalid invoice: " + row, e);
    }
    return fields;
  }

  /** The customer; empty for an anonymous sale. */
  public Optional<String> buyer() {
    return customer.isEmpty() ? Optional.empty() : Optional.of(customer);
  }

  /** The day of the date. */
  public LocalDate day() {
    return LocalDate.parse(date, DATE);
  }

  /**
   * Joins this invoice with a later row of the same number. The result has the earlier date, all
   * items, and the mean price weighted by items.
   */
  Invoice join(Invoice later) {
    long items = Math.abs(line.quantity());
    long laterItems = Math.abs(later.line.quantity());
    BigDecimal total =
        line.price()
            .multiply(BigDecimal.valueOf(items))
            .add(later.line.price().multiply(BigDecimal.valueOf(laterItems)));
    BigDecimal price =
        items + laterItems == 0
            ? line.price()
            : total.divide(BigDecimal.valueOf(items + laterItems), 4, RoundingMode.HALF_EVEN);
    CartLine joined = new CartLine(line.quantity() + later.line.quantity(), price);
    return new Invoice(number, date, customer, country, joined);
  }

  /** The JSON of the invoice. Equal invoices have equal text. */
  public String json() {
    ObjectNode object = JsonText.newObject();
    object.put("invoice", number).put("date", date).put("day", day().toString());
    buyer().ifPresent(buyer -> object.put("customer", buyer));
    object.put("country", country).put("quantity", line.quantity()).put("price", line.price());
    return JsonText.of(object).text();
  }
}
