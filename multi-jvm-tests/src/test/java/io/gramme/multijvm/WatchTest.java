package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A watch at one of five nodes returns the changes that another one receives. */
@Tag("ring")
class WatchTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.FIVE;

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);

  @Test
  void watchReturnsAfterWriteDeleteExpiryAndWait() {
    ObjectPath path = ObjectPath.plain("config", "limits").with("w", "all");
    StoreClient writer = second.client();
    NodeResponse created = watchDuring(path, "", () -> writer.put(path, "10"));
    assertThat(created.values()).containsExactly("10");
    NodeResponse changed = watchDuring(path, created.header("ETag"), () -> writer.put(path, "20"));
    assertThat(changed.values()).containsExactly("20");

    String tag = changed.header("ETag");
    assertThat(watch(path, tag, 500).status()).isEqualTo(304);
    assertThat(watchDuring(path, tag, () -> writer.delete(path, changed.context())).status())
        .isEqualTo(404);

    String expiring =
        Waiting.that("a write returns its value before it expires")
            .until(
                () -> writer.putExpiring(path.with("returnbody", true), "brief", 2),
                it -> it.status() == 200)
            .header("ETag");
    assertThat(watch(path, expiring, 20_000).status()).isEqualTo(404);
  }

  /** Makes a change as soon as a watch waits, and returns the response to the watch. */
  private NodeResponse watchDuring(ObjectPath path, String tag, Runnable change) {
    CompletableFuture<NodeResponse> watch =
        CompletableFuture.supplyAsync(() -> watch(path, tag, 25_000));
    Waiting.that("the watch waits").until(() -> first.waitingRequests() == 1);
    assertThat(watch).isNotDone();
    change.run();
    return watch.join();
  }

  private NodeResponse watch(ObjectPath path, String tag, int waitMillis) {
    HttpRequest.Builder request = first.client().request(path.with("wait", waitMillis).path());
    return first.client().send(tag.isEmpty() ? request : request.header("If-None-Match", tag));
  }
}
