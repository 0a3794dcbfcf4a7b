package io.gramme.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The ways in which a table is damaged. Each changes the file in place, as a disk does. */
enum TableDamage {
  EMPTY,
  HALF,
  WITHOUT_LAST_BYTE,
  EXTENDED,
  MISSING,
  FLIPPED_DATA,
  /** RocksDB has its list of filters and indexes at this position. */
  FLIPPED_INDEX,
  FLIPPED_FOOTER;

  void applyTo(Path table) throws IOException {
    long size = Files.size(table);
    switch (this) {
      case EMPTY -> cut(table, 0);
      case HALF -> cut(table, size / 2);
      case WITHOUT_LAST_BYTE -> cut(table, size - 1);
      case EXTENDED -> Files.write(table, new byte[100], StandardOpenOption.APPEND);
      case MISSING -> Files.delete(table);
      case FLIPPED_DATA -> flip(table, size / 3);
      case FLIPPED_INDEX -> flip(table, size - 130);
      case FLIPPED_FOOTER -> flip(table, size - 3);
    }
  }

  static void flip(Path table, long position) throws IOException {
    try (FileChannel file =
        FileChannel.open(table, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer one = ByteBuffer.allocate(1);
      file.read(one, position);
      file.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ 0x04)}), position);
    }
  }

  private static void cut(Path table, long length) throws IOException {
    try (FileChannel file = FileChannel.open(table, StandardOpenOption.WRITE)) {
      file.truncate(length);
    }
  }
}
