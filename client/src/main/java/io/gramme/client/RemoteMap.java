package io.gramme.client;

import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * A map in a bucket type with the data type {@code map}. Thread-safe.
 *
 * <pre>{@code
 * RemoteMap ann = client.map(BucketName.of("users").inType("maps"), "ann");
 * ann.update(change -> change.counter("visits").increment(1).register("name").assign("Ann"));
 * long visits = ann.read().counter("visits");
 * }</pre>
 */
public final class RemoteMap {

  private final DataTypeOperations operations;

  RemoteMap(DataTypeOperations operations) {
    this.operations = operations;
  }

  /** The same map, whose reads reflect its updates; see {@link Options#readingOwnWrites}. */
  public RemoteMap readingOwnWrites() {
    return new RemoteMap(operations.readingOwnWrites());
  }

  /**
   * The same map, which lives at least this long after each update. No update shortens its life.
   * Without this, the bucket's property {@code gramme_expires_in} applies.
   *
   * @throws IllegalArgumentException as {@link Options#expiring} does
   */
  public RemoteMap expiring(Duration after) {
    return new RemoteMap(operations.lasting(Options.DEFAULTS.expiring(after)));
  }

  /** The same map, whose updates make it permanent, regardless of the bucket's property. */
  public RemoteMap neverExpiring() {
    return new RemoteMap(operations.lasting(Options.DEFAULTS.neverExpiring()));
  }

  /** Reads the fields; none for a new map. */
  public MapFields read() {
    DataTypeOperations.Read read = operations.read("map");
    return new MapFields(read.value(), read.context(), read.secondsLeft());
  }

  /**
   * Changes fields. A node applies all changes or none. Removes concern what the node reads before.
   *
   * @throws UnavailableException if no node has confirmed the changes. With an increment among
   *     them, they {@link UnavailableException#mayHaveSucceeded may have succeeded}
   */
  public void update(UnaryOperator<MapChange> changes) {
    send(changes, Context.NONE);
  }

  /** Changes fields. Removes concern only what {@code read} has returned. */
  public void update(MapFields read, UnaryOperator<MapChange> changes) {
    send(changes, read.context());
  }

  private void send(UnaryOperator<MapChange> changes, Context seen) {
    MapChange change = changes.apply(new MapChange());
    if (change.isRepeatable()) {
      operations.update(change.operation(), seen);
      return;
    }
    if (!seen.isNone()) change.operation().put("context", seen.encoded());
    operations.updateOnce(change.operation());
  }
}
