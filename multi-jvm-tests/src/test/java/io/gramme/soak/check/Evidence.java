package io.gramme.soak.check;

import io.gramme.soak.history.Entry.ConsistentRead;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Entry.Exchanged;
import io.gramme.soak.history.Entry.RedisRequest;
import io.gramme.soak.history.Entry.Write;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.Span;
import java.util.Locale;

/** The words in which violations name requests and times. */
final class Evidence {

  private Evidence() {}

  static String of(Exchanged request) {
    return subject(request) + " " + of(request.exchange());
  }

  static String of(Exchange exchange) {
    return "(n%d, %s, %s)".formatted(exchange.node(), of(exchange.span()), exchange.outcome());
  }

  static String of(Span span) {
    return String.format(
        Locale.ROOT, "%.3f-%.3f s", span.beginMicros() / 1e6, span.endMicros() / 1e6);
  }

  private static String subject(Exchanged request) {
    if (request instanceof Write write) return write.change().toString();
    if (request instanceof ConsistentRead read) return "the read of " + read.version();
    if (request instanceof ConsistentWrite write)
      return write.proposal() + (write.revision() == 0 ? "" : ", as revision " + write.revision());
    if (request instanceof RedisRequest redis) return redis.command() + " = " + redis.result();
    return "the read";
  }
}
