package io.gramme.ycsb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import site.ycsb.ByteIterator;
import site.ycsb.Status;
import site.ycsb.StringByteIterator;

/**
 * Runs the workloads of YCSB on CouchDB over HTTP, for comparisons. A record is a document with one
 * member per field. All operations use CouchDB's default quorums, two of three replicas.
 */
public final class CouchBinding extends StoreBinding {

  /** The property with the addresses of the nodes, as {@code host:port,host:port}. */
  static final String NODES = "couchdb.nodes";

  private static final String REVISION = "_rev";

  /**
   * How often an update that lost against another one begins again. Many threads update the most
   * popular key, and one of them wins each time.
   */
  private static final int ATTEMPTS = 1_000;

  private static final int TIMEOUT_MILLIS = 10_000;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final AtomicInteger THREADS = new AtomicInteger();

  static {
    // By default, the JDK keeps only five connections to each node.
    System.setProperty("http.maxConnections", "100");
  }

  private String node = "";
  private int fields;

  /** A response, whose revision is empty if it has none. */
  private record Response(int status, String revision, byte[] body) {

    ObjectNode document() {
      try {
        return (ObjectNode) JSON.readTree(body);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void init() {
    String[] nodes = getProperties().getProperty(NODES, "127.0.0.1:5984").split(",");
    node = nodes[THREADS.getAndIncrement() % nodes.length];
    fields = fieldCount();
  }

  @Override
  public Status read(
      String table, String key, Set<String> wanted, Map<String, ByteIterator> result) {
    return status(
        () -> {
          Response found = send("GET", table, key, Optional.empty());
          if (found.status() != HttpURLConnection.HTTP_OK) return statusOf(found);
          for (Map.Entry<String, JsonNode> member : found.document().properties())
            if (isField(member.getKey(), wanted))
              result.put(member.getKey(), new StringByteIterator(member.getValue().textValue()));
          return Status.OK;
        });
  }

  private static boolean isField(String name, Set<String> wanted) {
    return wanted == null ? !name.startsWith("_") : wanted.contains(name);
  }

  /** Replaces an existing record, as the other stores do: each run of D inserts the same keys. */
  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    ObjectNode document = JSON.createObjectNode();
    StringByteIterator.getStringMap(values).forEach(document::put);
    return status(
        () -> {
          Response written = send("PUT", table, key, Optional.of(document));
          if (written.status() != HttpURLConnection.HTTP_CONFLICT) return statusOf(written);
          document.put(REVISION, send("HEAD", table, key, Optional.empty()).revision());
          return statusOf(send("PUT", table, key, Optional.of(document)));
        });
  }

  /** CouchDB accepts an update only with the current revision, so each one begins with a read. */
  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    boolean isWhole = values.size() == fields;
    Map<String, String> changed = StringByteIterator.getStringMap(values);
    return status(
        () -> {
          Response written = new Response(HttpURLConnection.HTTP_CONFLICT, "", new byte[0]);
          for (int i = 0;
              i < ATTEMPTS && written.status() == HttpURLConnection.HTTP_CONFLICT;
              i++) {
            Response found = send(isWhole ? "HEAD" : "GET", table, key, Optional.empty());
            if (found.status() != HttpURLConnection.HTTP_OK) return statusOf(found);
            ObjectNode next = isWhole ? JSON.createObjectNode() : found.document();
            changed.forEach(next::put);
            next.put(REVISION, found.revision());
            written = send("PUT", table, key, Optional.of(next));
          }
          return statusOf(written);
        });
  }

  @Override
  public Status delete(String table, String key) {
    return status(
        () -> {
          Response found = send("HEAD", table, key, Optional.empty());
          return statusOf(
              send("DELETE", table, key + "?rev=" + found.revision(), Optional.empty()));
        });
  }

  private Response send(String method, String table, String key, Optional<ObjectNode> document) {
    try {
      URI uri = URI.create("http://" + node + "/" + table + "/" + key);
      return exchange((HttpURLConnection) uri.toURL().openConnection(), method, document);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Response exchange(
      HttpURLConnection connection, String method, Optional<ObjectNode> document)
      throws IOException {
    connection.setRequestMethod(method);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    if (document.isPresent()) {
      byte[] body = JSON.writeValueAsBytes(document.get());
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setDoOutput(true);
      connection.setFixedLengthStreamingMode(body.length);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
    }
    int status = connection.getResponseCode();
    String tag = connection.getHeaderField("ETag");
    // The connection is used again only after the whole body was read.
    try (InputStream in =
        status < HttpURLConnection.HTTP_BAD_REQUEST
            ? connection.getInputStream()
            : connection.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readAllBytes();
      return new Response(status, tag == null ? "" : tag.replace("\"", ""), body);
    }
  }

  private static Status statusOf(Response response) {
    if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) return Status.NOT_FOUND;
    return response.status() < HttpURLConnection.HTTP_BAD_REQUEST ? Status.OK : Status.ERROR;
  }

  @Override
  Status statusOf(RuntimeException failure) {
    if (failure instanceof UncheckedIOException) return Status.ERROR;
    throw failure;
  }
}
