package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The output of a node while its reader is blocked. */
@Timeout(30)
class NonBlockingOutputTest {

  private static final int LIMIT = 1000;
  private static final String LINE = "0123456789";

  private final Semaphore writes = new Semaphore(0);
  private final ByteArrayOutputStream read = new ByteArrayOutputStream();
  private final List<Long> reports = new CopyOnWriteArrayList<>();
  private final NonBlockingOutput output =
      new NonBlockingOutput("output", new BlockedTarget(), LIMIT, reports::add);
  private final PrintStream printer = output.printer();

  /** Accepts one write per permit. */
  private final class BlockedTarget extends OutputStream {

    @Override
    public void write(int single) {
      write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      writes.acquireUninterruptibly();
      read.write(bytes, from, length);
    }
  }

  @Test
  void writesAllBytesInOrder() throws InterruptedException {
    writes.release(Integer.MAX_VALUE);
    for (int i = 0; i < 500; i++) {
      printer.println(i);
      output.drain(Duration.ofSeconds(20));
    }
    assertThat(read.toString(StandardCharsets.UTF_8).lines()).hasSize(500).endsWith("499");
    assertThat(reports).isEmpty();
  }

  @Test
  void dropsAndCountsOutputWhileReaderIsBlocked() throws InterruptedException {
    for (int i = 0; i < LIMIT; i++) print();
    output.drain(Duration.ofMillis(10));
    assertThat(read.size()).isZero();
    writes.release(Integer.MAX_VALUE);
    output.drain(Duration.ofSeconds(20));
    await().untilAsserted(() -> assertThat(reports).isNotEmpty());
    assertThat(read.size()).isEqualTo(LIMIT);
    assertThat(reports).containsExactly((long) LIMIT - LIMIT / LINE.length());
  }

  private void print() {
    byte[] line = LINE.getBytes(StandardCharsets.UTF_8);
    printer.write(line, 0, line.length);
  }
}
