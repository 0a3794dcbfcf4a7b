package io.gramme.bench.load;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.SplittableRandom;

/** The sequence of requests of a load. Used by one thread. */
sealed interface RequestSequence {

  /** The next request; empty if there is none at the moment. */
  Optional<Request> next();

  /** A request has ended. */
  void ended(Request request, boolean isSuccess);

  /** A connection could not be opened. */
  void unreachable();

  /** Whether the sequence has ended. */
  boolean isDone();

  /** An endless random sequence of reads and writes, by the shares of a scenario. */
  final class Mix implements RequestSequence {

    private final SplittableRandom random;
    private final Scenario scenario;
    private final KeyDistribution keys;

    /** Creates a sequence. Equal seeds give equal requests. */
    Mix(Scenario scenario, long seed) {
      this.scenario = scenario;
      this.keys = KeyDistribution.of(scenario.keys(), scenario.theta());
      this.random = new SplittableRandom(seed);
    }

    @Override
    public Optional<Request> next() {
      int key = keys.next(random);
      return Optional.of(new Request(kind(), key));
    }

    private Request.Kind kind() {
      if (random.nextDouble() >= scenario.reads()) return Request.Kind.WRITE;
      double queries = scenario.indexes().queries();
      if (queries > 0 && random.nextDouble() < queries) return Request.Kind.QUERY;
      return scenario.absent() > 0 && random.nextDouble() < scenario.absent()
          ? Request.Kind.READ_ABSENT
          : Request.Kind.READ;
    }

    @Override
    public void ended(Request request, boolean isSuccess) {
      // Failures are part of the measurement.
    }

    @Override
    public void unreachable() {
      // Outages are part of the measurement.
    }

    @Override
    public boolean isDone() {
      return false;
    }
  }

  /**
   * Writes every key, and repeats failed writes. It ends early after as many failures as there are
   * keys, or after some seconds without any connection.
   */
  final class Preload implements RequestSequence {

    private static final int MAX_UNREACHABLE = 2_000;

    private final ArrayDeque<Request> failed = new ArrayDeque<>();
    private final int from;
    private final int keys;
    private int started;
    private int stored;
    private int failures;
    private int unreachable;

    /** Creates a sequence for the keys from {@code from} up to {@code keys}, exclusive. */
    Preload(int from, int keys) {
      this.from = from;
      this.keys = keys;
      this.started = from;
    }

    /** Whether all keys were stored. */
    boolean isComplete() {
      return stored == keys - from;
    }

    @Override
    public Optional<Request> next() {
      if (isDone()) return Optional.empty();
      if (started < keys) return Optional.of(new Request(Request.Kind.WRITE, started++));
      return Optional.ofNullable(failed.poll());
    }

    @Override
    public void ended(Request request, boolean isSuccess) {
      unreachable = 0;
      if (isSuccess) {
        stored++;
      } else {
        failures++;
        failed.add(request);
      }
    }

    @Override
    public void unreachable() {
      unreachable++;
    }

    @Override
    public boolean isDone() {
      return isComplete() || failures > keys - from || unreachable > MAX_UNREACHABLE;
    }
  }
}
