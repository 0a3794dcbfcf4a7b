package io.gramme.api.metrics;

import io.gramme.request.coordination.ReadOutcome;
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
 * §6.3). All ports count in the same series. Thread-safe.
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
  public RequestMetrics(MeterRegistry registry, LongSupplier nanos) {
    this.registry = registry;
    this.nanos = nanos;
    this.siblings =
        DistributionSummary.builder("gramme.read.siblings")
            .description("Versions in the response to a read.")
            .serviceLevelObjectives(SIBLINGS)
            .register(registry);
  }

  /**
   * Starts to measure a request.
   *
   * @param type an existing bucket type, so that clients cannot create label values
   */
  public Measurement begin(Operation operation, String type) {
    return new Measurement(of(type).of(operation), nanos.getAsLong());
  }

  /** Counts the versions that a read has found. */
  public void countSiblings(ReadOutcome read) {
    if (read instanceof ReadOutcome.Found found && !found.siblings().isDeleted())
      siblings.record(found.siblings().size());
  }

  /** The measurement of one request. */
  public final class Measurement {

    private final OperationMeters meters;
    private final long beganNanos;

    private Measurement(OperationMeters meters, long beganNanos) {
      this.meters = meters;
      this.beganNanos = beganNanos;
    }

    /** The measurement of a request that has already waited for some time. */
    public Measurement after(Duration waited) {
      return new Measurement(meters, beganNanos - waited.toNanos());
    }

    /** Records the request when its response exists, or when its stream begins. */
    public void end(RequestOutcome outcome) {
      meters.record(outcome, nanos.getAsLong() - beganNanos);
    }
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

    void record(RequestOutcome outcome, long tookNanos) {
      timer.record(tookNanos, TimeUnit.NANOSECONDS);
      outcomes[outcome.ordinal()].increment();
    }
  }
}
