package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.records.Content;
import io.gramme.core.causality.Floors;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.StateEdit;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.datatypes.WholeValues;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Tombstone;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the versions of a run.
 *
 * @param nowMillis the ring's clock before it read the keys. No version is later, so with
 *     last-write-wins, each write that the read has missed wins over the copy
 */
record KeyVersions(ImportWriter writer, long nowMillis) {

  /**
   * The versions for some content.
   *
   * @param replaced the stored versions that they supersede
   * @param keepsSiblings whether the bucket keeps concurrent versions. If not, a version must be
   *     later than its past, or replicas could select different winners
   * @throws RejectedKeyException if there are too many siblings
   */
  Siblings of(Content content, Siblings replaced, boolean keepsSiblings) {
    if (content.siblings().size() >= ImportWriter.MAX_VERSIONS)
      throw new RejectedKeyException("it has " + ImportWriter.MAX_VERSIONS + " siblings or more");
    VersionVector past = writer.past(replaced);
    List<Version> versions = new ArrayList<>();
    for (Content.Sibling sibling : content.siblings()) {
      HybridTime time = sibling.time().filter(it -> it.compareTo(now()) < 0).orElse(now());
      if (!keepsSiblings) time = time.atLeastAfter(past.latestTime());
      versions.add(writer.version(versions.size(), time, past, sibling.payload()));
    }
    HybridTime latest = HybridTime.latest(now(), past.latestTime());
    Expiry end = content.stateExpiry();
    if (content.dataType().isEmpty() || end.hasPassed(latest.millis()))
      return new Siblings(versions);
    // An expired state removes nothing, so the deletes that it replaces need a version that stays.
    if (end instanceof Expiry.At && !replaced.deletes().isEmpty())
      versions.add(writer.version(versions.size(), latest, past, new Tombstone()));
    versions.add(
        writer.state(
            versions.size(),
            latest,
            past,
            content.dataType().get(),
            editOf(content).carrying(floorsOf(replaced)),
            end));
    return new Siblings(versions);
  }

  /** The version that deletes what earlier runs have written. */
  Siblings tombstone(Siblings replaced) {
    VersionVector past = writer.past(replaced);
    HybridTime time = now().atLeastAfter(past.latestTime());
    Floors floors = floorsOf(replaced);
    if (floors.isEmpty()) return Siblings.of(writer.version(0, time, past, new Tombstone()));
    StateEdit edit = StateEdit.NONE.carrying(floors);
    return Siblings.of(
        writer.state(0, time, past, replaced.dataType().orElseThrow(), edit, Expiry.NEVER));
  }

  /**
   * What a client would read of new versions.
   *
   * @throws RejectedKeyException if no node could read their state
   */
  Content asRead(Siblings versions) {
    try {
      return Content.of(versions.asOf(nowMillis));
    } catch (MalformedBytesException e) {
      throw new RejectedKeyException("its state is invalid: " + e.getMessage());
    }
  }

  /**
   * A reset that the copy supersedes must still apply to concurrent increments. Only a ring that
   * stores floors is sure to accept them.
   */
  private static Floors floorsOf(Siblings replaced) {
    return replaced
        .dataType()
        .filter(type -> type.accumulates() && !replaced.state().floors().isEmpty())
        .map(type -> Reset.floorsOf(type, replaced.state()))
        .orElse(Floors.NONE);
  }

  private HybridTime now() {
    return HybridTime.ofMillis(nowMillis);
  }

  private static StateEdit editOf(Content content) {
    if (content instanceof Content.Sketch hll) {
      if (Integer.bitCount(hll.sketch().registers().size()) != 1)
        throw new RejectedKeyException("its state is invalid: its size is no power of two");
      return WholeValues.editOf(hll.sketch());
    }
    if (content instanceof Content.Mixed mixed) return editOf(mixed.counter());
    return WholeValues.editOf(((Content.Typed) content).value());
  }
}
