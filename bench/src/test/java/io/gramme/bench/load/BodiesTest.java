package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class BodiesTest {

  @Test
  void randomBodiesDoNotCompressTogether() throws IOException {
    Bodies bodies = Bodies.random(1024);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (WritableByteChannel out = Channels.newChannel(new DeflaterOutputStream(compressed))) {
      for (int i = 0; i < 100; i++) out.write(bodies.next());
    }
    assertThat(compressed.size()).isGreaterThan(90 * 1024);
  }
}
