package io.gramme.cli.copy.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.records.StoredRing;
import io.gramme.cli.session.NodeSession;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Bucket;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * How far a mirror has come. The target has every change before each cursor, and every key before
 * the position of each list.
 *
 * @param folder the random id of the state directory
 * @param round the run number that the target has stored last; 0 before the first
 * @param unnamedConflicts the conflicts for which {@link Conflicts} has no room
 * @param directories the data directories of the target that store the copy
 * @param rings the rings to which all this applies
 */
record Progress(
    String folder,
    long round,
    Map<Bucket, Place> places,
    long unnamedConflicts,
    Set<String> directories,
    Rings rings) {

  private static final int FORMAT = 1;

  /** The two ends of a mirror. */
  record Rings(StoredRing source, StoredRing target) {
    static final Rings UNKNOWN = new Rings(StoredRing.UNKNOWN, StoredRing.UNKNOWN);
  }

  /** The ends whose lists of a bucket are unfinished. */
  enum Unlisted {
    BOTH,
    SOURCE,
    TARGET,
    NONE
  }

  /**
   * How far the mirror has come in one bucket.
   *
   * @param cursor taken before the lists began, and advanced beside them
   * @param continuation where the first of the lists continues; empty at its start
   */
  record Place(String cursor, Unlisted lists, String continuation) {

    Place withCursor(String next) {
      return new Place(next, lists, continuation);
    }

    /** The place from which the mirror compares all keys again. */
    Place unlisted() {
      return new Place(cursor, Unlisted.BOTH, "");
    }

    /** The place after a page of the first list, whose continuation is empty at the end. */
    Place afterPage(String next) {
      if (!next.isEmpty()) return new Place(cursor, lists, next);
      return new Place(cursor, lists == Unlisted.BOTH ? Unlisted.TARGET : Unlisted.NONE, "");
    }
  }

  Progress {
    places = Map.copyOf(places);
  }

  /** The progress of a new folder. */
  static Progress start() {
    return new Progress(UUID.randomUUID().toString(), 0, Map.of(), 0, Set.of(), Rings.UNKNOWN);
  }

  /**
   * Reads what {@link #document} has returned.
   *
   * @throws IllegalArgumentException for any other document
   */
  static Progress of(JsonNode tree) {
    if (tree.required("format").asInt() != FORMAT)
      throw new IllegalArgumentException("unknown format");
    Map<Bucket, Place> places = new HashMap<>();
    for (JsonNode each : tree.required("buckets"))
      places.put(
          bucketIn(each),
          new Place(
              each.required("cursor").asText(),
              Unlisted.valueOf(each.required("lists").asText()),
              each.required("continuation").asText()));
    return new Progress(
        tree.required("folder").asText(),
        tree.required("round").asLong(),
        places,
        tree.required("unnamed_conflicts").asLong(),
        tree.path("directories").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
        new Rings(ringIn(tree.path("source")), ringIn(tree.path("target"))));
  }

  private static StoredRing ringIn(JsonNode tree) {
    return StoredRing.of(tree.path("root").asText(), tree.path("founders").asText());
  }

  private static ObjectNode documentOf(StoredRing ring) {
    return NodeSession.document("root", ring.root(), "founders", ring.founders());
  }

  Progress with(Rings other) {
    return new Progress(folder, round, places, unnamedConflicts, directories, other);
  }

  static Bucket bucketIn(JsonNode tree) {
    return new Bucket(
        tree.required("type").asText(), PercentCode.decode(tree.required("bucket").asText()));
  }

  ObjectNode document() {
    ObjectNode tree = NodeSession.document().put("format", FORMAT).put("folder", folder);
    ArrayNode buckets =
        tree.put("round", round).put("unnamed_conflicts", unnamedConflicts).putArray("buckets");
    places.forEach((bucket, place) ->
        buckets
            .addObject()
            .put("type", bucket.type())
            .put("bucket", PercentCode.encode(bucket.name()))
            .put("cursor", place.cursor())
            .put("lists", place.lists().name())
            .put("continuation", place.continuation()));
    directories.forEach(tree.putArray("directories")::add);
    tree.set("source", documentOf(rings.source()));
    tree.set("target", documentOf(rings.target()));
    return tree;
  }

  /** Whether the target may never have stored the key of this mirror. */
  boolean isNew() {
    return round == 0;
  }
}
