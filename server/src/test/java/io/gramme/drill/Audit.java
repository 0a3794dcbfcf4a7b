package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares a ring with its model: the properties, an export, each replica, and queries. */
record Audit(World world, Ring ring) {

  /** The time for the last repairs in a ring whose status is good. */
  private static final Duration AGREEMENT = Duration.ofSeconds(20);

  /** While a member is stopped, only reads from a quorum of primaries must agree. */
  void run() {
    new Settling(world, ring).await();
    if (ring.isWhole()) Waiting.until(AGREEMENT, this::compareAll);
    else compareReads();
    new SecurityAudit(world, ring).run();
  }

  /** The shorter audit of a ring that the step should not have touched. */
  void runBrief() {
    new Settling(world, ring).await();
    if (ring.isWhole()) Waiting.until(AGREEMENT, this::checkedExport);
    else compareReads();
    new SecurityAudit(world, ring).run();
  }

  private void compareReads() {
    Waiting.until(AGREEMENT, () -> ring.running().forEach(this::compareProperties));
    ring.model.keys().forEach(new Client(ring, ring.running().get(0))::read);
  }

  private void compareAll() {
    if (!ring.losses.replaced().isEmpty()) new Settling(world, ring).checkStatus();
    ExportFile export = checkedExport();
    ring.running().forEach(this::compareProperties);
    for (Key key : ring.model.keys()) compareReplicas(key, export.texts(key));
    for (Bucket bucket : ring.model.buckets()) compareQueries(bucket, export);
    for (Key key : ring.model.keys()) accept(key, export.texts(key));
    new LossWarnings(world, ring).end();
  }

  private ExportFile checkedExport() {
    Path file = world.folder.resolve("audit.jsonl");
    Folders.deleteFile(Path.of(file + ".position"));
    world.commands.at(ring).look("export -o %s", file).requireDone();
    ExportFile export = ExportFile.read(file);
    Optional<String> wrong = differences(export, ring.losses::of);
    if (wrong.isPresent()) throw new Fault("in %s, %s", ring, wrong.get());
    Optional<String> lost = differences(export, ring.losses::announced);
    if (lost.isPresent()) throw new Fault("no command warns of a loss in %s: %s", ring, lost.get());
    return export;
  }

  private Optional<String> differences(
      ExportFile export, Function<Key, Stream<Losses.Loss>> losses) {
    return export.differences(
        ring.model.keys(), key -> ring.model.shown(key, storedAfter(key, losses.apply(key))));
  }

  private Permitted storedAfter(Key key, Stream<Losses.Loss> losses) {
    return losses.map(Losses.Loss::states).reduce(ring.model.stored(key), Permitted::or);
  }

  private void accept(Key key, Set<String> seen) {
    boolean isLost = !ring.model.visible(key).states().contains(seen);
    for (Losses.Loss loss : ring.losses.announced(key).toList()) {
      if (!ring.model.shown(key, loss.states()).states().contains(seen)) continue;
      if (isLost) world.transcript.add("%s has changed, by the row '%s'", key, loss.row().text);
      // A key that looks unchanged can have regained a hidden sibling.
      ring.model.permit(key, loss.states());
    }
    ring.model.narrow(key, seen);
  }

  private void compareProperties(String id) {
    for (Bucket bucket : ring.model.buckets()) {
      Map<String, String> actual = PropertySteps.read(ring, id, bucket);
      Map<String, String> expected = ring.model.properties(bucket);
      Fault.require(
          actual.equals(expected),
          "%s of %s: %s has %s, not %s",
          id,
          ring,
          bucket,
          actual,
          expected);
    }
  }

  /** All primaries have the same versions, no member has others, and none of them is hidden. */
  private void compareReplicas(Key key, Set<String> seen) {
    Map<String, JsonNode> replicas = replicas(ring, key);
    JsonNode preference = replicas.values().iterator().next().path("preference");
    ring.preferences.put(key, preference.valueStream().map(JsonNode::asText).toList());
    Map<String, String> values = new TreeMap<>();
    replicas.forEach((id, replica) -> {
      if (replica.path("held").asBoolean() && !replica.path("deleted").asBoolean())
        values.put(id, replica.path("digest").asText());
    });
    boolean agree =
        seen.isEmpty()
            ? values.isEmpty()
            : values.keySet().containsAll(ring.primaries(key))
                && Set.copyOf(values.values()).size() == 1;
    Fault.require(
        agree,
        "in %s, a read of %s returns %s, but its replicas are %s",
        ring,
        key,
        Permitted.of(seen),
        replicas);
    if (seen.isEmpty() || !ring.model.hidesSiblings(key.bucket())) return;
    JsonNode first = replicas.get(ring.primaries(key).get(0));
    JsonNode dots = first.path("dots");
    Permitted stored = storedAfter(key, ring.losses.announced(key));
    // A slow coordinator gets a successor, and both can store a version of one write.
    Fault.require(
        dots.size() - first.path("twins").asInt() <= stored.mostTexts(),
        "in %s, %s has the hidden siblings %s, but should have %s",
        ring,
        key,
        dots,
        stored);
  }

  /** What each member stores of a key. */
  static Map<String, JsonNode> replicas(Ring ring, Key key) {
    Map<String, JsonNode> replicas = new TreeMap<>();
    for (String id : ring.running()) {
      JsonNode replica = Response.document(ring.host(id), key.replicaPath());
      Fault.require(replica.has("held"), "%s of %s cannot read %s: %s", id, ring, key, replica);
      replicas.put(id, replica);
    }
    return replicas;
  }

  private void compareQueries(Bucket bucket, ExportFile export) {
    Set<String> keys = new TreeSet<>();
    Set<String> terms = new TreeSet<>();
    for (Key key : bucket.keys())
      for (String text : export.texts(key)) {
        keys.add(key.name());
        terms.add("{\"%s\":\"%s\"}".formatted(text, key.name()));
      }
    compareQuery(bucket.path() + "/index/$bucket/_", "keys", keys);
    if (!ring.model.has(bucket, Model.INDEXES, "{}"))
      compareQuery(bucket.path() + "/index/v_bin/a/z?return_terms=true", "results", terms);
  }

  private void compareQuery(String path, String field, Set<String> expected) {
    Host last = ring.host(ring.members.lastKey());
    Response response = Response.of(ring.login.at(ring), "GET", last, path, Map.of(), "");
    Fault.require(response.status() == 200, "in %s, %s returns %s", ring, path, response);
    Set<String> found = new TreeSet<>();
    for (JsonNode result : response.tree().path(field))
      found.add(result.isTextual() ? result.asText() : result.toString());
    Fault.require(
        found.equals(expected), "in %s, %s returns %s, not %s", ring, path, found, expected);
  }
}
