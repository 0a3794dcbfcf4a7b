package io.gramme.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressMeterTest {

  private final StringWriter err = new StringWriter();
  private long nanos;

  private ProgressMeter meter(boolean isTerminal) {
    return new ProgressMeter(new PrintWriter(err, true), isTerminal, () -> nanos);
  }

  private void showEverySecond(ProgressMeter meter, int seconds) {
    for (int second = 0; second <= seconds; second++) {
      nanos = TimeUnit.SECONDS.toNanos(second);
      meter.show("n1", new ProgressBar(second * 1_000_000L, 60_000_000, ProgressBar.BYTES));
    }
  }

  @Test
  void terminalShowsRemainingTimeInOneLine() {
    showEverySecond(meter(true), 20);
    assertThat(err.toString())
        .endsWith(
            "\r\033[Kn1  [##########....................]  33 %  20 MB of 60 MB, about 40 s left")
        .doesNotContain("\n");
  }

  @Test
  void fileReceivesLineEveryTenSeconds() {
    ProgressMeter meter = meter(false);
    showEverySecond(meter, 29);
    meter.end();
    assertThat(err.toString().lines())
        .containsExactly(
            "n1  [#####.........................]  16 %  10 MB of 60 MB, about 50 s left",
            "n1  [##########....................]  33 %  20 MB of 60 MB, about 40 s left");
  }

  @Test
  void endRemovesLineFromTerminal() {
    ProgressMeter meter = meter(true);
    meter.show("n1", new ProgressBar(1, 2, "partitions"));
    meter.end();
    assertThat(err.toString()).endsWith("\r\033[K");
  }
}
