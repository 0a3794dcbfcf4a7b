package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.time.LocalTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupSettingsTest {

  private static BackupSettings with(String name, String value) {
    return BackupSettings.from(
        ConfigFactory.parseMap(Map.of("gramme.backup." + name, value))
            .withFallback(Configuration.load()));
  }

  @Test
  void warnsOfScheduleWithoutDirectory() {
    assertThat(with("at", "23:59").at()).contains(LocalTime.of(23, 59));
    assertThat(with("at", "23:59").warning()).isPresent();
    assertThat(with("at", "").warning()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"at, 24:00", "at, 2:30", "at, 02:30:15", "at, nightly", "keep, 0", "keep, 10000"})
  void rejectsInvalidSchedule(String name, String value) {
    assertThatThrownBy(() -> with(name, value))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining("gramme.backup." + name);
  }
}
