package io.gramme.cli.copy.importing;

import io.gramme.cli.terminal.ProgressBar;
import io.gramme.core.model.Bucket;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The items of an import, in a fixed order. A source never seeks: after an interruption, the import
 * reads it from the start and drops what the ring has acknowledged. Not thread-safe.
 */
public interface Source extends AutoCloseable {

  /** The name for messages. */
  String name();

  /** A text that is equal only for sources with the same items; empty if there is none. */
  Optional<String> fingerprint();

  /**
   * Prepares to return the items of an interrupted run with the same fingerprint. It precedes the
   * first {@link #next}.
   *
   * @return false if the source no longer has them
   */
  default boolean resume() {
    return true;
  }

  /**
   * The properties of the types among the items, so that a conflict stops the import before it
   * writes. It precedes the first {@link #next}.
   */
  default List<Item.Properties> declaredTypes() {
    return List.of();
  }

  /**
   * Returns the next item; empty at the end.
   *
   * @throws io.gramme.cli.session.StoppedException if the rest cannot be read
   */
  Optional<Item> next();

  /** Sentences about the whole source that are no failures. Call it after the last item. */
  default List<String> notes() {
    return List.of();
  }

  /** The share of the source that {@link #next} has returned; empty if its size is unknown. */
  Optional<ProgressBar> progress();

  @Override
  void close();

  /** The indexes that buckets declare after the import, each with its JSON Pointer. */
  default Map<Bucket, Map<String, String>> declaredIndexes() {
    return Map.of();
  }
}
