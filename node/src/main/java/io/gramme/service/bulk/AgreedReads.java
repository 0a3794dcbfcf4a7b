package io.gramme.service.bulk;

import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.service.data.KeyValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The outcomes that bulk reads have found for some keys of a client's request. Each other key needs
 * a read of its own.
 *
 * @param bytes the size of their records
 */
public record AgreedReads(Map<Key, ReadOutcome> outcomes, long bytes) {

  public static final AgreedReads NONE = new AgreedReads(Map.of(), 0);

  /** These outcomes, and further ones. */
  public AgreedReads with(Map<Key, ReadOutcome> further) {
    Map<Key, ReadOutcome> all = new HashMap<>(outcomes);
    all.putAll(further);
    long allBytes = bytes;
    for (ReadOutcome each : further.values())
      if (each instanceof ReadOutcome.Found it) allBytes += it.withHidden().maxEncodedBytes();
    return new AgreedReads(all, allBytes);
  }

  /** The outcome of a key, from here or else from the store. */
  public CompletionStage<ReadOutcome> get(Key key, ReadOptions options, KeyValue store) {
    ReadOutcome known = outcomes.get(key);
    return known == null ? store.get(key, options) : CompletableFuture.completedStage(known);
  }

  /** The memory that a request holds while it waits for the rest of its keys. */
  public long heldBytesFor(List<Key> keys) {
    return outcomes.keySet().containsAll(keys) ? 0 : bytes;
  }
}
