package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.records.Content;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.model.Value;

/** Estimates the memory of a key's content, which bounds a batch. */
final class ContentSize {

  private static final int OBJECT_BYTES = 64;

  private ContentSize() {}

  static long of(Content content) {
    if (content instanceof Content.Sketch hll) return hll.sketch().registers().size();
    if (content instanceof Content.Typed typed) return of(typed.value());
    long bytes = 0;
    for (Content.Sibling sibling : content.siblings())
      bytes += OBJECT_BYTES + (sibling.payload() instanceof Value value ? of(value) : 0);
    return bytes;
  }

  private static long of(Value value) {
    long bytes = (long) value.data().size() + value.contentType().length();
    for (Value.Attribute each : value.attributes())
      bytes += OBJECT_BYTES + each.name().length() + each.text().length();
    return bytes;
  }

  private static long of(DataValue value) {
    if (value instanceof DataValue.Elements set)
      return set.values().stream().mapToLong(each -> OBJECT_BYTES + each.size()).sum();
    if (value instanceof DataValue.Fields map)
      return map.values().entrySet().stream()
          .mapToLong(each -> OBJECT_BYTES + each.getKey().text().size() + of(each.getValue()))
          .sum();
    return value instanceof DataValue.Text register ? register.value().size() : OBJECT_BYTES;
  }
}
