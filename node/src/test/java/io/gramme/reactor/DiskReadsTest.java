package io.gramme.reactor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiskReadsTest {

  @Test
  void returnsBytesFromDisksAndNotThoseFromCache() {
    String report = "rchar: 6976\nwchar: 0\nread_bytes: 12288\nwrite_bytes: 4096\n";
    assertThat(DiskReads.bytesIn(report)).hasValue(12_288);
  }

  @Test
  void returnsNothingWithoutWholeField() {
    assertThat(DiskReads.bytesIn("rchar: 6976\nwchar: 0\n")).isEmpty();
    assertThat(DiskReads.bytesIn("rchar: 6976\nread_bytes: 12")).isEmpty();
  }
}
