package io.gramme.cli.copy.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableSet;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.copy.records.SmallBuckets;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.documents.Documents;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The selected types and buckets of a ring, in the order of an export. It needs only the routes of
 * clients. Each method throws {@link StoppedException} if a request fails.
 */
final class ExportedRing implements ExportSource {

  private record Types(List<String> types) {}

  private final NodeSession session;
  private final RingRecords records;
  private final boolean hasNamedBuckets;
  private final SmallBuckets small;
  private final JsonNode self;
  private final Set<String> shownWarnings = new HashSet<>();
  private final SortedMap<String, Map<String, Object>> types = new TreeMap<>();
  private final SortedSet<Bucket> buckets = new TreeSet<>(Bucket.ORDER);

  private final Supplier<Map<Bucket, Set<String>>> ownNames = Suppliers.memoize(this::readOwnNames);

  /** Reads the types, and lists their buckets. */
  ExportedRing(NodeSession session, Selection selection) {
    this.session = session;
    this.records = new RingRecords(session);
    this.self = readSelf();
    this.hasNamedBuckets = !selection.buckets().isEmpty();
    for (String type : selection.types().isEmpty() ? allTypes() : selection.types()) {
      types.put(type, read(Scope.ofType(type)));
      if (!hasNamedBuckets) records.forEachBucket(type, buckets::add);
      for (String name : selection.buckets()) buckets.add(new Bucket(type, Blob.utf8(name)));
    }
    // A list has only buckets with keys, but an empty one can have an index or an expiry.
    if (!hasNamedBuckets) buckets.addAll(ownNames.get().keySet());
    this.small = records.smallOf(buckets);
  }

  private Map<Bucket, Set<String>> readOwnNames() {
    NodeResponse response;
    try {
      response = session.get("/admin/bucket-types");
    } catch (NodeUnreachableException e) {
      response = NodeResponse.failed(e);
    }
    JsonNode all = response.tree().path("types");
    if (!response.isDone())
      session
          .console()
          .errorLine(
              "Warning: the export lacks "
                  + (hasNamedBuckets ? "" : "the properties of buckets without keys, and ")
                  + "own properties of a bucket that equal those of its type, because the node does not list them: "
                  + String.join("; ", response.reasons()));
    Map<Bucket, Set<String>> names = new HashMap<>();
    for (JsonNode type : all) {
      String name = type.path("name").asText();
      if (!types.containsKey(name)) continue;
      for (JsonNode bucket : type.path("buckets"))
        names.put(
            new Bucket(name, PercentCode.decode(bucket.path("encoded_name").asText())),
            ImmutableSet.copyOf(bucket.path("props").fieldNames()));
    }
    return names;
  }

  @Override
  public Set<String> ownNames(Bucket bucket) {
    return ownNames.get().getOrDefault(bucket, Set.of());
  }

  private List<String> allTypes() {
    return Documents.read(get("/types", "list the bucket types"), Types.class).types();
  }

  RingRecords records() {
    return records;
  }

  @Override
  public SortedMap<String, Map<String, Object>> types() {
    return types;
  }

  @Override
  public List<Bucket> buckets() {
    return List.copyOf(buckets);
  }

  @Override
  public boolean hasNamedBuckets() {
    return hasNamedBuckets;
  }

  @Override
  public Map<String, Object> properties(Bucket bucket) {
    return read(Scope.of(bucket));
  }

  @Override
  public void forEach(Bucket bucket, Optional<Blob> after, BiConsumer<Key, Content> action) {
    Optional<SmallBuckets.Listed> listed = after.isEmpty() ? small.of(bucket) : Optional.empty();
    listed.ifPresentOrElse(
        it -> records.forEach(it, action), () -> records.forEach(bucket, after, action));
  }

  @Override
  public KeyCount countKeys() {
    return KeyCount.begin(this);
  }

  @Override
  public void close() {}

  /**
   * The identity of the ring. Without one, an export continues only at the same data directory,
   * because rings with equal names of nodes have equal versions.
   */
  @Override
  public List<String> versions() {

    String ring = self.path("ring_id").asText("");
    String directory = self.path("directory").asText(session.node());
    String node = "node " + directory + " in " + self.path("ring_root").asText("");
    return ring.isEmpty() ? List.of(node) : List.of(ring, node);
  }

  /**
   * The requests retry, so they can outlast a restore, or a move of the address to another ring.
   */
  @Override
  public void requireUnchanged() {
    if (self.has("ring_id") && !self.get("ring_id").equals(readSelf().get("ring_id")))
      throw new StoppedException(
          NodeResponse.Exit.REFUSED,
          "The node at "
              + session.node()
              + " belongs to another ring than at the start of the export.");
  }

  private JsonNode readSelf() {
    return get("/internal/self", "name its ring");
  }

  private Map<String, Object> read(Scope scope) {
    String path = RingProperties.path(scope).propertiesPath();
    return ExportSource.exported(
        get(path, "read the " + RingProperties.nameOf(scope)).path("props"));
  }

  private JsonNode get(String path, String what) {
    try {
      ObjectResponse read = session.exchange(ObjectRequest.of("GET", path));
      for (String warning : read.warnings())
        if (shownWarnings.add(warning)) session.console().errorLine("Warning: " + warning + ".");
      NodeResponse response = NodeResponse.of(read);
      if (response.isDone()) return response.tree();
      throw StoppedException.of("The node at " + session.node() + " cannot " + what, response);
    } catch (NodeUnreachableException e) {
      throw new StoppedException(NodeResponse.Exit.UNREACHABLE, e.getMessage());
    }
  }
}
