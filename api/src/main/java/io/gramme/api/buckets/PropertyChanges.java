package io.gramme.api.buckets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.api.buckets.PropertyOutcome.Invalid;
import io.gramme.api.buckets.PropertyOutcome.NotStored;
import io.gramme.api.buckets.PropertyOutcome.Reason;
import io.gramme.api.buckets.PropertyOutcome.Stored;
import io.gramme.api.limits.Limits;
import io.gramme.api.text.WarningText;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.ChangeFeeds;
import io.gramme.cluster.buckets.IneffectiveProperty;
import io.gramme.cluster.buckets.PropertyRules;
import io.gramme.cluster.buckets.PropertyRules.Problem;
import io.gramme.cluster.buckets.StoredIndexes;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.catalog.Totals;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.RequestFailure;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.Buckets;
import io.gramme.service.listing.Listing;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks changes of properties, and stores them. The log and the outcome name what a change ends.
 * Thread-safe.
 */
public record PropertyChanges(Buckets buckets, Listing listing, BulkRecords bulk, Limits limits) {

  private static final Logger LOG = LoggerFactory.getLogger(PropertyChanges.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_LOG_CHARACTERS = 20_000;
  private static final int MAX_ERROR_CHARACTERS = 2_000;
  private static final String FEED_ENDS =
      "the change feed ends, and the nodes delete its logs; if it begins again, its consumers"
          + " receive 410";
  private static final String POWER_LOSS =
      "a machine that crashes or loses power loses its acknowledged writes of about the last"
          + " second; the ring loses them if that happens to all their replicas together";

  /**
   * Changes some properties of a bucket.
   *
   * @param before its current properties
   */
  public CompletionStage<PropertyOutcome> change(
      Bucket bucket, BucketProperties before, PropertyChange change) {
    return checked(
        subject(bucket),
        before,
        change,
        false,
        values ->
            unlessRefused(
                SiblingsSwitch.of(bucket, before, before.with(change.values()), buckets),
                change.isForced(),
                () -> stored(buckets.change(bucket, values))));
  }

  /** Declares one index of a bucket, or changes its field. */
  public CompletionStage<PropertyOutcome> declare(
      Bucket bucket, BucketProperties before, String index, String field) {
    Map<String, String> all = before.indexes().toProperty();
    all.put(index, field);
    return change(bucket, before, new PropertyChange(Map.of(BucketProperties.INDEXES, all)));
  }

  /** Removes one declared index of a bucket. */
  public CompletionStage<PropertyOutcome> removeIndex(
      Bucket bucket, BucketProperties before, String index) {
    Map<String, String> all = before.indexes().toProperty();
    all.remove(index);
    Map<String, Object> change = toStore(Map.of(BucketProperties.INDEXES, all), before);
    return warned(stored(buckets.change(bucket, change)), subject(bucket), List.of());
  }

  /**
   * Resets a bucket to the properties of its type.
   *
   * @param isForced as in a {@link PropertyChange}
   */
  public CompletionStage<PropertyOutcome> reset(Bucket bucket, boolean isForced) {
    BucketProperties before = buckets.of(bucket).orElseThrow();
    BucketProperties after = buckets.ofType(bucket.type()).orElseThrow();
    List<String> losses = losses(before, after);
    losses.addAll(new QuorumPrices(before, after, false).sentences());
    if (after.durability() != before.durability()) crashLoss(after).ifPresent(losses::add);
    return warned(
        unlessRefused(
            SiblingsSwitch.of(bucket, before, after, buckets),
            isForced,
            () -> stored(buckets.reset(bucket))),
        subject(bucket),
        losses);
  }

  /**
   * Changes some properties of a type that exists.
   *
   * @param before its current properties
   */
  public CompletionStage<PropertyOutcome> changeType(
      String type, BucketProperties before, PropertyChange change) {
    return checked(
        subject(type),
        before,
        change,
        false,
        values ->
            unlessRefused(
                SiblingsSwitch.ofType(type, before, before.with(change.values()), buckets),
                change.isForced(),
                () -> stored(buckets.changeType(type, values))));
  }

  private CompletionStage<PropertyOutcome> unlessRefused(
      Optional<SiblingsSwitch> siblings,
      boolean isForced,
      Supplier<CompletionStage<PropertyOutcome>> store) {
    return siblings.isEmpty() || isForced
        ? store.get()
        : siblings.get().ifHarmless(listing, bulk, store);
  }

  /**
   * Creates a type. Only this request can give it a convergent data type, or make it consistent.
   */
  public CompletionStage<PropertyOutcome> createType(String type, PropertyChange change) {
    return BucketProperties.requestsConsistent(change.values())
        ? createConsistent(type, change)
        : createOrdinary(type, change);
  }

  /**
   * Creates a type with the properties that another ring has stored for it. It is consistent only
   * if it was there: an ordinary type can have {@code consistent: true} without an effect.
   */
  public CompletionStage<PropertyOutcome> restoreType(String type, PropertyChange change) {
    return BucketProperties.isConsistent(change.values())
        ? createConsistent(type, change)
        : createOrdinary(type, change);
  }

  private CompletionStage<PropertyOutcome> createOrdinary(String type, PropertyChange change) {
    BucketProperties before =
        BucketProperties.requestedDataType(change.values())
            .map(BucketProperties::newType)
            .orElse(BucketProperties.NEW_TYPE);
    return checked(subject(type), before, change, true, values -> create(type, values));
  }

  private CompletionStage<PropertyOutcome> create(String type, Map<String, Object> values) {
    Optional<DataType> dataType = BucketProperties.requestedDataType(values);
    return dataType.isEmpty()
        ? stored(buckets.createType(type, values))
        : create(type, BucketProperties.ownOf(dataType.get()), values);
  }

  private CompletionStage<PropertyOutcome> createConsistent(String type, PropertyChange change) {
    Map<String, Object> own =
        new HashMap<>(BucketProperties.ownOfConsistent(buckets.ringReplicas()));
    if (BucketProperties.requestsPutOnce(change.values())) own.put(BucketProperties.PUT_ONCE, true);
    BucketProperties before = BucketProperties.NEW_TYPE.with(own);
    return checked(
        subject(type),
        before,
        change,
        true,
        values -> {
          if (buckets.hasMovingPartitions())
            return conflict(
                "partitions are moving; create a consistent type after the command transfers"
                    + " shows none");
          return create(type, own, values);
        });
  }

  private CompletionStage<PropertyOutcome> create(
      String type, Map<String, Object> own, Map<String, Object> values) {
    Map<String, Object> all = new HashMap<>(own);
    all.putAll(values);
    return stored(buckets.createType(type, all));
  }

  private static CompletionStage<PropertyOutcome> conflict(String sentence) {
    return CompletableFuture.completedStage(new NotStored(Reason.CONFLICT, sentence));
  }

  private static String subject(Bucket bucket) {
    return "the bucket " + bucket.type() + "/" + new Excerpt(bucket.name().text());
  }

  private static String subject(String type) {
    return "the bucket type " + type;
  }

  /**
   * Checks a change, then stores it.
   *
   * @param subject the bucket or type, for the log
   * @param isNew whether the change creates a type
   */
  private CompletionStage<PropertyOutcome> checked(
      String subject,
      BucketProperties before,
      PropertyChange change,
      boolean isNew,
      Function<Map<String, Object>, CompletionStage<PropertyOutcome>> store) {
    List<Problem> problems =
        change.isCopy()
            ? PropertyRules.problemsInCopy(change.values(), before)
            : PropertyRules.problemsIn(change.values(), before);
    if (!problems.isEmpty()) return CompletableFuture.completedStage(new Invalid(problems));
    Map<String, Object> values = new HashMap<>(change.values());
    // An ordinary type does not store this property.
    if (!before.asMap().containsKey(BucketProperties.CONSISTENT))
      values.remove(BucketProperties.CONSISTENT);
    // The limits do not count removed properties, so only those that exist leave a value.
    Set<String> shown = before.asMap().keySet();
    values
        .entrySet()
        .removeIf(each ->
            !shown.contains(each.getKey())
                && IneffectiveProperty.isRemoval(each.getKey(), each.getValue(), before));
    BucketProperties after = before.with(values);
    List<String> ineffective = withoutEffect(change, isNew ? Map.of() : before.asMap(), after);
    if (!ineffective.isEmpty())
      return CompletableFuture.completedStage(
          new NotStored(
              Reason.NO_EFFECT,
              "nothing was changed, because "
                  + new WarningText(ineffective).upTo(MAX_ERROR_CHARACTERS)));
    Optional<String> excess = excess(before, after);
    if (excess.isPresent())
      return CompletableFuture.completedStage(new NotStored(Reason.TOO_LARGE, excess.get()));
    if (after.hasFeed() && !before.hasFeed() && buckets.members() > ChangeFeeds.MAX_MEMBERS)
      return conflict(
          "a change feed needs a ring of at most %d members, and this one has %d"
              .formatted(ChangeFeeds.MAX_MEMBERS, buckets.members()));
    // The plan of a ring change fences only the further replicas that it has known.
    if (after.replicas() > Math.max(before.replicas(), buckets.ringReplicas())
        && buckets.hasMovingPartitions())
      return conflict("partitions are moving; raise n_val after the command transfers shows none");
    return warned(
        store.apply(toStore(values, before)), subject, warnings(change, before, after, isNew));
  }

  /**
   * A sentence for each property that would mislead its sender. Clients send back the documents
   * that they have read, and a copy carries all that the other ring has stored.
   */
  private static List<String> withoutEffect(
      PropertyChange change, Map<String, Object> current, BucketProperties after) {
    if (change.isCopy()) return List.of();
    Map<String, Object> changed = new HashMap<>(change.values());
    changed.entrySet().removeAll(current.entrySet());
    return IneffectiveProperty.among(changed, after).stream()
        .filter(IneffectiveProperty::canMislead)
        .map(IneffectiveProperty::sentence)
        .toList();
  }

  /** The values with only the indexes that change, so that the change undoes no other. */
  private static Map<String, Object> toStore(Map<String, Object> values, BucketProperties before) {
    if (!values.containsKey(BucketProperties.INDEXES)) return values;
    Map<String, Object> stored = new HashMap<>(values);
    FieldIndexes after = FieldIndexes.of(stored.remove(BucketProperties.INDEXES));
    stored.putAll(StoredIndexes.change(before.indexes(), after));
    return stored;
  }

  /** A sentence for each function or guarantee that a change ends. */
  private List<String> losses(BucketProperties before, BucketProperties after) {
    List<String> losses = new ArrayList<>();
    if (before.hasFeed() && !after.hasFeed()) losses.add(FEED_ENDS);
    for (IndexName index : before.indexes().fields().keySet())
      if (!after.indexes().fields().containsKey(index))
        losses.add(
            "the index "
                + new Excerpt(index.bytes().text())
                + " is removed, and its queries no longer find values by their field");
    unreachableQuorums(after).ifPresent(losses::add);
    return losses;
  }

  /** The price of a durability whose writes do not wait for the disk. */
  private static Optional<String> crashLoss(BucketProperties properties) {
    return switch (properties.durability()) {
      case SYNC -> Optional.empty();
      case OS -> Optional.of("with the durability os, " + POWER_LOSS);
      case BUFFERED ->
          Optional.of(
              "with the durability buffered, a killed node loses its acknowledged writes of about"
                  + " the last 10 ms, and "
                  + POWER_LOSS);
    };
  }

  private Optional<String> unreachableQuorums(BucketProperties after) {
    Set<RequestFailure> failures = buckets.failuresOf(after);
    if (failures.isEmpty()) return Optional.empty();
    Map<String, Object> quorums = after.asMap();
    quorums.keySet().retainAll(BucketProperties.QUORUMS);
    quorums.entrySet().removeAll(BucketProperties.DEFAULT_TYPE.asMap().entrySet());
    return Optional.of(
        "%s fail, because a ring of %d %s cannot reach the quorums %s; lower them, or add members"
            .formatted(
                failures.stream()
                    .map(it -> it == RequestFailure.WRITES ? "writes" : "reads")
                    .distinct()
                    .collect(Collectors.joining(" and ")),
                buckets.members(),
                buckets.members() == 1 ? "member" : "members",
                quorums));
  }

  private List<String> warnings(
      PropertyChange change, BucketProperties before, BucketProperties after, boolean isNew) {
    List<String> warnings = losses(before, after);
    if (!change.isCopy()) warnings.addAll(new QuorumPrices(before, after, isNew).sentences());
    if (change.values().containsKey(BucketProperties.DURABILITY))
      crashLoss(after).ifPresent(warnings::add);
    return List.copyOf(warnings);
  }

  private CompletionStage<PropertyOutcome> warned(
      CompletionStage<PropertyOutcome> change, String subject, List<String> ofChange) {
    List<String> warnings = new ArrayList<>(ofChange);
    if (buckets.isBehind()) warnings.add(CatalogKeeper.CUT_OFF);
    return change.thenApply(
        outcome -> outcome instanceof Stored ? logged(subject, warnings) : outcome);
  }

  private static Stored logged(String subject, List<String> warnings) {
    if (!warnings.isEmpty())
      LOG.warn(
          "Properties of {} stored: {}",
          subject,
          new WarningText(warnings).upTo(MAX_LOG_CHARACTERS));
    return new Stored(warnings);
  }

  /**
   * The limit that all properties of a bucket together exceed, because changes add up. A bucket
   * that already exceeds a limit accepts changes that make it smaller.
   */
  private Optional<String> excess(BucketProperties before, BucketProperties after) {
    int number = after.asMap().size();
    if (number > limits.maxProperties() && number > before.asMap().size())
      return Optional.of("a bucket has at most " + limits.maxProperties() + " properties");
    int bytes = bytes(after);
    if (bytes > limits.maxPropertiesBytes() && bytes > bytes(before))
      return Optional.of(
          "all properties of a bucket have at most "
              + limits.maxPropertiesBytes()
              + " bytes together");
    return Optional.empty();
  }

  private static int bytes(BucketProperties properties) {
    Map<String, Object> changed = properties.asMap();
    changed.entrySet().removeAll(BucketProperties.DEFAULT_TYPE.asMap().entrySet());
    try {
      return JSON.writeValueAsBytes(changed).length;
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("cannot write the properties as JSON", e);
    }
  }

  private static CompletionStage<PropertyOutcome> stored(CompletionStage<Buckets.Changed> change) {
    return change.thenApply(PropertyChanges::outcome);
  }

  private static PropertyOutcome outcome(Buckets.Changed changed) {
    return switch (changed) {
      case DONE -> new Stored(List.of());
      case EXISTS -> new NotStored(Reason.CONFLICT, "the bucket type exists; nothing was changed");
      case TOO_MANY ->
          new NotStored(
              Reason.TOO_LARGE,
              "all buckets together have too many properties; reset those of some buckets first");
      case TOO_MANY_RESETS ->
          new NotStored(
              Reason.TOO_LARGE,
              "the resets of properties take more than "
                  + (Totals.MAX_REMOVED_BYTES >> 20)
                  + " MiB; nothing was changed. A reset frees its room after a day, if all"
                  + " members are reachable and upgraded");
      case TOO_MANY_REMOVALS ->
          new NotStored(
              Reason.CONFLICT,
              "after "
                  + StoredIndexes.MAX_REMOVED
                  + " removed indexes, a further removal needs all members; nothing was changed."
                  + " Repeat it when all are reachable");
      case NOT_ENCODABLE ->
          new NotStored(Reason.NOT_ENCODABLE, "the node cannot store these properties");
      case DISK_FULL ->
          new NotStored(Reason.DISK_FULL, "the disk of this node is full; nothing was changed");
      case WRITE_FAILED, TIMED_OUT ->
          new NotStored(Reason.UNCONFIRMED, "the change was not stored in time; try again");
    };
  }
}
