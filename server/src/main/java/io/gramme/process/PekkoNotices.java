package io.gramme.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.gramme.cluster.liveness.HeartbeatDetector;
import java.util.regex.Pattern;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Lowers Pekko's routine lines to DEBUG: all of level INFO, and the warnings that follow from the
 * absence of a peer, which the node reports itself. All other warnings stay.
 *
 * <p>It is a filter of the process, so that it also applies to an operator's own {@code
 * logback.xml}.
 */
final class PekkoNotices extends TurboFilter {

  private static final Pattern ROUTINE_WARNING =
      Pattern.compile(
          String.join(
              "|",
              "Marking node as UNREACHABLE",
              "heartbeat interval is growing too large",
              // Any other reason for a quarantine can concern a running peer.
              "Reason: Cluster member removed",
              "\\[outbound connection to .*StreamTcpException.*"
                  + "(Connection refused|Connection reset|Broken pipe|has been aborted)",
              "HandshakeTimeoutException",
              // These phases cannot complete while a peer is absent.
              "Coordinated shutdown phase \\[cluster-[a-z-]+\\] timed out"));

  private final boolean showsDeadLetters;

  /**
   * @param showsDeadLetters whether the operator has asked for all dead letters
   */
  PekkoNotices(boolean showsDeadLetters) {
    this.showsDeadLetters = showsDeadLetters;
  }

  @Override
  public FilterReply decide(
      Marker marker,
      Logger logger,
      Level level,
      String format,
      Object[] arguments,
      Throwable cause) {
    // Logback also asks without a text, to learn whether a level is enabled.
    if (format == null || !isRoutine(logger.getName(), level, format, arguments))
      return FilterReply.NEUTRAL;
    logger.log(
        marker,
        Logger.FQCN,
        Level.toLocationAwareLoggerInteger(Level.DEBUG),
        format,
        arguments,
        cause);
    return FilterReply.DENY;
  }

  private boolean isRoutine(String logger, Level level, String format, Object[] arguments) {
    if (level != Level.INFO && level != Level.WARN) return false;
    // Pekko's failure detector logs under the name of its subclass.
    if (!logger.startsWith("org.apache.pekko.")
        && !logger.equals(HeartbeatDetector.class.getName())) return false;
    if (level == Level.WARN) return ROUTINE_WARNING.matcher(format).find();
    return !showsDeadLetters || !isDeadLetter(format, arguments);
  }

  /** Pekko passes the text of a warning as its format, but that of a notice as an argument. */
  private static boolean isDeadLetter(String format, Object[] arguments) {
    return MessageFormatter.basicArrayFormat(format, arguments)
        .contains("dead letters encountered");
  }
}
