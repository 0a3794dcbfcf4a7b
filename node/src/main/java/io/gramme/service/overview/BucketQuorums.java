package io.gramme.service.overview;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.RequestFailure;
import io.gramme.core.ring.Ring;
import io.gramme.documents.overview.RaisedBucket;
import io.gramme.request.consensus.ConsensusForecast;
import io.gramme.request.coordination.FormerReplicas;
import io.gramme.request.coordination.forecast.Forecast;
import io.gramme.request.coordination.forecast.NodeConditions;
import io.gramme.service.overview.findings.FailingRequests;
import io.gramme.service.overview.findings.FailingRequests.Affected;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The quorums of all buckets. A type stands for its buckets without quorums of their own.
 *
 * @param entries the default buckets, if there can be any; then the others by name
 * @param raised the buckets and types in which only the former replicas count for existing keys
 */
public record BucketQuorums(List<Entry> entries, List<RaisedBucket> raised) {

  /** The properties that decide whether a request has enough replicas. */
  private static final List<String> DECISIVE =
      List.of(
          "n_val",
          "r",
          "w",
          "dw",
          "pr",
          "pw",
          "node_confirms",
          "notfound_ok",
          "basic_quorum",
          "sync_on_write",
          BucketProperties.STRICT_QUORUM,
          BucketProperties.DURABILITY);

  private static final Map<String, Object> DEFAULTS = BucketProperties.DEFAULT_TYPE.asMap();

  /**
   * A bucket, a type, or all buckets with default quorums.
   *
   * @param subject for example {@code bucket carts}
   * @param name for example {@code bucket carts (w 3)}
   * @param replicas the property {@code n_val}
   * @param differences the decisive properties that do not have their default; of a consistent
   *     type, only {@code n_val}
   */
  record Entry(
      String subject,
      String name,
      int replicas,
      boolean isConsistent,
      Map<String, Object> differences) {}

  public static BucketQuorums in(BucketCatalog catalog) {
    Map<String, Entry> types = new HashMap<>();
    for (String type : catalog.types())
      types.put(type, entry(Scope.ofType(type), catalog.ofType(type).orElseThrow()));
    List<Entry> all = new ArrayList<>(types.values());
    for (Scope scope : catalog.entries().keySet()) {
      if (scope.isType()) continue;
      catalog
          .of(new Bucket(scope.type(), scope.bucket()))
          .map(properties -> entry(scope, properties))
          .filter(own -> !own.differences().equals(types.get(scope.type()).differences()))
          .ifPresent(all::add);
    }
    Comparator<Entry> defaultFirst = Comparator.comparing(each -> !each.differences().isEmpty());
    return new BucketQuorums(
        all.stream().distinct().sorted(defaultFirst.thenComparing(Entry::name)).toList(),
        List.of());
  }

  /** The buckets and types whose new replicas may lack keys, as one node knows them. */
  public static List<RaisedBucket> raisedBuckets(RaisedReplicas raised) {
    return RaisedBucket.first(
        raised.former().entrySet().stream()
            .map(each -> new RaisedBucket(name(each.getKey()), each.getValue())));
  }

  /** The same quorums, while the new replicas of these buckets may lack keys. */
  public BucketQuorums whileFilling(List<RaisedBucket> buckets) {
    return new BucketQuorums(entries, buckets);
  }

  private static Entry entry(Scope scope, BucketProperties properties) {
    if (properties.isConsistent()) {
      int replicas = properties.replicas();
      String name = name(scope) + FailingRequests.CONSISTENT;
      return new Entry(name(scope), name, replicas, true, Map.of("n_val", replicas));
    }
    Map<String, Object> values = properties.asMap();
    Map<String, Object> differences = new LinkedHashMap<>();
    for (String name : DECISIVE)
      if (!DEFAULTS.get(name).equals(values.get(name))) differences.put(name, values.get(name));
    String text =
        differences.entrySet().stream()
            .map(each -> each.getKey() + " " + new Excerpt(String.valueOf(each.getValue())))
            .collect(Collectors.joining(", ", name(scope) + " (", ")"));
    return new Entry(
        differences.isEmpty() ? FailingRequests.DEFAULT_BUCKETS : name(scope),
        differences.isEmpty() ? FailingRequests.DEFAULT_BUCKETS : text,
        properties.replicas(),
        false,
        differences);
  }

  /** The name of a bucket or type in a sentence. */
  static String name(Scope scope) {
    if (scope.isType()) return "bucket type " + scope.type();
    String name = new Excerpt(scope.bucket().text()).toString();
    return "bucket " + (scope.type().equals(Bucket.DEFAULT_TYPE) ? "" : scope.type() + "/") + name;
  }

  /** The names of the buckets and types whose keys have a certain number of replicas. */
  List<String> withReplicas(IntPredicate replicas) {
    Map<String, String> bySubject = new LinkedHashMap<>();
    for (Entry each : entries)
      if (replicas.test(each.replicas())) bySubject.put(each.subject(), each.name());
    // The filled replicas are the lower number.
    for (RaisedBucket each : raised)
      if (replicas.test(each.replicas())) bySubject.put(each.name(), each.toString());
    return List.copyOf(bySubject.values());
  }

  /**
   * The requests that fail.
   *
   * @param views the conditions of the nodes, as different members see them; the worst counts
   */
  FailingRequests failing(Ring ring, Collection<NodeConditions> views) {
    return failing(ring, views, entry -> true);
  }

  /** The same, for some of the entries. */
  FailingRequests failing(Ring ring, Collection<NodeConditions> views, Predicate<Entry> among) {
    List<Forecast> forecasts = views.stream().map(view -> new Forecast(ring, view)).toList();
    Map<Map<String, Object>, Map<RequestFailure, Integer>> known = new HashMap<>();
    List<Affected> affected = new ArrayList<>();
    Map<Integer, Map<RequestFailure, Integer>> consistent = new HashMap<>();
    for (Entry entry : entries.stream().filter(among).toList()) {
      Map<RequestFailure, Integer> ordinary =
          known.computeIfAbsent(entry.differences(), own -> worst(forecasts, own));
      Map<RequestFailure, Integer> failures =
          entry.isConsistent()
              ? consistent.computeIfAbsent(entry.replicas(), n -> worst(ring, views, n, ordinary))
              : ordinary;
      if (!failures.isEmpty()) affected.add(new Affected(entry.subject(), entry.name(), failures));
    }
    boolean isEveryBucket = affected.size() == entries.size();
    for (RaisedBucket bucket : raised) {
      Map<RequestFailure, Integer> ofFormer =
          known.computeIfAbsent(
              Map.of("n_val", bucket.replicas(), "r", FormerReplicas.enoughOf(bucket.replicas())),
              own -> worst(forecasts, own));
      if (ofFormer.keySet().stream().anyMatch(RequestFailure::isOfReads))
        affected.add(withUncopiedKeys(bucket, ofFormer));
    }
    if (affected.isEmpty()) return FailingRequests.NONE;
    return new FailingRequests(ring.partitions(), affected, isEveryBucket);
  }

  /** A read that the former replicas cannot serve alone fails if the new ones lack its key. */
  private static Affected withUncopiedKeys(
      RaisedBucket bucket, Map<RequestFailure, Integer> ofFormer) {
    Map<RequestFailure, Integer> failures = new EnumMap<>(RequestFailure.class);
    ofFormer.forEach((failure, partitions) -> {
      if (failure.isOfReads())
        failures.merge(RequestFailure.READS_OF_UNCOPIED_KEYS, partitions, Math::max);
      else if (failure == RequestFailure.LISTINGS) failures.put(failure, partitions);
    });
    return new Affected(bucket.name(), bucket.toString(), failures);
  }

  private static Map<RequestFailure, Integer> worst(
      List<Forecast> forecasts, Map<String, Object> differences) {
    BucketProperties bucket = BucketProperties.DEFAULT_TYPE.with(differences);
    Map<RequestFailure, Integer> worst = new EnumMap<>(RequestFailure.class);
    for (Forecast forecast : forecasts)
      forecast.of(bucket).forEach((failure, count) -> worst.merge(failure, count, Math::max));
    return worst;
  }

  /** Consistent keys are listed like those of an ordinary bucket with as many replicas. */
  private static Map<RequestFailure, Integer> worst(
      Ring ring,
      Collection<NodeConditions> views,
      int replicas,
      Map<RequestFailure, Integer> ordinary) {
    Map<RequestFailure, Integer> worst = new HashMap<>(ordinary);
    worst.keySet().retainAll(Set.of(RequestFailure.LISTINGS));
    for (NodeConditions view : views)
      new ConsensusForecast(ring, view)
          .of(replicas)
          .forEach((failure, count) -> worst.merge(failure, count, Math::max));
    return worst;
  }
}
