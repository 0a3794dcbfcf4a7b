package io.gramme.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DamageRestartsTest {

  private static final long NOW = Duration.ofDays(20_000).toMillis();

  @AutoClose private final Scratch scratch = Scratch.create();

  @Test
  void allowsThreeRestartsInAnyDay() throws IOException {
    assertThat(restartsAfterHours(0)).isTrue();
    assertThat(restartsAfterHours(1)).isTrue();
    assertThat(restartsAfterHours(2)).isTrue();
    assertThat(restartsAfterHours(23)).isFalse();
    assertThat(restartsAfterHours(24)).isTrue();
    assertThat(restartsAfterHours(24)).isFalse();
  }

  @Test
  void allowsRestartWhenFileIsDamaged() throws IOException {
    Files.writeString(scratch.at("damage-restarts"), "a\nb\nc\n");
    assertThat(restartsAfterHours(0)).isTrue();
  }

  private boolean restartsAfterHours(int hours) throws IOException {
    return new DamageRestarts(scratch.path()).tryAdd(NOW + Duration.ofHours(hours).toMillis());
  }
}
