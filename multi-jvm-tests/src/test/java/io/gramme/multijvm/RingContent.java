package io.gramme.multijvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse.BodySubscribers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All that a node returns, as a JSON object for each bucket, declared index, key and user. A key
 * has the value of its data type, or the headers and the SHA-256 of each sibling.
 *
 * @param client the client of the node
 */
record RingContent(StoreClient client) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern STORED_HEADER =
      Pattern.compile("content-type|last-modified|x-riak-(meta|index|deleted).*");

  List<JsonNode> read() throws IOException {
    List<JsonNode> all = new ArrayList<>();
    for (String type : names("/types", "types"))
      for (String bucket : names("/types/" + type + "/buckets?buckets=true", "buckets"))
        all.addAll(bucket(type, bucket));
    for (JsonNode user : document("/admin/users").get("users"))
      all.add(((ObjectNode) user).retain("name", "from", "grants"));
    return all;
  }

  private List<JsonNode> bucket(String type, String bucket) throws IOException {
    String path = "/types/" + type + "/buckets/" + encoded(bucket);
    ObjectNode place = JSON.createObjectNode().put("type", type).put("bucket", bucket);
    ObjectNode properties = (ObjectNode) document(path + "/props").get("props");
    List<JsonNode> all = new ArrayList<>();
    all.add(place.deepCopy().set("props", properties.deepCopy().retain("allow_mult", "n_val")));
    for (Map.Entry<String, JsonNode> index : properties.path("gramme_indexes").properties()) {
      ObjectNode line = place.deepCopy().put("index", index.getKey());
      line.set("field", index.getValue());
      all.add(line.set("entries", entries(path, index.getKey())));
    }
    for (String key : names(path + "/keys?keys=true", "keys")) {
      String keyPath = path + "/keys/" + encoded(key);
      ObjectNode line = place.deepCopy().put("key", key);
      if (properties.has("datatype")) line.set("value", document(keyPath).get("value"));
      else line.putArray("siblings").addAll(siblings(keyPath));
      all.add(line);
    }
    return all;
  }

  private JsonNode entries(String bucketPath, String index) throws IOException {
    String range = index.matches(".*_(int|num)") ? "-1000000/1000000" : "%20/%7F";
    return document(bucketPath + "/index/" + index + "/" + range + "?return_terms=true")
        .get("results");
  }

  /** The siblings in the order of their checksums. */
  private List<JsonNode> siblings(String path) {
    NodeResponse response = bytesAt(path);
    assertThat(response.status()).as(path).isIn(200, 300);
    if (response.status() == 200) {
      Stream<String> headers =
          response.headers().map().keySet().stream().map(it -> it + ":" + response.header(it));
      return List.of(sibling(headers, response.body()));
    }
    String boundary = response.header("Content-Type").replaceFirst(".*boundary=", "");
    return Stream.of(("\r\n" + response.body()).split("\r\n--" + Pattern.quote(boundary)))
        .map(part -> part.split("\r\n\r\n", 2))
        .filter(part -> part.length == 2)
        .map(part -> sibling(part[0].strip().lines(), part[1]))
        .sorted(Comparator.comparing(it -> it.get("sha256").asText()))
        .toList();
  }

  private static JsonNode sibling(Stream<String> headers, String bytes) {
    Map<String, Object> fields = new TreeMap<>();
    List<String> links = new ArrayList<>();
    for (String[] header : headers.map(it -> it.split(":", 2)).toList()) {
      String name = header[0].toLowerCase(Locale.ROOT);
      if (STORED_HEADER.matcher(name).matches()) fields.put(name, header[1].strip());
      if (name.equals("link")) links.addAll(List.of(header[1].strip().split(", *")));
    }
    fields.put("links", links.stream().filter(link -> link.contains("riaktag")).toList());
    fields.put("sha256", Hashing.sha256().hashString(bytes, ISO_8859_1).toString());
    return JSON.valueToTree(fields);
  }

  /** A response with one character for each byte, because values need not be UTF-8. */
  private NodeResponse bytesAt(String path) {
    return client.send(
        client.request(path).header("Accept", "multipart/mixed, */*;q=0.5"),
        head ->
            BodySubscribers.mapping(
                BodySubscribers.ofString(ISO_8859_1), text -> text.getBytes(UTF_8)));
  }

  private List<String> names(String path, String field) throws IOException {
    return document(path).get(field).valueStream().map(JsonNode::asText).sorted().toList();
  }

  private JsonNode document(String path) throws IOException {
    NodeResponse response = client.send(client.request(path));
    assertThat(response.status()).as("%s: %s", path, response).isEqualTo(200);
    return JSON.readTree(response.body());
  }

  private static String encoded(String name) {
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }
}
