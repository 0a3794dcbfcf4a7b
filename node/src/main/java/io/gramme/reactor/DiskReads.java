package io.gramme.reactor;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/**
 * The bytes that this process has read from disks, as Linux reports them. They include mapped
 * files, but not what the page cache had.
 */
final class DiskReads {

  private static final String FILE = "/proc/self/io";
  private static final String FIELD = "\nread_bytes: ";
  private static final int MAX_FILE_BYTES = 512;

  private DiskReads() {}

  static boolean areReported() {
    return bytes().isPresent();
  }

  /** The bytes since the start; empty on other systems, and without a free file descriptor. */
  static OptionalLong bytes() {
    try (InputStream in = new FileInputStream(FILE)) {
      byte[] content = new byte[MAX_FILE_BYTES];
      int length = in.readNBytes(content, 0, content.length);
      return bytesIn(new String(content, 0, length, StandardCharsets.US_ASCII));
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }

  static OptionalLong bytesIn(String report) {
    int field = report.indexOf(FIELD);
    int end = report.indexOf('\n', field + 1);
    if (field < 0 || end < 0) return OptionalLong.empty();
    return OptionalLong.of(Long.parseLong(report, field + FIELD.length(), end, 10));
  }
}
