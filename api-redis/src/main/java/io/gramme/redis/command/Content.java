package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;

/** The data of a {@link Draft}. A changed copy shares it, and costs only what has changed. */
sealed interface Content permits Text, Entries {

  /** Every other content type is a string, and so is a malformed hash or set. */
  static Content of(Value value) {
    ValueType named = ValueType.named(value.contentType());
    if (named == ValueType.STRING) return Text.of(value.data());
    return Entries.parse(named, value.data())
        .map(Content.class::cast)
        .orElseGet(() -> Text.of(value.data()));
  }

  ValueType type();

  /** The size of the {@link #data}, in constant time. */
  int bytes();

  /** The stored form. After a change, each call copies all of it. */
  Blob data();
}
