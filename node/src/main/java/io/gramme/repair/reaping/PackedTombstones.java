package io.gramme.repair.reaping;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Tombstones as bytes, which take a fraction of the memory of objects. After many deletes, up to a
 * million wait for {@code reap-delay} at the same time.
 *
 * @param hasSurplus whether an entry {@linkplain LeafEntry#mayBeSurplus may be a surplus}
 */
public record PackedTombstones(Blob bytes, boolean hasSurplus) {

  /** A bucket is written only if it differs from the previous one. */
  static PackedTombstones of(List<DeletedKey> tombstones) {
    ByteWriter out = ByteWriter.growing(32 * tombstones.size());
    for (int i = 0; i < tombstones.size(); i++) {
      DeletedKey each = tombstones.get(i);
      Bucket bucket = each.entry().key().bucket();
      boolean isNew = i == 0 || !bucket.equals(tombstones.get(i - 1).entry().key().bucket());
      out.writeBoolean(isNew);
      if (isNew) out.writeText(bucket.type()).writeBlob(bucket.name());
      out.writeBlob(each.entry().key().name())
          .writeLong(each.entry().digest())
          .writeVarLong(each.replicas());
    }
    return new PackedTombstones(
        Blob.wrap(out.toByteArray()),
        tombstones.stream().anyMatch(it -> it.entry().mayBeSurplus()));
  }

  List<DeletedKey> unpack() {
    List<DeletedKey> all = new ArrayList<>();
    for (ByteReader in = ByteReader.of(bytes.bytes()); !in.isAtEnd(); ) {
      Bucket bucket =
          in.readBoolean()
              ? new Bucket(in.readText(), in.readBlob())
              : all.get(all.size() - 1).entry().key().bucket();
      LeafEntry entry = new LeafEntry(new Key(bucket, in.readBlob()), in.readLong());
      all.add(new DeletedKey(entry, (int) in.readVarLong()));
    }
    return all;
  }
}
