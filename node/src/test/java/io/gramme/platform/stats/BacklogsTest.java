package io.gramme.platform.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.stats.Backlogs.Work;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BacklogsTest {
  private long seconds;
  private final Backlogs backlogs = new Backlogs(() -> seconds * 1_000_000_000);

  @Test
  void hasTheAgeOfTheOldestPartThatHasNotCaughtUp() {
    backlogs.report(Work.REAPING, 1, true);
    seconds = 10;
    backlogs.report(Work.REAPING, 1, true);
    backlogs.report(Work.REAPING, 2, true);
    seconds = 30;
    assertThat(backlogs.seconds()).isEqualTo(Map.of(Work.REAPING, 30L));
    backlogs.report(Work.REAPING, 1, false);
    assertThat(backlogs.seconds()).isEqualTo(Map.of(Work.REAPING, 20L));
  }
}
