package io.gramme.cluster.buckets;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.Lifetime;
import io.gramme.core.quorum.Quorum;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values that a client may set for properties.
 *
 * <p>These rules apply to requests only. Entries from journals and peers are used unchanged,
 * because an earlier version may have accepted them. A client may also send an effective value
 * again, so that it can return the document that it has read.
 */
public final class PropertyRules {

  private static final String OWN_PREFIX = "gramme_";
  private static final String REPLICAS = "n_val";
  private static final String BOOLEANS = "true or false";
  private static final List<String> SYNC_ON_WRITE = List.of("backend", "one", "all", "default");

  private final BucketProperties current;
  private final SortedMap<String, Object> before;
  private final SortedMap<String, Object> after;

  private PropertyRules(BucketProperties current, Map<String, Object> change) {
    this.current = current;
    before = current.asMap();
    after = current.asMap();
    after.putAll(change);
  }

  /**
   * The reason why a property is rejected.
   *
   * @param property the name that the client sent
   * @param code Riak's code, if Riak rejects the value too
   * @param permitted a description of the accepted values
   */
  public record Problem(String property, String code, String permitted) {}

  /**
   * Checks a change.
   *
   * @param change values by name; may hold null
   * @param current the effective properties of the bucket or type
   * @return at most one problem per property, sorted by property; empty if the change is valid
   */
  public static List<Problem> problemsIn(Map<String, Object> change, BucketProperties current) {
    PropertyRules rules = new PropertyRules(current, change);
    List<Problem> problems = new ArrayList<>();
    new TreeMap<>(change)
        .forEach((name, value) ->
            rules
                .problem(name, value)
                .map(each -> rules.withForm(each, value))
                .ifPresent(problems::add));
    if (problems.isEmpty()) rules.belowQuorum().ifPresent(problems::add);
    return problems;
  }

  /**
   * Like {@link #problemsIn}, for the properties of another ring. They can have any number of
   * indexes, because merges and types add to those of a request.
   */
  public static List<Problem> problemsInCopy(Map<String, Object> change, BucketProperties current) {
    Object indexes = change.getOrDefault(BucketProperties.INDEXES, Map.of());
    Map<String, Object> others = new HashMap<>(change);
    if (!FieldIndexes.of(indexes).isEmpty()) others.remove(BucketProperties.INDEXES);
    return problemsIn(others, current);
  }

  private Optional<Problem> problem(String name, Object value) {
    Optional<PropertyValues.Flaw> flaw = PropertyValues.flawIn(name, value);
    if (flaw.isPresent())
      return Optional.of(new Problem(name, flaw.get().code(), flaw.get().permitted()));
    if (before.containsKey(name) && IneffectiveProperty.isRemoval(name, value, current))
      return Optional.empty();
    if (BucketProperties.QUORUMS.contains(name)) return quorumProblem(name, value);
    if (value.equals(before.get(name))) return Optional.empty();
    if (ConsistentRules.appliesTo(name, before))
      return ConsistentRules.problem(name, value, before);
    if (DataTypeRules.appliesTo(name, before)) return DataTypeRules.problem(name, value, before);
    if (BucketProperties.FLAGS.contains(name))
      return unless(value instanceof Boolean, name, "not_boolean", BOOLEANS);
    return switch (name) {
      case REPLICAS ->
          unless(
              replicas(value).isPresent(),
              name,
              "not_integer",
              "1 to " + ReplicationPolicy.MAX_REPLICAS);
      case "sync_on_write" ->
          unless(
              SYNC_ON_WRITE.contains(value),
              name,
              "not_valid_sync_on_write",
              String.join(", ", SYNC_ON_WRITE));
      case BucketProperties.INDEXES ->
          FieldIndexes.of(before.getOrDefault(name, Map.of()))
              .problemIn(value)
              .map(permitted -> new Problem(name, "not_valid_indexes", permitted));
      case BucketProperties.DURABILITY ->
          unless(
              BucketProperties.durability(value).isPresent(),
              name,
              "not_buffered_os_or_sync",
              "buffered, os, sync");
      case BucketProperties.EXPIRES_IN ->
          unless(
              BucketProperties.lifetime(value).isPresent(),
              name,
              "not_seconds",
              "0 (never) to " + Lifetime.MAX_SECONDS + " seconds");
      default ->
          unless(
              !name.startsWith(OWN_PREFIX),
              name,
              "unknown_property",
              PropertyNames.nearest(name)
                  .map(it -> "no value; the nearest property is " + it)
                  .orElse("only " + String.join(", ", BucketProperties.OWN) + " of this prefix"));
    };
  }

  /** Names the form of a value if that is its only fault, as in {@code "3"} and {@code 3.0}. */
  private Problem withForm(Problem problem, Object value) {
    if (!(value instanceof String || value instanceof Double)) return problem;
    String text = value.toString();
    Object plain;
    if (text.matches("[0-9]{1,9}(\\.0)?")) plain = Integer.valueOf(text.replace(".0", ""));
    else if (text.matches("true|false")) plain = Boolean.valueOf(text);
    else return problem;
    if (problem(problem.property(), plain).isPresent()) return problem;
    String form = value instanceof String ? ", without quotes" : ", without a decimal point";
    return new Problem(problem.property(), problem.code(), problem.permitted() + form);
  }

  private static Optional<Problem> unless(
      boolean isValid, String name, String code, String permitted) {
    return isValid ? Optional.empty() : Optional.of(new Problem(name, code, permitted));
  }

  /** A number above N can never be met, so every request would fail. */
  private Optional<Problem> quorumProblem(String name, Object value) {
    if (isUnchanged(name)) return Optional.empty();
    int replicas = replicas(after.get(REPLICAS)).orElse(ReplicationPolicy.MAX_REPLICAS);
    boolean isValid =
        BucketProperties.quorum(value).filter(each -> each.among(replicas) <= replicas).isPresent();
    return unless(
        isValid, name, "not_valid_quorum", "0 to " + replicas + " (n_val), one, quorum, all");
  }

  /** Checks N against the quorums that the bucket or its type has set. */
  private Optional<Problem> belowQuorum() {
    Optional<Integer> replicas = replicas(after.get(REPLICAS));
    if (replicas.isEmpty()) return Optional.empty();
    for (String name : BucketProperties.QUORUMS) {
      Optional<Quorum> quorum = BucketProperties.quorum(after.get(name));
      if (quorum.isPresent()
          && !isUnchanged(name)
          && quorum.get().among(replicas.get()) > replicas.get())
        return Optional.of(
            new Problem(
                REPLICAS,
                "below_quorum",
                quorum.get().number() + " or more while " + name + " is " + quorum.get().number()));
    }
    return Optional.empty();
  }

  /** Whether a quorum has the same value and the same N as before the change. */
  private boolean isUnchanged(String name) {
    return Objects.equals(before.get(name), after.get(name))
        && Objects.equals(before.get(REPLICAS), after.get(REPLICAS));
  }

  private static Optional<Integer> replicas(Object value) {
    return value instanceof Integer number
            && number >= 1
            && number <= ReplicationPolicy.MAX_REPLICAS
        ? Optional.of(number)
        : Optional.empty();
  }
}
