package io.gramme.multijvm;

import com.basho.riak.client.api.RiakClient;
import com.basho.riak.client.api.RiakCommand;
import com.basho.riak.client.api.commands.buckets.StoreBucketProperties;
import com.basho.riak.client.api.commands.indexes.BinIndexQuery;
import com.basho.riak.client.api.commands.kv.FetchValue;
import com.basho.riak.client.api.commands.kv.ListKeys;
import com.basho.riak.client.api.commands.kv.StoreValue;
import com.basho.riak.client.core.RiakCluster;
import com.basho.riak.client.core.RiakNode;
import com.basho.riak.client.core.query.Location;
import com.basho.riak.client.core.query.Namespace;
import com.basho.riak.client.core.query.RiakObject;
import com.basho.riak.client.core.query.indexes.StringBinIndex;
import com.basho.riak.client.core.util.BinaryValue;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Riak's official client for Java, which logs in over TLS. It uses its nodes in turn, and tries
 * each request three times. A request that still fails throws {@link IllegalStateException}.
 */
final class RiakJavaClient implements AutoCloseable {

  private static final int TIMEOUT_SECONDS = 60;
  private static final String INDEX = "text";
  private static final int PAGE = 50;

  private final RiakNode.Builder login;
  private final RiakClient client;

  /**
   * Connects to some nodes.
   *
   * @param authorities the CAs of the nodes
   */
  RiakJavaClient(List<NodeProcess> nodes, RingUser user, KeyStore authorities) {
    login =
        new RiakNode.Builder()
            .withRemoteAddress("127.0.0.1")
            .withAuth(user.name(), user.secret(), authorities);
    RiakCluster cluster = RiakCluster.builder(nodes.stream().map(this::at).toList()).build();
    cluster.start();
    client = new RiakClient(cluster);
  }

  /** Also uses another node. */
  void add(NodeProcess node) {
    try {
      client.getRiakCluster().addNode(at(node));
    } catch (UnknownHostException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sets the {@code n_val} of a bucket. */
  void setReplicas(String bucket, int replicas) {
    run(new StoreBucketProperties.Builder(new Namespace(bucket)).withNVal(replicas).build());
  }

  /** Stores a text without a context. The text is also its term in an index. */
  void put(String bucket, String key, String text) {
    RiakObject value =
        new RiakObject().setContentType("text/plain").setValue(BinaryValue.createFromUtf8(text));
    value.getIndexes().getIndex(StringBinIndex.named(INDEX)).add(text);
    run(new StoreValue.Builder(value).withLocation(location(bucket, key)).build());
  }

  /** The texts of all siblings of a key. */
  List<String> get(String bucket, String key) {
    return run(new FetchValue.Builder(location(bucket, key)).build()).getValues().stream()
        .map(sibling -> sibling.getValue().toStringUtf8())
        .toList();
  }

  /** The keys of a bucket. */
  List<String> keys(String bucket) {
    List<String> keys = new ArrayList<>();
    run(new ListKeys.Builder(new Namespace(bucket)).build())
        .forEach(location -> keys.add(location.getKeyAsString()));
    return keys;
  }

  /** The keys whose text is in a range, in the order of the texts. It reads them page by page. */
  List<String> keysWithText(String bucket, String from, String to) {
    BinIndexQuery.Builder query =
        new BinIndexQuery.Builder(new Namespace(bucket), INDEX, from, to)
            .withKeyAndIndex(true)
            .withPaginationSort(true)
            .withMaxResults(PAGE);
    List<String> keys = new ArrayList<>();
    while (true) {
      BinIndexQuery.Response page = run(query.build());
      page.getEntries().forEach(entry -> keys.add(entry.getRiakObjectLocation().getKeyAsString()));
      if (!page.hasContinuation()) return keys;
      query.withContinuation(page.getContinuation());
    }
  }

  @Override
  public void close() {
    client.shutdown();
  }

  private <T> T run(RiakCommand<T, ?> command) {
    try {
      return client.execute(command, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private RiakNode at(NodeProcess node) {
    return login.withRemotePort(node.pbPort()).build();
  }

  private static Location location(String bucket, String key) {
    return new Location(new Namespace(bucket), key);
  }
}
