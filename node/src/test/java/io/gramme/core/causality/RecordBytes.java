package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;

/** Records as bytes on disk. */
final class RecordBytes {

  private RecordBytes() {}

  static byte[] of(LocalRecord record) {
    ByteWriter out = ByteWriter.growing(record.expectedBytes());
    record.writeTo(out);
    return out.toByteArray();
  }

  static LocalRecord read(byte[] bytes) {
    return LocalRecord.readFrom(ByteReader.of(bytes));
  }
}
