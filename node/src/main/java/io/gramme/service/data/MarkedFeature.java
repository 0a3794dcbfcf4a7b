package io.gramme.service.data;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Feature;
import io.gramme.service.data.MarkedFeature.Obstacle.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A feature that the write of a key can be the first to use. That write creates an empty bucket
 * type with a data type, from which all nodes learn that they must keep earlier versions out. A
 * property of an existing type could replace a concurrent change of that type.
 */
public enum MarkedFeature {
  OLD_COUNTERS(Feature.OLD_COUNTERS, "gramme-counters", "old counters", "old counter", 0),
  /** Version 0.3.0 rejects a lifetime in such a type, so no request to it can create the mark. */
  EXPIRING_STATES(
      Feature.EXPIRING_STATES, "gramme-expiry", "datatypes that expire", "TTL of a datatype", 1);

  /** The reason why the ring must not use the feature now. */
  public record Obstacle(String sentence, Kind kind) {

    /** What removes an obstacle. */
    public enum Kind {
      UPGRADE,
      OPERATOR,
      RETRY
    }
  }

  private final Feature feature;
  private final String markingType;
  private final String function;
  private final String firstUse;
  private final int markingSeconds;

  MarkedFeature(
      Feature feature, String markingType, String function, String firstUse, int markingSeconds) {
    this.feature = feature;
    this.markingType = markingType;
    this.function = function;
    this.firstUse = firstUse;
    this.markingSeconds = markingSeconds;
  }

  Feature feature() {
    return feature;
  }

  /** The type that exists once the ring uses the feature. No keys are stored in it. */
  public String markingType() {
    return markingType;
  }

  /** Whether a type has the name of a mark. */
  public static boolean isMarkingType(String type) {
    return Arrays.stream(values()).anyMatch(each -> each.markingType.equals(type));
  }

  /** Whether the ring has used the feature. */
  public boolean isMarkedIn(BucketCatalog catalog) {
    return isMark(catalog.ofType(markingType));
  }

  private boolean isMark(Optional<BucketProperties> type) {
    return type.filter(it -> it.lifetime().seconds() >= markingSeconds)
        .flatMap(BucketProperties::dataType)
        .isPresent();
  }

  private Map<String, Object> mark() {
    Map<String, Object> values = BucketProperties.ownOf(DataType.COUNTER);
    if (markingSeconds > 0) values.put(BucketProperties.EXPIRES_IN, markingSeconds);
    return values;
  }

  /** The members that prevent a use; empty if there are none. It changes nothing. */
  public Optional<Obstacle> earlierMembers(Buckets buckets) {
    List<String> members = buckets.membersWithout(this, isMark(buckets.ofType(markingType)));
    return members.isEmpty() ? Optional.empty() : Optional.of(lacking(members));
  }

  /**
   * Prepares the ring for one use; empty if it may follow. Each use asks, because a member can go
   * back to an earlier version at any time.
   */
  public CompletionStage<Optional<Obstacle>> obstacle(Buckets buckets) {
    Optional<Obstacle> members = earlierMembers(buckets);
    if (members.isPresent() || isMark(buckets.ofType(markingType)))
      return CompletableFuture.completedStage(members);
    return buckets
        .createType(markingType, mark())
        .thenApply(
            changed ->
                isMark(buckets.ofType(markingType))
                    ? Optional.empty()
                    : Optional.of(notMarked(changed)));
  }

  private Obstacle lacking(List<String> members) {
    return new Obstacle(
        "these members have a version without %s, or an unknown one; upgrade or start them: %s"
            .formatted(function, String.join(", ", members)),
        Kind.UPGRADE);
  }

  private Obstacle notMarked(Buckets.Changed changed) {
    String need = "the first " + firstUse + " creates the bucket type " + markingType + ", but ";
    return switch (changed) {
      case EXISTS ->
          new Obstacle(
              need
                  + "it exists without "
                  + (markingSeconds > 0 ? "a datatype and a TTL" : "a datatype"),
              Kind.OPERATOR);
      case TOO_MANY ->
          new Obstacle(need + "all buckets together have too many properties", Kind.OPERATOR);
      case DISK_FULL -> new Obstacle(need + "the disk of this node is full", Kind.RETRY);
      case DONE, TOO_MANY_REMOVALS, NOT_ENCODABLE, WRITE_FAILED, TIMED_OUT ->
          new Obstacle(need + "this node has not stored it", Kind.RETRY);
    };
  }
}
