package io.gramme.multijvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.basho.riak.client.api.RiakClient;
import com.basho.riak.client.api.RiakCommand;
import com.basho.riak.client.api.commands.datatypes.CounterUpdate;
import com.basho.riak.client.api.commands.datatypes.UpdateCounter;
import com.basho.riak.client.api.commands.kv.DeleteValue;
import com.basho.riak.client.api.commands.kv.StoreValue;
import com.basho.riak.client.core.RiakCluster;
import com.basho.riak.client.core.RiakNode;
import com.basho.riak.client.core.query.Location;
import com.basho.riak.client.core.query.Namespace;
import com.basho.riak.client.core.query.RiakObject;
import com.basho.riak.client.core.util.BinaryValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One way in which writes enter a ring. The value of a key is its name. A method returns whether
 * all its writes were acknowledged, and an exception means that they were not.
 */
interface Entrance extends AutoCloseable {

  FeedBucket ORDERS = FeedBucket.plain("orders");
  String COUNTERS = "/types/counters/buckets/visits";

  /** The number of keys in one request. */
  default int keysAtOnce() {
    return 1;
  }

  /** The path of the bucket with its keys. */
  default String bucket() {
    return "/types/default/buckets/" + ORDERS.name();
  }

  boolean put(List<String> keys) throws Exception;

  boolean delete(List<String> keys) throws Exception;

  /** A port, which can also count. */
  interface Port extends Entrance {

    boolean increment(String counter) throws Exception;

    /** The value of a counter; 0 if it is missing. */
    default long count(StoreClient node, String counter) {
      String path = COUNTERS + "/datatypes/" + counter + "?r=all";
      NodeResponse read = StoreClient.retrying(() -> node.send(node.request(path)));
      return read.status() == 404 ? 0 : FeedBucket.parse(read).required("value").asLong();
    }
  }

  @Override
  default void close() {}

  record Http(StoreClient node) implements Port {

    @Override
    public boolean put(List<String> keys) {
      return node.put(ORDERS.key(keys.get(0)), keys.get(0)).isAcknowledged();
    }

    @Override
    public boolean delete(List<String> keys) {
      return ORDERS.delete(node, keys.get(0)).isAcknowledged();
    }

    @Override
    public boolean increment(String counter) {
      return node.post(COUNTERS + "/datatypes/" + counter, "{\"increment\":1}").isAcknowledged();
    }
  }

  record Batches(StoreClient node) implements Entrance {

    @Override
    public int keysAtOnce() {
      return 5;
    }

    @Override
    public boolean put(List<String> keys) {
      return write(keys, "{\"key\":\"%1$s\",\"value\":\"%1$s\"}");
    }

    @Override
    public boolean delete(List<String> keys) {
      return write(keys, "{\"key\":\"%s\",\"delete\":true}");
    }

    private boolean write(List<String> keys, String form) {
      String writes = keys.stream().map(form::formatted).collect(Collectors.joining(","));
      NodeResponse response = node.post(bucket() + "/batch", "{\"write\":[" + writes + "]}");
      return response.status() == 200
          && FeedBucket.parse(response)
              .required("results")
              .valueStream()
              .allMatch(result -> result.required("status").asInt() == 204);
    }
  }

  /** An import waits for a ring that is down, so one of them spans a loss of power. */
  record Imports(NodeProcess node, Path folder) implements Entrance {

    @Override
    public int keysAtOnce() {
      return 20;
    }

    @Override
    public boolean put(List<String> keys) throws IOException {
      Path rows = folder.resolve(keys.get(0) + ".csv");
      Files.write(rows, Stream.concat(Stream.of("id"), keys.stream()).toList());
      return new Operator(node)
          .succeeds(
              "import",
              rows.toString(),
              "--bucket=" + ORDERS.name(),
              "--key=id",
              "--overwrite",
              "--state=" + folder.resolve(keys.get(0)));
    }

    /** An import of rows deletes nothing. */
    @Override
    public boolean delete(List<String> keys) {
      return new Batches(node.client()).delete(keys);
    }
  }

  record ProtocolBuffers(RiakClient client) implements Port {

    /** A second attempt could count twice. */
    static ProtocolBuffers at(NodeProcess node) {
      var address =
          new RiakNode.Builder().withRemoteAddress("127.0.0.1").withRemotePort(node.pbPort());
      RiakCluster cluster = RiakCluster.builder(address.build()).withExecutionAttempts(1).build();
      cluster.start();
      return new ProtocolBuffers(new RiakClient(cluster));
    }

    @Override
    public boolean put(List<String> keys) throws Exception {
      var value =
          new RiakObject()
              .setContentType("text/plain")
              .setValue(BinaryValue.createFromUtf8(keys.get(0)));
      return run(new StoreValue.Builder(value).withLocation(order(keys)).build());
    }

    @Override
    public boolean delete(List<String> keys) throws Exception {
      return run(new DeleteValue.Builder(order(keys)).build());
    }

    @Override
    public boolean increment(String counter) throws Exception {
      var location = new Location(new Namespace("counters", "visits"), counter);
      return run(new UpdateCounter.Builder(location, new CounterUpdate(1)).build());
    }

    private static Location order(List<String> keys) {
      return new Location(new Namespace(ORDERS.name()), keys.get(0));
    }

    private boolean run(RiakCommand<?, ?> command) throws Exception {
      client.execute(command, 10, TimeUnit.SECONDS);
      return true;
    }

    @Override
    public void close() {
      client.shutdown();
    }
  }

  record Redis(int port) implements Port {

    @Override
    public String bucket() {
      return "/types/redis/buckets/db0";
    }

    @Override
    public boolean put(List<String> keys) throws IOException {
      return reply("SET " + keys.get(0) + " " + keys.get(0)).equals("+OK");
    }

    @Override
    public boolean delete(List<String> keys) throws IOException {
      return reply("DEL " + keys.get(0)).startsWith(":");
    }

    @Override
    public boolean increment(String counter) throws IOException {
      return reply("INCR " + counter).startsWith(":");
    }

    @Override
    public long count(StoreClient node, String counter) {
      String path = bucket() + "/keys/" + counter;
      NodeResponse read = StoreClient.retrying(() -> node.send(node.request(path)));
      return read.status() == 404 ? 0 : Long.parseLong(read.body());
    }

    private String reply(String command) throws IOException {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
        return String.valueOf(
            new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine());
      }
    }
  }
}
