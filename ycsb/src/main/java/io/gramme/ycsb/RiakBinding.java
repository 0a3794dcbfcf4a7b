package io.gramme.ycsb;

import com.basho.riak.client.api.RiakClient;
import com.basho.riak.client.api.RiakCommand;
import com.basho.riak.client.api.commands.kv.DeleteValue;
import com.basho.riak.client.api.commands.kv.FetchValue;
import com.basho.riak.client.api.commands.kv.StoreValue;
import com.basho.riak.client.core.RiakCluster;
import com.basho.riak.client.core.RiakNode;
import com.basho.riak.client.core.query.Location;
import com.basho.riak.client.core.query.Namespace;
import com.basho.riak.client.core.query.RiakObject;
import com.basho.riak.client.core.util.BinaryValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import site.ycsb.ByteIterator;
import site.ycsb.Status;

/**
 * Runs the workloads of YCSB with whole records through the Protocol Buffers port, with Riak's Java
 * client and its default settings. Its records are those of {@link GrammeBinding}.
 */
public final class RiakBinding extends StoreBinding {

  /** The property with the ports of the nodes, as {@code host:port,host:port}. */
  static final String NODES = "riak.nodes";

  private static final RecordCodec CODEC = new RecordCodec();
  private static final SharedClient<RiakClient> SHARED = new SharedClient<>();

  private RiakClient client;

  private int fields;

  @Override
  public void init() {
    fields = fieldCount();
    client = SHARED.acquire(this::connect);
  }

  private RiakClient connect() {
    List<RiakNode> nodes =
        Stream.of(getProperties().getProperty(NODES, "127.0.0.1:8087").split(","))
            .map(node -> node.split(":"))
            .map(parts ->
                new RiakNode.Builder()
                    .withRemoteAddress(parts[0])
                    .withRemotePort(Integer.parseInt(parts[1]))
                    .build())
            .toList();
    RiakCluster cluster = new RiakCluster.Builder(nodes).build();
    cluster.start();
    return new RiakClient(cluster);
  }

  @Override
  public void cleanup() {
    SHARED.release(RiakClient::shutdown);
  }

  @Override
  public Status read(
      String table, String key, Set<String> wanted, Map<String, ByteIterator> result) {
    return status(() -> {
      List<RiakObject> values =
          execute(new FetchValue.Builder(location(table, key)).build()).getValues();
      if (values.size() > 1) return Status.UNEXPECTED_STATE;
      return found(values.isEmpty() ? Map.of() : decoded(values.get(0)), wanted, result);
    });
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    return status(() -> {
      execute(new StoreValue.Builder(encoded(values)).withLocation(location(table, key)).build());
      return Status.OK;
    });
  }

  /** Only an update of all fields is a write of a value. */
  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    return values.size() == fields ? insert(table, key, values) : Status.NOT_IMPLEMENTED;
  }

  @Override
  public Status delete(String table, String key) {
    return status(() -> {
      execute(new DeleteValue.Builder(location(table, key)).build());
      return Status.OK;
    });
  }

  @Override
  Status statusOf(RuntimeException failure) {
    if (failure instanceof CompletionException) return Status.ERROR;
    throw failure;
  }

  private <T> T execute(RiakCommand<T, Location> command) {
    try {
      return client.execute(command);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }

  private static Location location(String table, String key) {
    return new Location(new Namespace(table), key);
  }

  private static RiakObject encoded(Map<String, ByteIterator> values) {
    try {
      return new RiakObject()
          .setContentType(CODEC.contentType())
          .setValue(BinaryValue.unsafeCreate(CODEC.encode(bytes(values))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, byte[]> decoded(RiakObject value) {
    try {
      return CODEC.decode(value.getValue().unsafeGetValue());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
