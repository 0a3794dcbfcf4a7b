package io.gramme.http;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gramme.api.access.AuditLog;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Reads the audit log of a server in this process. */
final class AuditLines {

  private AuditLines() {}

  /** The lines that some requests add. */
  static List<String> during(AuditLog audit, Runnable requests) {
    audit.write();
    Logger logger = (Logger) LoggerFactory.getLogger("gramme.audit");
    Level before = logger.getLevel();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    try {
      requests.run();
      audit.write();
    } finally {
      logger.detachAppender(log);
      logger.setLevel(before);
    }
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }
}
