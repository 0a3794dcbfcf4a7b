package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.RawConnection.Kind;
import io.gramme.multijvm.RawConnection.Received;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node that stops completes all accepted requests. */
@Tag("ring")
class CleanStopTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final int CONNECTIONS = 4;

  @Test
  void respondsToAcceptedRequestDuringStop() throws IOException {
    NodeProcess node = JVMS.node(1);
    ObjectPath path = ObjectPath.plain("pages", "half sent");
    try (RawConnection client = RawConnection.to(node.client().port())) {
      client.send(RawConnection.head(path, 8, "Expect: 100-continue"));
      assertThat(client.receive().status()).as("response before the body").isEqualTo(100);
      node.jvm().askToStop();
      Waiting.that(node + " has closed its port")
          .until(() -> RawConnection.isRefused(node.client().port()));
      client.send("the body");
      Received response = client.receive();
      assertThat(response.status()).as("%s", response).isEqualTo(204);
    }
    assertThat(node.jvm().exitCode()).as("exit code of %s", node).isZero();
    assertThat(JVMS.node(2).client().get(path).values()).containsExactly("the body");
  }

  @Test
  void sendsNoPartialResponseDuringStop() throws InterruptedException {
    NodeProcess node = JVMS.node(1);
    Queue<Received> received = new ConcurrentLinkedQueue<>();
    AcknowledgedWrites history = new AcknowledgedWrites();
    AtomicInteger numbers = new AtomicInteger();
    List<Thread> writers =
        IntStream.range(0, CONNECTIONS)
            .mapToObj(i -> new Thread(() -> writeUntilClosed(node, numbers, received, history)))
            .toList();
    writers.forEach(Thread::start);
    Waiting.that("writes are acknowledged").until(() -> history.size() >= 200);

    assertThat(node.stop()).as("exit code of %s", node).isZero();
    for (Thread writer : writers) writer.join();

    assertThat(received)
        .as("no incomplete responses")
        .noneMatch(each -> each.kind() == Kind.INCOMPLETE);
    assertThat(received)
        .filteredOn(each -> each.kind() == Kind.COMPLETE)
        .as("acknowledged or rejected")
        .allMatch(each -> each.status() == 204 || each.status() == 503);
    assertThat(history.missingFor(JVMS.node(2).client(), 2)).isEmpty();
    JVMS.startAll();
    JVMS.withOnly(
        node,
        () ->
            assertThat(history.missingFor(node.client(), 1))
                .as("writes on its own disk")
                .isEmpty());
  }

  private static void writeUntilClosed(
      NodeProcess node,
      AtomicInteger numbers,
      Queue<Received> received,
      AcknowledgedWrites history) {
    Kind last = Kind.COMPLETE;
    try (RawConnection client = RawConnection.to(node.client().port())) {
      while (last == Kind.COMPLETE) {
        String value = "v" + numbers.incrementAndGet();
        ObjectPath path = ObjectPath.plain("loaded", value);
        client.send(RawConnection.head(path.with("w", 3), value.length()) + value);
        Received response = client.receive();
        received.add(response);
        last = response.kind();
        if (response.status() == 204) history.acknowledged(path, value);
      }
    } catch (IOException e) {
      // The connection was closed before the request was sent, so the client expects no response.
      received.add(new Received(Kind.NOTHING, 0, ""));
    }
  }
}
