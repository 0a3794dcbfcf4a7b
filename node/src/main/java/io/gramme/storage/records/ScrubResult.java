package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import java.util.List;
import java.util.Optional;

/**
 * The result of one slice of a scrub.
 *
 * @param last the position after which the next slice begins; empty after the last slice
 * @param entries the number of checked entries
 * @param repaired the number of corrected entries
 * @param removed the removed damaged records, as type, bucket and key; as hexadecimal bytes if the
 *     key is damaged. Other replicas restore them.
 */
public record ScrubResult(Optional<Blob> last, int entries, int repaired, List<String> removed) {

  public ScrubResult {
    removed = List.copyOf(removed);
  }
}
