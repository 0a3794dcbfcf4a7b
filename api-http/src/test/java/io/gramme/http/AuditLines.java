package io.gramme.http;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gramme.api.access.AuditLog;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Json;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Reads the audit log of a server in this process. */
public final class AuditLines {

  private AuditLines() {}

  /** The lines that some requests add. */
  public static List<String> during(AuditLog audit, Runnable requests) {
    audit.write();
    long began = System.currentTimeMillis();
    Logger logger = (Logger) LoggerFactory.getLogger("gramme.audit");
    Level before = logger.getLevel();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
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
    // The node behind the server has the same logger, and writes its older entries on a timer.
    return log.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> millisOf(line) >= began)
        .toList();
  }

  private static long millisOf(String line) {
    Object time = Json.object(Blob.utf8(line)).orElseThrow().get("time");
    return Instant.parse(time.toString()).toEpochMilli();
  }
}
