package io.gramme.storage;

import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.EntryKind;
import java.util.List;
import java.util.Optional;

/** A real engine that receives the writes of a version without secondary indexes. */
public record EngineWithoutTerms(Engine engine) implements Engine {

  @Override
  public Optional<byte[]> get(byte[] key) {
    return engine.get(key);
  }

  @Override
  public void write(List<EntryChange> changes, boolean sync) {
    engine.write(changes.stream().filter(EngineWithoutTerms::isKnown).toList(), sync);
  }

  private static boolean isKnown(EntryChange change) {
    return !EntryKind.TERM.isKindOf(change.key()) && !EntryKind.BUILT.isKindOf(change.key());
  }

  @Override
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    engine.scan(from, to, visitor);
  }

  @Override
  public void close() {
    engine.close();
  }
}
