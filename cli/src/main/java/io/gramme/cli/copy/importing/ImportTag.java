package io.gramme.cli.copy.importing;

import com.google.common.hash.Hashing;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The attributes by which an import recognizes its own values in a consistent type, whose versions
 * name no writer. No port returns or accepts them, so each put of a client removes them. Patches,
 * renewals and Redis commands keep attributes, so the second one has a hash of what these change.
 */
record ImportTag(ImportWriter writer) {

  private static final String RUN = "Import-Run";

  /** Imports of version 0.3.0 have not written it. */
  private static final String CONTENT = "Import-Content";

  /** The value with the tag of this run, in place of any earlier one. */
  Value on(Value value) {
    List<Attribute> attributes = new ArrayList<>(value.attributes());
    attributes.removeIf(each -> each.name().equals(RUN) || each.name().equals(CONTENT));
    attributes.add(new Attribute(RUN, prefix() + writer.run()));
    attributes.add(new Attribute(CONTENT, hashOf(value)));
    return new Value(value.contentType(), attributes, value.data(), value.expiry());
  }

  /** The run with this writer id that has written a value; empty if none has. */
  OptionalLong runOf(Value value) {
    if (value.attributes().stream()
        .anyMatch(each -> each.name().equals(CONTENT) && !each.text().equals(hashOf(value))))
      return OptionalLong.empty();
    return value.attributes().stream()
        .filter(each -> each.name().equals(RUN) && each.text().startsWith(prefix()))
        .mapToLong(each -> Long.parseLong(each.text().substring(prefix().length())))
        .findFirst();
  }

  private static String hashOf(Value value) {
    return Hashing.farmHashFingerprint64()
        .newHasher()
        .putLong(value.expiry() instanceof Expiry.At at ? at.millis() : 0)
        .putBytes(value.data().bytes())
        .hash()
        .toString();
  }

  private String prefix() {
    return Long.toHexString(writer.writerId()) + ".";
  }
}
