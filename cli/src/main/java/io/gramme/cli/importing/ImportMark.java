package io.gramme.cli.importing;

import io.gramme.core.causality.ImportWriter;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The attribute by which an import recognizes its own values in a consistent type, whose versions
 * name no writer. No port returns or accepts it, so each write of a client removes it.
 */
record ImportMark(ImportWriter writer) {

  private static final String NAME = "Import-Run";

  /** The value with the mark of this run. */
  Value on(Value value) {
    List<Attribute> attributes = new ArrayList<>(value.attributes());
    attributes.add(new Attribute(NAME, prefix() + writer.run()));
    return new Value(value.contentType(), attributes, value.data(), value.expiry());
  }

  /** The run with this writer id that has written a value; empty if none has. */
  OptionalLong runOf(Value value) {
    return value.attributes().stream()
        .filter(each -> each.name().equals(NAME) && each.text().startsWith(prefix()))
        .mapToLong(each -> Long.parseLong(each.text().substring(prefix().length())))
        .findFirst();
  }

  private String prefix() {
    return Long.toHexString(writer.writerId()) + ".";
  }
}
