package io.gramme.cluster.access;

import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The versions of a user, a grant or the levels, in the format of journals and messages.
 *
 * @param versions the bytes of {@link Siblings#writeTo}
 */
public record AccessEntry(String user, String scope, byte[] versions) {

  static AccessEntry of(AccessKey key, Siblings siblings) {
    ByteWriter out = ByteWriter.growing(256);
    siblings.writeTo(out);
    return new AccessEntry(key.user(), key.scope(), out.toByteArray());
  }

  /** The versions of each entry. */
  static Map<AccessKey, Siblings> read(List<AccessEntry> entries) {
    Map<AccessKey, Siblings> all = new HashMap<>();
    for (AccessEntry each : entries)
      all.merge(
          new AccessKey(each.user, each.scope),
          Siblings.readFrom(ByteReader.of(each.versions)),
          Siblings::merge);
    return all;
  }
}
