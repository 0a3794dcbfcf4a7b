package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The loss of power of {@link PowerLossTest} takes writes with the durability {@code os}. */
@Tag("long")
class PowerLossWithoutSyncTest {

  @RegisterExtension static final Jvms JVMS = Jvms.three("power-os").onMachines();

  @Test
  void losesAcknowledgedWrites(@TempDir Path folder) throws InterruptedException {
    try (PowerLoss loss = PowerLoss.withoutSync(JVMS, folder)) {
      loss.begin();
      loss.strike();
      assertThat(String.join(", ", loss.missing()))
          .contains("write of", "delete of", "increments of");
      assertThat(loss.acknowledgedWithoutSync(Duration.ofSeconds(5)))
          .contains("write at Http", "delete at ProtocolBuffers", "increment at Http")
          .contains("write at Batches", "write at Imports");
    }
  }
}
