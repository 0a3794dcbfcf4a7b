package io.gramme.bench.orders;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The orders of a customer: the shopping cart of the Dynamo paper (§4.4). A merge of two concurrent
 * versions keeps the lines of both.
 *
 * <p>The merge is commutative, associative and idempotent. All clients that merge the same siblings
 * therefore write the same cart.
 *
 * @param lines by invoice number
 */
public record Cart(SortedMap<String, CartLine> lines) {

  /** An empty cart. */
  public static final Cart EMPTY = new Cart(Collections.emptySortedMap());

  public Cart {
    lines = Collections.unmodifiableSortedMap(new TreeMap<>(lines));
  }

  /** This cart with one more invoice. */
  public Cart with(Invoice invoice) {
    return merge(new Cart(new TreeMap<>(Map.of(invoice.number(), invoice.line()))));
  }

  /**
   * The lines of both carts. If the lines of an invoice differ, the greater one stays, so that the
   * result does not depend on the order.
   */
  public Cart merge(Cart other) {
    SortedMap<String, CartLine> all = new TreeMap<>(lines);
    other.lines.forEach(
        (number, line) -> all.merge(number, line, (a, b) -> a.compareTo(b) >= 0 ? a : b));
    return new Cart(all);
  }

  /** Whether this cart has all lines of {@code other}, unchanged. */
  public boolean holds(Cart other) {
    return lines.entrySet().containsAll(other.lines.entrySet());
  }

  /** The lines of this cart that {@code other} lacks or has with other values. */
  public Cart without(Cart other) {
    SortedMap<String, CartLine> rest = new TreeMap<>(lines);
    rest.entrySet().removeAll(other.lines.entrySet());
    return new Cart(rest);
  }

  /** Whether the cart has no lines. */
  public boolean isEmpty() {
    return lines.isEmpty();
  }

  /** The JSON of the cart. Equal carts have equal text. */
  public String json() {
    ObjectNode invoices = JsonText.newObject();
    lines.forEach((number, line) ->
        invoices.putObject(number).put("quantity", line.quantity()).put("price", line.price()));
    ObjectNode cart = JsonText.newObject();
    cart.set("invoices", invoices);
    return JsonText.of(cart).text();
  }

  /**
   * Parses the result of {@link #json}.
   *
   * @throws MalformedCartException if the text is not a cart
   */
  public static Cart parse(String json) throws MalformedCartException {
    JsonNode invoices = new JsonText(json).tree().path("invoices");
    if (!invoices.isObject()) throw new MalformedCartException("no \"invoices\"");
    SortedMap<String, CartLine> lines = new TreeMap<>();
    for (Map.Entry<String, JsonNode> entry : invoices.properties()) {
      JsonNode quantity = entry.getValue().path("quantity");
      JsonNode price = entry.getValue().path("price");
      if (!quantity.canConvertToLong() || !quantity.isIntegralNumber() || !price.isNumber()) {
        throw new MalformedCartException("invoice " + entry.getKey() + " has no quantity or price");
      }
      lines.put(entry.getKey(), new CartLine(quantity.longValue(), price.decimalValue()));
    }
    return new Cart(lines);
  }
}
