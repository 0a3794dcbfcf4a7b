package io.gramme.http.app;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.gramme.core.model.PrintableText;
import io.gramme.process.LogSettings;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Writes each log event as one line with a JSON object, which includes the id of the node and the
 * stack trace. The configuration of the log names this class.
 */
public final class JsonLog extends JsonEncoder {

  public JsonLog() {
    setWithFormattedMessage(true);
    setWithMessage(false);
    setWithArguments(false);
    setWithContext(false);
    setWithSequenceNumber(false);
    setWithNanoseconds(false);
    setWithMDC(false);
  }

  /** Accepts the pattern of text logs without an effect, so that an appender has both formats. */
  public void setPattern(String pattern) {}

  /** Escapes the characters that JSON allows in a text but that could change a terminal. */
  @Override
  public byte[] encode(ILoggingEvent event) {
    String line = new String(super.encode(event), StandardCharsets.UTF_8).stripTrailing();
    return (PrintableText.of(line) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  @Override
  protected void appendCustomFields(StringBuilder line, ILoggingEvent event) {
    line.append(VALUE_SEPARATOR);
    String node = Optional.ofNullable(context.getProperty(LogSettings.NODE)).orElse("");
    appenderMember(line, "node", node);
  }
}
