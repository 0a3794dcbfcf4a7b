package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Changes and reads the properties of buckets. Each change undoes the last one of its kind. */
final class PropertySteps {

  static final List<String> CHANGES =
      List.of("siblings", "quorums", "replicas", "durability", "index", "feed");

  private static final Map<String, String> STRICT = Map.of("w", "all", "pw", "all", "r", "1");
  private static final Map<String, String> USUAL = Map.of("w", "quorum", "pw", "0", "r", "quorum");
  private static final String INDEX = "{\"v_bin\":\"/v\"}";

  private PropertySteps() {}

  static void change(Scene scene) {
    change(scene, scene.variant());
  }

  static void change(Scene scene, String change) {
    Bucket any = scene.one(List.of(Bucket.PLAIN, Bucket.CARTS));
    switch (change) {
      case "siblings" -> toggle(scene, Bucket.CARTS, "allow_mult", "true", "false");
      case "quorums" ->
          set(scene, Bucket.CARTS, scene.model().has(Bucket.CARTS, "w", "all") ? USUAL : STRICT);
      case "replicas" -> toggle(scene, Bucket.PLAIN, "n_val", "3", "2");
      case "durability" -> {
        String durability = scene.one(List.of("buffered", "os", "sync"));
        set(scene, any, Map.of("gramme_durability", durability));
      }
      case "index" -> toggle(scene, any, Model.INDEXES, "{}", INDEX);
      case "feed" -> toggle(scene, any, "gramme_changes", "false", "true");
      default -> throw new IllegalArgumentException(change);
    }
  }

  private static void toggle(Scene scene, Bucket bucket, String name, String one, String other) {
    set(scene, bucket, Map.of(name, scene.model().has(bucket, name, one) ? other : one));
  }

  static void set(Scene scene, Bucket bucket, Map<String, String> properties) {
    StringJoiner words = new StringJoiner(" ");
    if (properties.containsKey("allow_mult")) words.add("--force");
    new TreeMap<>(properties).forEach((name, value) -> words.add(name + "=" + value));
    scene.atRing("props %s %s", bucket.words(), words).requireDone();
    properties.forEach((name, value) -> scene.model().set(bucket, name, value));
  }

  /** The properties of the model, as a member has them. */
  static Map<String, String> read(Ring ring, String id, Bucket bucket) {
    JsonNode all = Response.document(ring.host(id), bucket.path() + "/props").path("props");
    Map<String, String> properties = new TreeMap<>();
    for (String name : ring.model.properties(bucket).keySet()) {
      JsonNode value = all.path(name);
      String missing = name.equals(Model.INDEXES) ? "{}" : "false";
      properties.put(name, value.isObject() ? value.toString() : value.asText(missing));
    }
    return properties;
  }

  /** After a command that may have copied properties, each has its old value or the copied one. */
  static void adopt(Ring ring, Bucket bucket, Model source) {
    Waiting.until(() ->
        Fault.require(
            ring.running().stream().map(id -> read(ring, id, bucket)).distinct().count() == 1,
            "the members of %s disagree on the properties of %s",
            ring,
            bucket));
    read(ring, ring.running().get(0), bucket)
        .forEach((name, value) -> {
          if (source.has(bucket, name, value)) ring.model.set(bucket, name, value);
        });
  }
}
