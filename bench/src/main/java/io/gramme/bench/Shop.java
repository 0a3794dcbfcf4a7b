package io.gramme.bench;

import io.gramme.bench.http.Node;
import io.gramme.bench.http.OperationFailedException;
import io.gramme.bench.http.StoreClients;
import io.gramme.bench.orders.Cart;
import io.gramme.bench.orders.Invoice;
import io.gramme.bench.orders.MalformedCartException;
import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.Found;
import java.util.concurrent.atomic.LongAdder;

/**
 * A shop that stores its orders and carts like the example of the Dynamo paper (§4.4). It writes
 * orders without a context. It reads carts, merges them, and writes them with the context of the
 * read.
 *
 * <p>Every write can be repeated safely: an order always has the same text, and a cart only grows.
 */
final class Shop {

  private static final BucketName ORDERS = BucketName.of("orders");
  private static final BucketName CARTS = BucketName.of("carts").inType("siblings");

  private final StoreClients clients;
  private final Bucket<String> orders;
  private final Bucket<String> carts;
  private final Latencies puts = new Latencies("order puts");
  private final Latencies updates = new Latencies("cart updates");
  private final LongAdder siblingsSeen = new LongAdder();

  Shop(StoreClients clients) {
    this.clients = clients;
    this.orders = clients.bucket(ORDERS);
    this.carts = clients.bucket(CARTS);
  }

  Latencies puts() {
    return puts;
  }

  Latencies updates() {
    return updates;
  }

  /** The number of reads that returned a cart with siblings. */
  long siblingsSeen() {
    return siblingsSeen.sum();
  }

  /** Stores an invoice, and adds it to the cart of its customer if it has one. */
  void store(Invoice invoice) throws OperationFailedException {
    long began = System.nanoTime();
    orders.put(invoice.number(), invoice.json());
    puts.since(began);
    if (invoice.buyer().isPresent()) {
      update(invoice.buyer().orElseThrow(), Cart.EMPTY.with(invoice));
    }
  }

  /** Merges the siblings of a cart, if it has any. */
  void mergeSiblings(String customer) throws OperationFailedException {
    Found<String> found = carts.get(customer);
    if (found.siblings().size() < 2) return;
    siblingsSeen.increment();
    carts.put(customer, merged(customer, found).json(), found.context());
  }

  /** Reads an order from one node. */
  Found<String> order(Node node, Invoice invoice) {
    return clients.bucket(ORDERS, node).get(invoice.number());
  }

  /** Reads a cart from one node. */
  Found<String> cart(Node node, String customer) {
    return clients.bucket(CARTS, node).get(customer);
  }

  private void update(String customer, Cart added) throws OperationFailedException {
    long began = System.nanoTime();
    Found<String> found = carts.get(customer);
    if (found.siblings().size() > 1) siblingsSeen.increment();
    carts.put(customer, merged(customer, found).merge(added).json(), found.context());
    updates.since(began);
  }

  private static Cart merged(String customer, Found<String> found) throws OperationFailedException {
    try {
      Cart cart = Cart.EMPTY;
      for (String sibling : found.siblings()) cart = cart.merge(Cart.parse(sibling));
      return cart;
    } catch (MalformedCartException e) {
      throw new OperationFailedException("cart of " + customer + ": " + e.getMessage());
    }
  }
}
