package io.gramme.documents.overview;

import java.util.Optional;

/**
 * The numbers that the overview shows for a member. A member that does not respond has none.
 *
 * @param readsPerSecond the average of the last minute, as are the other figures of requests
 * @param clockSkewMillis the difference between its clock and those of the others
 * @param clockJumpMillis the difference between its clock and the time that it uses
 * @param cpuPercent 100 for one busy core
 * @param commit the commit of its program
 * @param lastBackupMillis in milliseconds since 1970; empty without a backup
 * @param pbPort its port for Protocol Buffers; 0 if it is not open
 * @param pbConnections the open connections at that port
 * @param redisPort its port for Redis clients; empty if it has none
 * @param indexBuild empty if its secondary indexes need no build
 */
public record MemberFigures(
    Optional<Long> uptimeSeconds,
    Optional<Long> diskUsedBytes,
    Optional<Long> diskFreeBytes,
    Optional<Double> readsPerSecond,
    Optional<Double> writesPerSecond,
    Optional<Long> readP99Micros,
    Optional<Long> writeP99Micros,
    Optional<Long> clockSkewMillis,
    Optional<Long> clockJumpMillis,
    Optional<Long> heapUsedBytes,
    Optional<Long> heapMaxBytes,
    Optional<Integer> cores,
    Optional<Double> cpuPercent,
    Optional<String> commit,
    Optional<Boolean> hasBackupFolder,
    Optional<Long> lastBackupMillis,
    Optional<Integer> pbPort,
    Optional<Integer> pbConnections,
    Optional<Integer> redisPort,
    Optional<IndexBuild> indexBuild) {

  static final MemberFigures NONE =
      new MemberFigures(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private static final long MAX_SKEW_MILLIS = 1_000;

  /** The distance of its clock from the others; empty if it is small or unknown. */
  public Optional<Long> largeSkewMillis() {
    return clockSkewMillis.map(Math::abs).filter(millis -> millis > MAX_SKEW_MILLIS);
  }

  /** Whether the member does not use its clock, because it is far from the others. */
  public boolean ignoresClock() {
    return clockJumpMillis.filter(millis -> millis != 0).isPresent();
  }
}
