package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.index.Declarations.Owner;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.util.Optional;
import java.util.Set;

/**
 * The stored state of the declared indexes of a type or bucket.
 *
 * @param own empty if the owner declares nothing itself
 * @param unbuilt the indexes whose entries need a build, also removed ones
 */
record DeclaredEntry(Owner owner, Optional<FieldIndexes> own, Set<IndexName> unbuilt) {

  private static final int EXPECTED_BYTES = 128;

  EntryChange toChange() {
    byte[] key =
        EntryKind.DECLARED
            .begin(EntryKind.NODE)
            .writeText(owner.type())
            .writeBlob(owner.bucket())
            .toByteArray();
    return own.isEmpty() && unbuilt.isEmpty()
        ? new EntryChange.Delete(key)
        : new ChecksummedValue(EXPECTED_BYTES, this::writeTo).under(key);
  }

  private void writeTo(ByteWriter out) {
    out.writeBoolean(own.isPresent());
    own.ifPresent(fields -> fields.writeTo(out));
    out.writeList(unbuilt.stream().sorted().toList(), index -> out.writeBlob(index.bytes()));
  }

  /** Reads an entry whose checksum matches. */
  static DeclaredEntry of(byte[] key, byte[] value) {
    ByteReader name = ByteReader.of(key);
    EntryKind.DECLARED.readPartition(name);
    ByteReader in = ChecksummedValue.read(key, value);
    return new DeclaredEntry(
        new Owner(name.readText(), name.readBlob()),
        in.readBoolean() ? Optional.of(FieldIndexes.readFrom(in)) : Optional.empty(),
        Set.copyOf(in.readList(each -> new IndexName(each.readBlob()))));
  }
}
