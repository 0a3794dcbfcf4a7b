package io.gramme.ycsb;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.Status;
import site.ycsb.workloads.CoreWorkload;

/**
 * Runs the workloads of YCSB on Cassandra with its own driver, for comparisons. A record is a row
 * with one column per field. All operations use quorums of three replicas.
 */
public final class CassandraBinding extends StoreBinding {

  /** The property with the addresses of the nodes, as {@code host:port,host:port}. */
  static final String NODES = "cassandra.nodes";

  /** As long as that of this store's client. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final String KEYSPACE = "ycsb";
  private static final SharedClient<CqlSession> SHARED = new SharedClient<>();
  private static final Map<String, PreparedStatement> PREPARED = new ConcurrentHashMap<>();

  private CqlSession session;

  private List<String> fields = List.of();

  @Override
  public void init() {
    fields = IntStream.range(0, fieldCount()).mapToObj(i -> "field" + i).toList();
    session = SHARED.acquire(this::connect);
  }

  private CqlSession connect() {
    List<InetSocketAddress> nodes =
        Stream.of(getProperties().getProperty(NODES, "127.0.0.1:9042").split(","))
            .map(node -> node.split(":"))
            .map(parts -> new InetSocketAddress(parts[0], Integer.parseInt(parts[1])))
            .toList();
    CqlSession connected =
        CqlSession.builder()
            .addContactPoints(nodes)
            .withLocalDatacenter("datacenter1")
            // Without a distance, the driver chooses one.
            .withNodeDistanceEvaluator((node, local) ->
                usesOnlyGivenNodes() && !nodes.contains(node.getBroadcastRpcAddress().orElseThrow())
                    ? NodeDistance.IGNORED
                    : null)
            .withConfigLoader(
                DriverConfigLoader.programmaticBuilder()
                    .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                    // By default, the driver waits for seconds when it closes.
                    .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                    .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                    .build())
            .build();
    String columns =
        fields.stream().map(field -> field + " blob").collect(Collectors.joining(", "));
    String table = getProperties().getProperty(CoreWorkload.TABLENAME_PROPERTY, "usertable");
    connected.execute(
        "CREATE KEYSPACE IF NOT EXISTS "
            + KEYSPACE
            + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
    connected.execute(
        "CREATE TABLE IF NOT EXISTS %s.%s (id text PRIMARY KEY, %s)"
            .formatted(KEYSPACE, table, columns));
    return connected;
  }

  @Override
  public void cleanup() {
    SHARED.release(last -> {
      last.close();
      PREPARED.clear();
    });
  }

  @Override
  public Status read(
      String table, String key, Set<String> wanted, Map<String, ByteIterator> result) {
    Collection<String> columns = wanted == null ? fields : wanted;
    return status(() -> {
      PreparedStatement select =
          prepared(
              "SELECT %s FROM %s.%s WHERE id = ?"
                  .formatted(String.join(", ", columns), KEYSPACE, table));
      Row row = session.execute(select.bind(key)).one();
      if (row == null) return Status.NOT_FOUND;
      for (String column : columns) {
        ByteBuffer value = row.getByteBuffer(column);
        if (value != null) result.put(column, new ByteArrayByteIterator(bytes(value)));
      }
      return Status.OK;
    });
  }

  /** Cassandra writes only the given fields, so an update is an insert. */
  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    return insert(table, key, values);
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    Map<String, ByteIterator> sorted = new TreeMap<>(values);
    return status(() -> {
      PreparedStatement insert =
          prepared(
              "INSERT INTO %s.%s (id, %s) VALUES (?%s)"
                  .formatted(
                      KEYSPACE,
                      table,
                      String.join(", ", sorted.keySet()),
                      ", ?".repeat(sorted.size())));
      BoundStatementBuilder bound = insert.boundStatementBuilder().setString(0, key);
      int index = 1;
      for (ByteIterator value : sorted.values())
        bound = bound.setByteBuffer(index++, ByteBuffer.wrap(value.toArray()));
      session.execute(bound.build());
      return Status.OK;
    });
  }

  @Override
  public Status delete(String table, String key) {
    return status(() -> {
      session.execute(
          prepared("DELETE FROM %s.%s WHERE id = ?".formatted(KEYSPACE, table)).bind(key));
      return Status.OK;
    });
  }

  private PreparedStatement prepared(String query) {
    return PREPARED.computeIfAbsent(
        query,
        text ->
            session.prepare(
                SimpleStatement.newInstance(text)
                    .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)));
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  @Override
  Status statusOf(RuntimeException failure) {
    if (failure instanceof DriverException) return Status.ERROR;
    throw failure;
  }
}
