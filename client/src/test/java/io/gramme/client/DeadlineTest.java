package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/**
 * No node blocks a caller beyond the deadline. Without a deadline, each of these tests would hang.
 */
class DeadlineTest {

  private static final Duration SHORT = Duration.ofMillis(200);
  private static final Duration OPERATION = Duration.ofSeconds(1);
  private static final byte[] LARGE = new byte[32 << 20];

  @Test
  void endsReadWhenNodeDoesNotRespond() throws IOException {
    endsRead(DeadlineTest::readOnly);
  }

  @Test
  void endsReadOfHeadThatNeverEnds() throws IOException {
    endsRead(connection -> trickle(connection, "HTTP/1.1 200 OK\r\nX-Riak-Vclock: "));
  }

  @Test
  void endsReadOfBodyThatNeverEnds() throws IOException {
    endsRead(connection -> trickle(connection, "HTTP/1.1 200 OK\r\nContent-Length: 99999\r\n\r\n"));
  }

  @Test
  void endsReadOfInterimResponsesThatNeverEnd() throws IOException {
    endsRead(connection -> {
      while (true) trickle(connection, "HTTP/1.1 100 Continue\r\n\r\n", 1);
    });
  }

  private static void endsRead(RawNode.Treatment treatment) throws IOException {
    try (RawNode node = RawNode.start(treatment);
        GrammeClient client = GrammeClient.connect(settings(node))) {
      assertThatExceptionOfType(UnavailableException.class)
          .isThrownBy(() -> client.bucket("notes", Codec.text()).get("monday"))
          .withMessageContaining("no response in time");
    }
  }

  @Test
  void endsWriteToNodeThatNeverReads() throws IOException {
    CountDownLatch end = new CountDownLatch(1);
    try (RawNode node = RawNode.start(connection -> awaitEnd(end));
        GrammeClient client =
            GrammeClient.connect(settings(node).with(new Limits(2, LARGE.length, 1000)))) {
      assertThatExceptionOfType(UnavailableException.class)
          .isThrownBy(() -> client.bucket("notes", Codec.bytes()).put("monday", LARGE))
          .matches(UnavailableException::mayHaveSucceeded);
    } finally {
      end.countDown();
    }
  }

  @Test
  void endsLookupWithoutAnswer() {
    CountDownLatch end = new CountDownLatch(1);
    ExecutorService threads = Executors.newCachedThreadPool();
    HostNames names =
        new HostNames(
            host -> {
              awaitEnd(end);
              return new InetAddress[0];
            },
            threads);
    for (int i = 0; i < 3; i++)
      assertThatExceptionOfType(IOException.class)
          .isThrownBy(() -> names.addresses("ann", SHORT, Deadline.in(OPERATION)))
          .withMessageContaining("ann");
    end.countDown();
    threads.shutdown();
  }

  @Test
  void endsWaitOfInterruptedThread() throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    Duration minutes = Duration.ofMinutes(4);
    try (RawNode node = RawNode.start(connection -> awaitEnd(end));
        GrammeClient client =
            GrammeClient.connect(settings(node).with(new Timeouts(minutes, minutes, minutes)))) {
      FutureTask<Boolean> reading =
          new FutureTask<>(() -> {
            assertThatExceptionOfType(UnavailableException.class)
                .isThrownBy(() -> client.bucket("notes", Codec.text()).get("monday"))
                .withMessageContaining("interrupted");
            return Thread.interrupted();
          });
      Thread reader = new Thread(reading);
      reader.start();
      await().until(() -> node.connections() == 1);
      reader.interrupt();
      assertThat(reading.get()).as("the thread stays interrupted").isTrue();
    } finally {
      end.countDown();
    }
  }

  private static void readOnly(Socket connection) throws IOException {
    while (RawNode.hasRead(connection)) Thread.onSpinWait();
  }

  private static void trickle(Socket connection, String begin) throws IOException {
    trickle(connection, begin, Integer.MAX_VALUE);
  }

  private static void trickle(Socket connection, String begin, int letters) throws IOException {
    connection.getOutputStream().write(begin.getBytes(StandardCharsets.US_ASCII));
    for (int i = 0; i < letters; i++) {
      LockSupport.parkNanos(SHORT.toNanos() / 10);
      if (letters > 1) connection.getOutputStream().write('x');
    }
  }

  private static void awaitEnd(CountDownLatch end) {
    try {
      end.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static ClientSettings settings(RawNode node) {
    return ClientSettings.of(node.address())
        .with(Coordination.SERVER_DRIVEN)
        .with(new Timeouts(SHORT, SHORT, OPERATION));
  }
}
