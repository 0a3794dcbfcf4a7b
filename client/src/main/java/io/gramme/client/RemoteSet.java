package io.gramme.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A set of texts in a bucket type with the data type {@code set} or {@code gset}. Thread-safe.
 *
 * <pre>{@code
 * RemoteSet tags = client.set(BucketName.of("posts").inType("sets"), "post-1");
 * tags.add("news", "sport");
 * tags.remove(tags.read(), "sport");
 * }</pre>
 */
public final class RemoteSet {

  private final DataTypeOperations operations;

  RemoteSet(DataTypeOperations operations) {
    this.operations = operations;
  }

  /** The same set, whose reads reflect its updates; see {@link Options#readingOwnWrites}. */
  public RemoteSet readingOwnWrites() {
    return new RemoteSet(operations.readingOwnWrites());
  }

  /**
   * The same set, which lives at least this long after each update. No update shortens its life.
   * Without this, the bucket's property {@code gramme_expires_in} applies.
   *
   * @throws IllegalArgumentException as {@link Options#expiring} does
   */
  public RemoteSet expiring(Duration after) {
    return new RemoteSet(operations.lasting(Options.DEFAULTS.expiring(after)));
  }

  /** The same set, whose updates make it permanent, regardless of the bucket's property. */
  public RemoteSet neverExpiring() {
    return new RemoteSet(operations.lasting(Options.DEFAULTS.neverExpiring()));
  }

  /**
   * The result of a read.
   *
   * @param context what the read has seen, for a later remove
   * @param secondsLeft the time until the set expires; 0 if it does not expire, or does not exist
   */
  public record Elements(Set<String> values, Context context, long secondsLeft) {

    /** A result without an expiry. */
    public Elements(Set<String> values, Context context) {
      this(values, context, 0);
    }

    /** The time until the set expires, in whole seconds, rounded up; empty without an expiry. */
    public Optional<Duration> expiresIn() {
      return DataTypeOperations.expiresIn(secondsLeft);
    }
  }

  /** Reads the elements; none for a new set. */
  public Elements read() {
    DataTypeOperations.Read read = operations.read("set", "gset");
    Set<String> values = new LinkedHashSet<>();
    read.value().ifPresent(array -> array.forEach(element -> values.add(element.asText())));
    return new Elements(values, read.context(), read.secondsLeft());
  }

  /** Adds elements. Of a concurrent remove and add of one element, the add wins. */
  public void add(String... elements) {
    operations.update(operation("add_all", elements), Context.NONE);
  }

  /**
   * Removes elements that a read has returned. An element that was added again since then stays.
   */
  public void remove(Elements read, String... elements) {
    operations.update(operation("remove_all", elements), read.context());
  }

  static ObjectNode operation(String name, String... elements) {
    ObjectNode operation = JsonNodeFactory.instance.objectNode();
    ArrayNode list = operation.putArray(name);
    for (String element : elements) list.add(element);
    return operation;
  }
}
