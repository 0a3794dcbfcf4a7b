package io.gramme.cli.setup;

import io.gramme.cluster.access.AccessEntries;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.config.TextFile;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The types, buckets and users of a file, checked as far as that is possible without a ring. */
final class SetUpFile {

  static final String TYPES = "types";
  static final String BUCKETS = "buckets";
  static final String USERS = "users";

  private final SetUpText text;
  private final Map<Scope, List<String>> paths = new HashMap<>();
  private final Schema schema;
  private final List<WantedUser> users;

  /**
   * @throws IllegalArgumentException with the line of the first fault
   */
  SetUpFile(TextFile file, Logins logins) {
    text = new SetUpText(file);
    Field root = new Field(text, List.of(), text.parse());
    root.requireOnly(List.of(TYPES, BUCKETS, USERS));
    Map<Scope, Map<String, Object>> properties = new HashMap<>();
    for (Field type : root.fieldsOf(TYPES)) properties.put(typeOf(type), propertiesOf(type));
    for (Field bucket : root.fieldsOf(BUCKETS))
      properties.put(bucketOf(bucket), propertiesOf(bucket));
    schema = new Schema(properties, false);
    users = root.fieldsOf(USERS).stream().map(user -> WantedUser.of(user, logins)).toList();
    requireAtMost(
        root,
        BucketCatalog.MAX_ENTRIES,
        "types and buckets with properties",
        properties.entrySet().stream()
            .filter(it -> !it.getValue().isEmpty() || isNewType(it.getKey()))
            .count());
    requireAtMost(
        root,
        AccessEntries.MAX_ENTRIES,
        "users and grants",
        users.size()
            + users.stream()
                .flatMap(user -> user.grants().stream())
                .filter(grant -> !grant.permissions().isEmpty())
                .count());
  }

  private static boolean isNewType(Scope scope) {
    return scope.isType() && BucketCatalog.EMPTY.ofType(scope.type()).isEmpty();
  }

  private static void requireAtMost(Field root, int limit, String what, long count) {
    if (count > limit)
      throw root.invalid("the file has %d %s, and a ring at most %d".formatted(count, what, limit));
  }

  Schema schema() {
    return schema;
  }

  List<WantedUser> users() {
    return users;
  }

  /** The sentence of an objection, with its line. */
  String sentenceOf(SchemaComparison.Objection objection) {
    List<String> path = new ArrayList<>(paths.get(objection.scope()));
    path.add(objection.property());
    return text.at(path, objection.sentence());
  }

  private Scope typeOf(Field type) {
    if (!Bucket.isTypeName(type.name()))
      throw type.invalid("the name of a type has 1 to 64 letters, digits, dots, - and _");
    paths.put(Scope.ofType(type.name()), type.path());
    return Scope.ofType(type.name());
  }

  private Scope bucketOf(Field bucket) {
    if (!bucket.name().contains("/"))
      throw bucket.invalid(
          "the bucket %1$s lacks its type. Did you mean \"default/%1$s\"?"
              .formatted(new Excerpt(bucket.name())));
    Scope scope =
        bucket
            .nameAsScope()
            .filter(it -> it.extent() == GrantScope.Extent.BUCKET)
            .map(it -> new Scope(it.type(), it.bucket()))
            .orElseThrow(() ->
                bucket.invalid(
                    "a bucket is TYPE/BUCKET, with %2F for a slash and %2A for an asterisk of its name"));
    if (paths.put(scope, bucket.path()) != null)
      throw bucket.invalid("the file has this bucket in two spellings");
    return scope;
  }

  private static Map<String, Object> propertiesOf(Field owner) {
    Map<String, Object> values = new HashMap<>();
    for (Field each : owner.fields()) {
      if (each.name().equals("name"))
        throw each.invalid("name has no effect: a type or bucket has the name before its braces");
      if (each.name().equals("props"))
        throw each.invalid("write the properties without props around them");
      // A template leaves it for a missing variable, and the type would stay ordinary for good.
      if ("".equals(each.value()) && SchemaComparison.OF_KIND.contains(each.name()))
        throw each.invalid(each.name() + " is empty. Give it a value, or leave it out");
      if (each.value() instanceof Map && !isObject(each.name()))
        throw each.invalid(
            new Excerpt(each.name())
                + " is no property with fields. Indexes stand in gramme_indexes, and a name with a dot needs quotes");
      values.put(each.name(), each.value());
    }
    return values;
  }

  private static boolean isObject(String property) {
    return property.equals(BucketProperties.INDEXES)
        || BucketProperties.DEFAULT_TYPE.asMap().get(property) instanceof Map;
  }
}
