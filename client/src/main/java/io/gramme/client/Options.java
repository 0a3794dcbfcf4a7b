package io.gramme.client;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The options of requests. They override the properties of the bucket. Immutable.
 *
 * @param reading parameters of reads, by name
 * @param writing parameters of writes, by name
 * @param saying headers of writes, by name; deletes do not send them
 * @param repeatsBlindWrites whether to retry a write without a context even if an earlier attempt
 *     may have succeeded
 */
public record Options(
    SortedMap<String, String> reading,
    SortedMap<String, String> writing,
    SortedMap<String, String> saying,
    boolean repeatsBlindWrites) {

  /** No options: the properties of the bucket apply. */
  public static final Options DEFAULTS =
      new Options(
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          false);

  private static final int NANOS_PER_SECOND = 1_000_000_000;

  /** The longest lifetime of a value: one hundred years. */
  public static final Duration LONGEST_LIFETIME = Duration.ofSeconds(3_153_600_000L);

  /** Copies the maps. */
  public Options {
    reading = Collections.unmodifiableSortedMap(new TreeMap<>(reading));
    writing = Collections.unmodifiableSortedMap(new TreeMap<>(writing));
    saying = Collections.unmodifiableSortedMap(new TreeMap<>(saying));
  }

  /** R: the number of replicas that must respond to a read. */
  public Options r(int replicas) {
    return read("r", replicas);
  }

  /** PR: the number of primaries among them. */
  public Options pr(int replicas) {
    return read("pr", replicas);
  }

  /** W: the number of replicas that must store a write. */
  public Options w(int replicas) {
    return write("w", replicas);
  }

  /** PW: the number of primaries among them. */
  public Options pw(int replicas) {
    return write("pw", replicas);
  }

  /** DW: the number of replicas that must store a write on disk. */
  public Options dw(int replicas) {
    return write("dw", replicas);
  }

  /** The time after which the server ends a request. */
  public Options timeout(Duration max) {
    String millis = Long.toString(max.toMillis());
    return new Options(
        plus(reading, "timeout", millis),
        plus(writing, "timeout", millis),
        saying,
        repeatsBlindWrites);
  }

  /**
   * The lifetime of written values. After it, reads treat them as deleted. It starts with the
   * write, by the clock of the coordinating node. Without this option, the bucket's property {@code
   * gramme_expires_in} applies.
   *
   * @param after the write; rounded up to whole seconds
   * @throws IllegalArgumentException if it is not positive, or longer than {@link
   *     #LONGEST_LIFETIME}
   */
  public Options expiring(Duration after) {
    if (after.isNegative() || after.isZero() || after.compareTo(LONGEST_LIFETIME) > 0)
      throw new IllegalArgumentException("invalid TTL: " + after);
    return lasting(after.plusNanos(NANOS_PER_SECOND - 1).toSeconds());
  }

  /** Written values do not expire, regardless of the bucket's property. */
  public Options neverExpiring() {
    return lasting(0);
  }

  private Options lasting(long seconds) {
    return new Options(
        reading,
        writing,
        plus(saying, EncodedValues.EXPIRES_IN, Long.toString(seconds)),
        repeatsBlindWrites);
  }

  /**
   * Also retries a write or delete without a context if a node may have performed it. It takes
   * effect once. Without this option, the client only retries if no node can have performed the
   * write.
   */
  public Options repeatingBlindWrites() {
    return new Options(reading, writing, saying, true);
  }

  /**
   * Reads return this client's own writes and deletes, or later ones, with any R and W and while
   * the network is split. A read that finds no such node throws {@link UnavailableException}.
   *
   * <p>The client keeps a token for each of the last 10,000 keys that it has written with this
   * option, in any thread and through any {@link Bucket}. Reads need the option too. Conditional
   * writes and deletes without a context read first, so they can fail in the same way; other writes
   * cannot.
   */
  public Options readingOwnWrites() {
    return new Options(
        plus(reading, OwnWrites.PARAMETER, "true"),
        plus(writing, OwnWrites.PARAMETER, "true"),
        saying,
        repeatsBlindWrites);
  }

  /** Reads and queries use a majority of the primaries, as the change feed does. */
  Options readingMajorities() {
    SortedMap<String, String> majorities = plus(plus(reading, "r", "quorum"), "pr", "quorum");
    return new Options(majorities, writing, saying, repeatsBlindWrites);
  }

  /**
   * Without an R of their own, queries and the reads before deletes use a quorum, also if the
   * bucket's R is lower.
   */
  Options readingAtLeastQuorum() {
    SortedMap<String, String> queries =
        reading.containsKey("r") ? reading : plus(plus(reading, "r", "quorum"), "quorum", "true");
    return new Options(queries, plus(writing, "r", queries.get("r")), saying, repeatsBlindWrites);
  }

  /** The parameters of a query. It counts only primaries, so a PR raises its R. */
  SortedMap<String, String> ofQuery() {
    SortedMap<String, String> query = readingAtLeastQuorum().reading;
    String primaries = reading.getOrDefault("pr", "0");
    String own = reading.getOrDefault("r", "0");
    boolean isHigher =
        (primaries + own).matches("[0-9]+") && Integer.parseInt(primaries) > Integer.parseInt(own);
    return isHigher ? plus(query, "r", primaries) : query;
  }

  /**
   * Like {@link #readingAtLeastQuorum}, but a condition counts only primaries unless these options
   * have a PR: a fallback can have an old version that satisfies it. By default it also keeps a
   * higher R of the bucket.
   */
  Options checkingAtPrimaries() {
    Options quorums = readingAtLeastQuorum();
    boolean hasOwn = reading.containsKey("r") || reading.containsKey("pr");
    String primaries = reading.getOrDefault("pr", quorums.reading.get("r"));
    SortedMap<String, String> conditions =
        plus(hasOwn ? quorums.writing : writing, "pr", primaries);
    return new Options(quorums.reading, conditions, saying, repeatsBlindWrites);
  }

  private Options read(String name, int replicas) {
    return new Options(plus(reading, name, text(replicas)), writing, saying, repeatsBlindWrites);
  }

  private Options write(String name, int replicas) {
    return new Options(reading, plus(writing, name, text(replicas)), saying, repeatsBlindWrites);
  }

  private static String text(int replicas) {
    if (replicas < 0)
      throw new IllegalArgumentException("negative number of replicas: " + replicas);
    return Integer.toString(replicas);
  }

  private static SortedMap<String, String> plus(
      SortedMap<String, String> map, String name, String value) {
    SortedMap<String, String> more = new TreeMap<>(map);
    more.put(name, value);
    return more;
  }
}
