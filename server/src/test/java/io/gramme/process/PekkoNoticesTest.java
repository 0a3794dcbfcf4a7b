package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PekkoNoticesTest {

  private static final String PEKKO = "org.apache.pekko.cluster.Cluster";

  private boolean showsDeadLetters;

  /** The levels at which a line arrives in a log of level DEBUG. */
  private List<Level> levels(String name, Consumer<Logger> line) {
    LoggerContext context = new LoggerContext();
    context.addTurboFilter(new PekkoNotices(showsDeadLetters));
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines);
    line.accept(context.getLogger(name));
    return lines.list.stream().map(ILoggingEvent::getLevel).toList();
  }

  @Test
  void lowersInformationOfPekkoOnly() {
    assertThat(levels(PEKKO, log -> log.info("Started"))).containsExactly(Level.DEBUG);
    assertThat(levels("io.gramme.Any", log -> log.info("Started"))).containsExactly(Level.INFO);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Marking node as UNREACHABLE [Member(pekko://gramme@a:1, Up)].",
        "UID is now quarantined. Reason: Cluster member removed, previous status [Down]",
        "[outbound connection to [a], message stream] Upstream failed, cause: StreamTcpException:"
            + " Tcp command failed because of java.net.ConnectException: Connection refused"
      })
  void lowersWarningsThatFollowFromRestartOfPeer(String text) {
    assertThat(levels(PEKKO, log -> log.warn(text))).containsExactly(Level.DEBUG);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UID is now quarantined. Reason: Outbound control stream restarted",
        "Scheduled sending of heartbeat was delayed.",
        "Failed to deserialize message",
        "[outbound connection to [a], message stream] Upstream failed, cause: SSLHandshakeException"
      })
  void keepsWarningsOfFaults(String text) {
    assertThat(levels(PEKKO, log -> log.warn(text))).containsExactly(Level.WARN);
  }

  @Test
  void keepsDeadLettersOnlyOnRequest() {
    Consumer<Logger> letter =
        log -> log.info("{}", "was not delivered. [1] dead letters encountered.");
    assertThat(levels(PEKKO, letter)).containsExactly(Level.DEBUG);
    showsDeadLetters = true;
    assertThat(levels(PEKKO, letter)).containsExactly(Level.INFO);
  }
}
