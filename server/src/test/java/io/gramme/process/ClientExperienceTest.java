package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.model.BuildVersion;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole node reports what its clients receive. */
class ClientExperienceTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private WholeNode node;

  @AfterEach
  void stop() throws Exception {
    if (node != null) node.stop();
  }

  private void awaitTexts(String path, String... texts) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(node.get(path).body()).contains(texts));
  }

  @Test
  void namesFullDiskToClientsHealthChecksAndOperators() throws Exception {
    long wholeDisk = directory.toFile().getTotalSpace() - 1;
    node = WholeNode.start(directory, "gramme.storage.min-free-bytes = " + wholeDisk);
    for (int i = 0; i < 3; i++) {
      assertThat(node.put("/buckets/orders/keys/a?w=9", "paid").statusCode()).isEqualTo(400);
      HttpResponse<String> rejected = node.put("/buckets/orders/keys/a", "paid");
      assertThat(rejected.statusCode()).isEqualTo(503);
      assertThat(rejected.body()).startsWith("disk error: the replica's disk is full");
      assertThat(rejected.headers().firstValue("Retry-After")).isPresent();
    }
    awaitTexts("/health/ready", "\"warnings\":[\"The disk of this node is full");
    awaitTexts(
        "/admin/overview",
        "Requests fail at ann: the disk of a replica",
        "received 3 errors, the latest in bucket orders.",
        "\"commit\":\"" + BuildVersion.OURS.commit() + "\"",
        "\"cpu_percent\":",
        "\"heap_used_bytes\":");
  }
}
