package io.gramme.api.metrics;

import io.gramme.coordination.ReadOutcome;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Counts and times requests by operation and bucket type, and counts the siblings of reads (Dynamo
 * §6.3). It caches the meters of each operation. Thread-safe.
 */
public final class RequestMetrics {

  /** The number of bucket types with their own label value. All others share {@link #OTHER}. */
  static final int MAX_TYPES = 16;

  /** No bucket type can have this name, because of the parentheses. */
  static final String OTHER = "(other)";

  private static final Duration[] TIMES = {
    Duration.ofNanos(500_000),
    Duration.ofMillis(1),
    Duration.ofNanos(2_500_000),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(25),
    Duration.ofMillis(50),
    Duration.ofMillis(100),
    Duration.ofMillis(250),
    Duration.ofMillis(500),
    Duration.ofSeconds(1),
    Duration.ofMillis(2_500),
    Duration.ofSeconds(5),
    Duration.ofSeconds(10)
  };

  private static final double[] SIBLINGS = {1, 2, 3, 4, 5, 10, 20, 50, 100};

  private final MeterRegistry registry;
  private final LongSupplier nanos;
  private final DistributionSummary siblings;
  private final ConcurrentMap<String, TypeMeters> types = new ConcurrentHashMap<>();

  /**
   * @param nanos a monotonic clock
   */
  RequestMetrics(MeterRegistry registry, LongSupplier nanos) {
    this.registry = registry;
    this.nanos = nanos;
    this.siblings =
        DistributionSummary.builder("gramme.read.siblings")
            .description("Versions in the response to a read.")
            .serviceLevelObjectives(SIBLINGS)
            .register(registry);
  }

  /** The monotonic clock for requests, in nanoseconds. */
  public long now() {
    return nanos.getAsLong();
  }

  /**
   * Returns the same response, and records its latency when it is complete. For a stream, the
   * latency ends when the stream begins.
   *
   * @param type an existing bucket type, so that clients cannot create label values
   * @param beganNanos the arrival of the request, by {@link #now}
   */
  public DeferredResponse measured(
      Operation operation, String type, long beganNanos, DeferredResponse deferred) {
    return measured(of(type).of(operation), beganNanos, deferred);
  }

  private DeferredResponse measured(
      OperationMeters meters, long beganNanos, DeferredResponse deferred) {
    if (deferred instanceof DeferredResponse.Later<?> later)
      return measured(meters, beganNanos, later);
    if (deferred instanceof DeferredResponse.LaterAny later)
      return new DeferredResponse.LaterAny(
          later.stage().thenApply(then -> measured(meters, beganNanos, then)));
    int status = deferred instanceof DeferredResponse.Now now ? now.response().status() : Status.OK;
    meters.record(status, now() - beganNanos);
    return deferred;
  }

  private <T> DeferredResponse measured(
      OperationMeters meters, long beganNanos, DeferredResponse.Later<T> later) {
    return DeferredResponse.later(
        later.stage(),
        outcome -> {
          Response response = later.then().apply(outcome);
          if (outcome instanceof ReadOutcome.Found found && !found.siblings().isDeleted())
            siblings.record(found.siblings().size());
          meters.record(response.status(), now() - beganNanos);
          return response;
        });
  }

  private TypeMeters of(String type) {
    TypeMeters known = types.get(type);
    return known != null ? known : added(type);
  }

  private synchronized TypeMeters added(String type) {
    String label = types.size() < MAX_TYPES ? type : OTHER;
    return types.computeIfAbsent(label, TypeMeters::new);
  }

  /** The meters of one type. */
  private final class TypeMeters {

    private final String type;
    private final Map<Operation, OperationMeters> operations = new ConcurrentHashMap<>();

    TypeMeters(String type) {
      this.type = type;
    }

    OperationMeters of(Operation operation) {
      OperationMeters known = operations.get(operation);
      return known != null
          ? known
          : operations.computeIfAbsent(operation, it -> new OperationMeters(it, type));
    }
  }

  /** The meters of one operation on buckets of one type. */
  private final class OperationMeters {

    private final Timer timer;
    private final Counter[] outcomes = new Counter[RequestOutcome.values().length];

    OperationMeters(Operation operation, String type) {
      timer =
          Timer.builder("gramme.request")
              .description("Latency of requests.")
              .tag("operation", operation.label())
              .tag("type", type)
              .serviceLevelObjectives(TIMES)
              .register(registry);
      for (RequestOutcome outcome : RequestOutcome.values())
        outcomes[outcome.ordinal()] =
            Counter.builder("gramme.requests")
                .description("Requests with a response.")
                .tag("operation", operation.label())
                .tag("type", type)
                .tag("outcome", outcome.label())
                .register(registry);
    }

    void record(int status, long tookNanos) {
      timer.record(tookNanos, TimeUnit.NANOSECONDS);
      outcomes[RequestOutcome.of(status).ordinal()].increment();
    }
  }
}
