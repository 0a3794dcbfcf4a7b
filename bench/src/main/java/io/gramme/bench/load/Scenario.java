package io.gramme.bench.load;

import io.gramme.bench.options.Protocol;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A load with a name.
 *
 * @param name its name in the file of scenarios
 * @param title a description for the results
 * @param protocol selects the port of the nodes
 * @param warmup the duration of the load before the measurement; can be zero
 * @param length the duration of the measurement, above zero
 * @param rate requests per second of an open loop; 0 for a closed loop
 * @param connections to all nodes together, 1 to 10,000
 * @param keys the number of stored keys
 * @param theta the exponent of Zipf's law; 0 for a uniform distribution
 * @param valueBytes the length of each value, 1 to 1 MiB
 * @param elements the number of elements of each key, which is then a set; 0 for ordinary values
 * @param added the number of elements that a write adds to a set
 * @param isConsistent whether the keys have a consistent type
 * @param write the request that writes a key
 * @param reads the share of reads, 0 to 1
 * @param absent the share of reads whose key does not exist, 0 to 1
 * @param indexes the entries of writes, and the queries
 * @param records the use of JSON values
 * @param readQuery the URL query of reads, for example {@code r=1}
 * @param writeQuery the URL query of writes, for example {@code dw=1}
 * @param properties of the bucket; scenarios with other properties use other buckets
 */
record Scenario(
    String name,
    String title,
    Protocol protocol,
    Duration warmup,
    Duration length,
    double rate,
    int connections,
    int keys,
    double theta,
    int valueBytes,
    int elements,
    int added,
    boolean isConsistent,
    WriteForm write,
    double reads,
    double absent,
    IndexUse indexes,
    RecordUse records,
    String readQuery,
    String writeQuery,
    SortedMap<String, String> properties) {

  private static final int MAX_VALUE_BYTES = 1 << 20;
  private static final int MAX_CONNECTIONS = 10_000;
  private static final int MAX_ELEMENTS = 10_000;

  /** Rejects values out of range. */
  Scenario {
    properties = new TreeMap<>(properties);
    require(!warmup.isNegative(), "warmup", warmup);
    require(length.compareTo(Duration.ZERO) > 0, "length", length);
    require(rate >= 0, "rate", rate);
    require(connections >= 1 && connections <= MAX_CONNECTIONS, "connections", connections);
    require(keys >= 1, "keys", keys);
    require(theta >= 0 && theta <= 10, "theta", theta);
    require(valueBytes >= 1 && valueBytes <= MAX_VALUE_BYTES, "value-bytes", valueBytes);
    require(elements >= 0 && elements <= MAX_ELEMENTS, "elements", elements);
    require(added >= 1, "added", added);
    require(reads >= 0 && reads <= 1, "reads", reads);
    require(absent >= 0 && absent <= 1, "absent", absent);
    if (indexes.entries() > 0 && (protocol != Protocol.HTTP || elements > 0))
      throw new IllegalArgumentException("entries needs the protocol http, and no elements");
    if (records.isJson()
        && (protocol != Protocol.HTTP
            || elements > 0
            || absent > 0
            || isConsistent
            || records.batch() > keys))
      throw new IllegalArgumentException(
          "json needs the protocol http, ordinary keys that exist, and enough of them for a batch");
    if (records.batch() > 0 && reads < 1 && indexes.entries() > 0 && !records.isDeclared())
      throw new IllegalArgumentException("the entries of a batch need declared");
    if (isConsistent && elements > 0)
      throw new IllegalArgumentException("consistent needs no elements");
    if (protocol.isRedis() && (!isConsistent || !properties.isEmpty()))
      throw new IllegalArgumentException(
          "the protocols of Redis need consistent, and no properties");
    if (protocol == Protocol.CASSANDRA
        && (isConsistent
            || elements > 0
            || !properties.isEmpty()
            || !(readQuery + writeQuery).isEmpty()))
      throw new IllegalArgumentException("the protocol cassandra needs plain values and requests");
    if (protocol == Protocol.ETCD
        && (!isConsistent
            || valueBytes > GrpcConnection.MAX_VALUE_BYTES
            || !properties.isEmpty()
            || !(readQuery + writeQuery).isEmpty()))
      throw new IllegalArgumentException(
          "the protocol etcd needs consistent, and small plain values and requests");
    boolean hasWrite =
        protocol == Protocol.HTTP
            || protocol == Protocol.ETCD && write == WriteForm.UPDATE
            || protocol.isRedis() && write == WriteForm.INCREMENT;
    if (write != WriteForm.PUT
        && (!hasWrite || elements > 0 || indexes.entries() > 0 || records.isJson()))
      throw new IllegalArgumentException(
          "this write needs the protocol http, and no elements, entries or json");
    if ((write == WriteForm.INCREMENT || write == WriteForm.CART_INCREMENT) && reads > 0)
      throw new IllegalArgumentException("increments need reads = 0");
    if (indexes.results() > 0 && keys % indexes.results() != 0)
      throw new IllegalArgumentException("keys must be a multiple of results");
  }

  /** Whether the scenario is an open loop. */
  boolean isOpen() {
    return rate > 0;
  }

  /** Whether each key is a set. */
  boolean hasSets() {
    return elements > 0;
  }

  /**
   * The scenario that stores all keys once, as fast as possible.
   *
   * @param maxConnections the highest number of connections
   */
  Scenario loading(int maxConnections) {
    return new Scenario(
        name,
        title,
        protocol == Protocol.PB ? Protocol.HTTP : protocol,
        warmup,
        length,
        0,
        maxConnections,
        keys,
        0,
        valueBytes,
        elements,
        Math.max(1, elements),
        isConsistent,
        write.loading(),
        0,
        0,
        indexes,
        records.loading(),
        "",
        "",
        properties);
  }

  /** The same load through the port of a protocol. */
  Scenario through(Protocol other) {
    return new Scenario(
        name,
        title,
        other,
        warmup,
        length,
        rate,
        connections,
        keys,
        theta,
        valueBytes,
        elements,
        added,
        isConsistent,
        write,
        reads,
        absent,
        indexes,
        records,
        readQuery,
        writeQuery,
        properties);
  }

  /** The elements that each write adds to a set. */
  List<String> addedElements() {
    return IntStream.range(0, added).mapToObj(i -> "element " + i).toList();
  }

  /** The bodies of the writes: those of its form, or an operation that adds elements. */
  Bodies bodies() {
    if (!hasSets()) return write.bodies(valueBytes);
    return Bodies.always(
        addedElements().stream()
            .map(element -> "\"" + element + "\"")
            .collect(Collectors.joining(",", "{\"add_all\":[", "]}"))
            .getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * The bucket of the scenario. Its name contains the length of the values, so that reads can check
   * it, or the number of elements, and the properties. A bucket for queries has exactly its number
   * of keys.
   */
  String bucket() {
    StringBuilder bucket =
        new StringBuilder(hasSets() ? "bench-set-" + elements : "bench-" + valueBytes);
    bucket.append(write.bucketSuffix());
    if (records.isJson()) bucket.append(records.isDeclared() ? "-declared" : "-json");
    if (indexes.entries() > 0) bucket.append("-entries-").append(indexes.entries());
    if (indexes.results() > 0)
      bucket.append("-results-").append(indexes.results()).append("-of-").append(keys);
    for (Map.Entry<String, String> property : properties.entrySet()) {
      bucket.append('-').append(property.getKey()).append('-').append(property.getValue());
    }
    return bucket.toString().replaceAll("[^A-Za-z0-9_-]", "_");
  }

  /** The bucket type; empty for the type {@code default}. */
  Optional<String> type() {
    if (protocol.isRedis()) return Optional.of("redis");
    if (isConsistent) return Optional.of("bench-consistent");
    return dataType().map(it -> "bench-" + it + "s");
  }

  /** The convergent data type of the keys; empty for values. */
  Optional<String> dataType() {
    if (write == WriteForm.CART_INCREMENT) return Optional.of("map");
    return hasSets() ? Optional.of("set") : Optional.empty();
  }

  /** The HTTP path of the bucket. */
  String bucketPath() {
    return type().map(type -> "/types/" + type).orElse("") + "/buckets/" + bucket();
  }

  static void require(boolean isValid, String field, Object value) {
    if (!isValid) throw new IllegalArgumentException("invalid " + field + ": " + value);
  }
}
