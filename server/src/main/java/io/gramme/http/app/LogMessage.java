package io.gramme.http.app;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.gramme.core.model.PrintableText;

/**
 * The message of a log line without control characters, because it can contain the input of a
 * client or peer. The configuration of the log names this class.
 */
public final class LogMessage extends ClassicConverter {

  @Override
  public String convert(ILoggingEvent event) {
    return PrintableText.of(event.getFormattedMessage());
  }
}
