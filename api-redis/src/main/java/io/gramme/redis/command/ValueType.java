package io.gramme.redis.command;

import java.util.Locale;

/** The types of Redis that a value can have. */
enum ValueType {
  STRING("application/octet-stream"),
  HASH("application/vnd.gramme.redis-hash"),
  SET("application/vnd.gramme.redis-set"),
  ZSET("application/vnd.gramme.redis-sorted-set");

  final String contentType;

  ValueType(String contentType) {
    this.contentType = contentType;
  }

  static ValueType named(String contentType) {
    if (contentType.equals(HASH.contentType)) return HASH;
    if (contentType.equals(ZSET.contentType)) return ZSET;
    return contentType.equals(SET.contentType) ? SET : STRING;
  }

  /** The reply of {@code TYPE}. */
  String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
