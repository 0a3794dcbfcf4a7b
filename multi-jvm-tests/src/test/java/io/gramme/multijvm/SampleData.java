package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One object of each kind that the HTTP API stores, in a separate bucket type. One node writes all
 * objects, and all nodes must return them.
 */
final class SampleData {

  private static final String VALUES = "values";
  private static final String EXPIRING = "expiring";
  private static final String DELETED = "deleted";
  private static final String TEXT = "Content-Type: text/plain";
  private static final int LARGE_BYTES = 60 * 1024;

  /** Enough keys that each node is the owner of some. */
  private static final int DELETES = 16;

  private static final int DONE = 204;
  private static final int NOT_FOUND = 404;

  private static final Map<String, Object> OF_TYPE =
      Map.of("allow_mult", true, "gramme_durability", "sync");
  private static final Map<String, Object> OF_BUCKET =
      Map.of("r", 2, "w", "all", "gramme_expires_in", 86_400);

  private final String type;
  private final StoreClient writer;
  private final Map<ObjectPath, StoredObject> objects = new LinkedHashMap<>();
  private final List<ObjectPath> deleted = new ArrayList<>();

  private SampleData(String type, StoreClient writer) {
    this.type = type;
    this.writer = writer;
  }

  /**
   * Writes the data through one node.
   *
   * @param type the name of a new bucket type
   */
  static SampleData write(String type, NodeProcess writer) {
    SampleData data = new SampleData(type, writer.client());
    data.writeProperties();
    data.writeValues();
    data.writeSiblings();
    data.writeDeletes();
    return data;
  }

  /** Asserts that a node returns the same objects as the writer, from all replicas. */
  void assertReadAt(NodeProcess reader) {
    StoreClient client = reader.client();
    objects.forEach((path, written) ->
        Waiting.that(reader + " returns the value of " + path)
            .untilAsserted(() ->
                assertThat(StoredObject.read(client, path.with("r", "all"))).isEqualTo(written)));
    for (ObjectPath path : deleted)
      assertThat(client.get(path).status()).as("%s at %s", path, reader).isEqualTo(NOT_FOUND);
    assertThat(client.object(path("/props")).get("props"))
        .as("properties of the type at %s", reader)
        .matches(found -> contains(found, OF_TYPE));
    assertThat(client.object(path("/buckets/" + EXPIRING + "/props")).get("props"))
        .as("properties of the bucket at %s", reader)
        .matches(found -> contains(found, OF_BUCKET));
  }

  private static boolean contains(Object found, Map<String, Object> expected) {
    return ((Map<?, ?>) found).entrySet().containsAll(expected.entrySet());
  }

  /** Asserts that a node lists the buckets and all keys with a value. */
  void assertListedAt(NodeProcess reader) {
    NodeResponse keys =
        StoreClient.retrying(() -> new Listing(type, VALUES).whole(reader.client()));
    assertThat(Listing.keys(keys))
        .as("keys at %s", reader)
        .hasSameElementsAs(
            objects.keySet().stream()
                .filter(path -> path.bucket().equals(VALUES))
                .map(ObjectPath::key)
                .collect(Collectors.toSet()));
    assertThat(reader.client().object(path("/buckets?buckets=true")))
        .as("buckets at %s", reader)
        .containsEntry("buckets", List.of(EXPIRING, VALUES));
  }

  /** Waits until no replica stores a tombstone of the deleted keys. */
  void awaitReaped(Replicas replicas) {
    deleted.forEach(replicas::awaitReaped);
  }

  private String path(String rest) {
    return "/types/" + type + rest;
  }

  private void writeProperties() {
    assertThat(writer.post(path(""), "{\"props\":" + json(OF_TYPE) + "}").status()).isEqualTo(DONE);
    NodeResponse changed =
        writer.send(
            writer
                .request(path("/buckets/" + EXPIRING + "/props"))
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString("{\"props\":" + json(OF_BUCKET) + "}")));
    assertThat(changed.status()).as("%s", changed).isEqualTo(DONE);
  }

  private static String json(Map<String, Object> properties) {
    return properties.entrySet().stream()
        .map(each -> "\"" + each.getKey() + "\":" + quoted(each.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String quoted(Object value) {
    return value instanceof String ? "\"" + value + "\"" : value.toString();
  }

  private void writeValues() {
    put(VALUES, "schön/er key", "{}", "Content-Type: application/json; charset=utf-8");
    put(VALUES, "empty", "", TEXT);
    put(VALUES, "large", bytes(LARGE_BYTES), "Content-Type: application/octet-stream");
    String links = "</buckets/a/keys/b>; riaktag=\"next\", </buckets/a/keys/c>; riaktag=\"last\"";
    put(
        VALUES,
        "with metadata",
        "packed",
        TEXT,
        "Content-Encoding: x-own",
        "Link: " + links,
        "X-Riak-Index-Age_int: 7, 8",
        "X-Riak-Index-Name_bin: ann",
        "X-Riak-Meta-Color: red");
    assertStored("with metadata", "x-own", "\"last\"", "_int: 7", "_bin: ann", "color: red");
    String latin = "Ren\u00e9 D";
    String utf8 =
        new String("ännchen 日本 😀".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    put(VALUES, "odd bytes", "a", TEXT, "X-Riak-Meta-Latin: " + latin, "X-Riak-Meta-Utf: " + utf8);
    assertStored("odd bytes", "latin: " + latin, "utf: " + utf8);
    put(VALUES, "expiring", "a", TEXT, "X-Gramme-Expires-In: 9000");
    assertStored("expiring", StoredObject.EXPIRES);
    put(EXPIRING, "expiring by its bucket", "a", TEXT);
    assertStored("expiring by its bucket", StoredObject.EXPIRES);
  }

  private static String bytes(int count) {
    StringBuilder bytes = new StringBuilder();
    for (int i = 0; i < count; i++) bytes.append((char) (i * 31 & 0xFF));
    return bytes.toString();
  }

  private void writeSiblings() {
    put(VALUES, "siblings", "milk", TEXT);
    put(VALUES, "siblings", "bread", "Content-Type: text/html");
    assertStored("siblings", "milk", "bread", "text/html");

    ObjectPath path = new ObjectPath(type, VALUES, "value beside a delete", "");
    put(VALUES, path.key(), "old", TEXT);
    String context = writer.get(path).context();
    put(VALUES, path.key(), "new", TEXT);
    assertThat(writer.delete(path, context).status()).isEqualTo(DONE);
    objects.put(path, StoredObject.read(writer, path));
    assertStored(path.key(), "x-riak-deleted: true", "new");
  }

  private void writeDeletes() {
    for (int i = 0; i < DELETES; i++) {
      ObjectPath path = new ObjectPath(type, DELETED, "key-" + i, "");
      assertThat(writer.put(path, "old").isAcknowledged()).isTrue();
      assertThat(writer.delete(path, writer.get(path).context()).status()).isEqualTo(DONE);
      assertThat(writer.get(path).header("X-Riak-Deleted")).as("%s", path).isEqualTo("true");
      deleted.add(path);
    }
    ObjectPath expired = new ObjectPath(type, DELETED, "expired", "");
    assertThat(StoredObject.write(writer, expired, "old", TEXT, "X-Gramme-Expires-In: 1"))
        .isEqualTo(DONE);
    Waiting.that(expired + " expires").until(() -> writer.get(expired).status() == NOT_FOUND);
    deleted.add(expired);
  }

  private void put(String bucket, String key, String value, String... headers) {
    ObjectPath path = new ObjectPath(type, bucket, key, "");
    assertThat(StoredObject.write(writer, path, value, headers)).as("%s", path).isEqualTo(DONE);
    objects.put(path, StoredObject.read(writer, path));
    assertStored(key, value);
  }

  /** Asserts that the writer itself returns the stored data. */
  private void assertStored(String key, String... texts) {
    StoredObject stored =
        objects.entrySet().stream()
            .filter(each -> each.getKey().key().equals(key))
            .findFirst()
            .orElseThrow()
            .getValue();
    assertThat(String.join("\n", stored.versions())).as("%s", key).contains(texts);
  }
}
