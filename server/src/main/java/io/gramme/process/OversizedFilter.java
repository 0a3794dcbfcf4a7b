package io.gramme.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.Marker;

/**
 * Omits the transport's error for a message above its frame size. The node sends that message in
 * parts, and warns if this fails.
 */
final class OversizedFilter extends TurboFilter {

  private static final String TEXT = "Failed to serialize oversized message";

  @Override
  public FilterReply decide(
      Marker marker,
      Logger logger,
      Level level,
      String format,
      Object[] arguments,
      Throwable cause) {
    return level == Level.ERROR && format != null && format.startsWith(TEXT)
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
