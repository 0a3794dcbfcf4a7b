package io.gramme.fuzz;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The valid requests that {@link Mutation} changes. None of them changes the members of the ring or
 * the buckets of {@link WrittenValues}, or contains an address: nodes would connect to its
 * variations.
 */
final class RequestCorpus {

  private static final String TEXT = "Content-Type: text/plain\n";
  private static final String JSON = "Content-Type: application/json\n";
  private static final String KEY = "/buckets/fuzz/keys/k1";
  private static final String SIBLINGS = "/types/siblings/buckets/fuzz/keys/k1";

  /** The data types of the bucket types {@code fuzz-counter}, {@code fuzz-set} and so on. */
  static final List<String> DATA_TYPES = List.of("counter", "set", "gset", "map", "hll");

  /** A context of writes that no node has seen. */
  static final String CONTEXT = "AQABAAAAAAAAAAcDAAAAAAAAAADmOyAY";

  /** HTTP/1.1 requests with their bodies. */
  static final List<byte[]> REQUESTS = requests();

  private RequestCorpus() {}

  /** The requests whose first line contains a text. */
  static List<byte[]> requestsTo(String path) {
    return REQUESTS.stream().filter(request -> firstLine(request).contains(path)).toList();
  }

  private static String firstLine(byte[] request) {
    return new String(request, StandardCharsets.UTF_8).lines().findFirst().orElse("");
  }

  private static List<byte[]> requests() {
    List<byte[]> all = new ArrayList<>();
    keys(all);
    headers(all);
    buckets(all);
    queries(all);
    dataTypes(all);
    administration(all);
    return List.copyOf(all);
  }

  private static void keys(List<byte[]> all) {
    all.add(request("GET " + KEY));
    all.add(request("GET " + KEY + "?r=2&pr=1&basic_quorum=true&notfound_ok=false&timeout=5000"));
    all.add(request("HEAD " + KEY));
    all.add(request("PUT " + KEY + "?w=2&dw=1&returnbody=true", TEXT, "value"));
    all.add(request("PUT " + SIBLINGS, JSON, "{\"items\":[1,2.5,\"three\",null]}"));
    all.add(request("POST /buckets/fuzz/keys", TEXT, "named by the server"));
    all.add(request("DELETE " + KEY + "?rw=2"));
    all.add(request("DELETE " + SIBLINGS));
    all.add(request("GET /riak/fuzz/k1"));
    all.add(request("PUT /riak/fuzz/a%2Fb+c%C3%A9", TEXT, "spaces and slashes"));
    all.add(request("GET " + SIBLINGS, "Accept: multipart/mixed, */*;q=0.5\n", ""));
    all.add(request("GET " + SIBLINGS, "Accept: application/json\n", ""));
    all.add(request("GET " + SIBLINGS + "?vtag=abc&explain=true"));
  }

  private static void headers(List<byte[]> all) {
    String stored =
        "X-Riak-Meta-Name: Ren\u00e9\n"
            + "X-Riak-Index-Age_int: 42\n"
            + "X-Riak-Index-City_bin: Berlin, Paris\n"
            + "Link: </buckets/fuzz/keys/other>; riaktag=\"next\"\n"
            + "X-Gramme-Expires-In: 3600\n";
    all.add(request("PUT " + KEY, TEXT + stored, "value"));
    all.add(request("PUT " + KEY, TEXT + "If-None-Match: *\n", "value"));
    all.add(request("PUT " + KEY, TEXT + "If-Match: \"a\", W/\"b\"\n", "value"));
    all.add(
        request("PUT " + SIBLINGS, TEXT + "X-Riak-Vclock: a85hYGBgzGDKBVIcR4M2cgczH7HP\n", "v"));
    all.add(request("GET " + KEY, "Range: bytes=0-3\nIf-Range: \"a\"\n", ""));
    all.add(request("GET " + KEY, "Accept-Encoding: gzip;q=0.5, identity\n", ""));
    all.add(request("GET " + KEY, "If-Modified-Since: Sun, 06 Nov 1994 08:49:37 GMT\n", ""));
    all.add(request("PUT " + KEY, TEXT + "Expect: 100-continue\n", "value"));
    all.add(chunked("PUT " + KEY, "5\r\nvalue\r\n3;a=b\r\nend\r\n0\r\n\r\n"));
    all.add(request("GET " + KEY, "X-Gramme-Explain: true\n", ""));
  }

  private static void buckets(List<byte[]> all) {
    all.add(request("GET /buckets/fuzz/props"));
    all.add(request("PUT /buckets/fuzz/props", JSON, "{\"props\":{\"n_val\":3,\"r\":\"quorum\"}}"));
    all.add(request("PUT /buckets/fuzz/props", JSON, "{\"props\":{\"note\":{\"a\":[1e3,true]}}}"));
    all.add(request("DELETE /buckets/fuzz/props"));
    all.add(request("GET /buckets/fuzz/keys?keys=true&timeout=5000"));
    all.add(request("GET /buckets/fuzz/keys?max=10&continuation="));
    all.add(request("GET /buckets?buckets=stream"));
    all.add(request("GET /types/siblings/props"));
    all.add(request("GET /types"));
  }

  private static void queries(List<byte[]> all) {
    for (String query :
        List.of(
            "age_int/42?r=2&timeout=5000",
            "age_int/-7/99?return_terms=true&max_results=2&pagination_sort=true",
            "city_bin/A/Z?term_regex=%5E(B%7CP)%5Ba-z%5D%7B1,9%7D&stream=true",
            "$key/a/z?encoded=true&continuation=",
            "$bucket/_?max_results=1&stream=true"))
      all.add(request("GET /buckets/fuzz/index/" + query));
  }

  private static void dataTypes(List<byte[]> all) {
    for (String type : DATA_TYPES) {
      all.add(request("GET " + key(type, "datatypes") + "?include_context=false&r=2"));
      all.add(request("GET " + key(type, "keys")));
      all.add(request("DELETE " + key(type, "keys")));
    }
    for (String operation :
        List.of("5", "-3", "\"increment\"", "{\"decrement\":9223372036854775807}"))
      all.add(update("counter", operation));
    all.add(update("set", "{\"add\":\"x\",\"add_all\":[\"y\",\"\"]}"));
    all.add(update("set", "{\"remove\":\"x\",\"remove_all\":[\"z\"],\"add\":\"y\"}"));
    all.add(update("set", "{\"remove\":\"x\",\"context\":\"" + CONTEXT + "\"}"));
    all.add(update("gset", "{\"add\":\"x\"}"));
    all.add(update("hll", "{\"add_all\":[\"a\",\"b\"]}"));
    all.add(
        update(
            "map",
            "{\"update\":{\"n_counter\":1,\"s_set\":{\"add\":\"x\"},\"on_flag\":\"enable\","
                + "\"t_register\":\"text\",\"m_map\":{\"update\":{\"s_set\":{\"remove\":\"x\"}}}}}"));
    all.add(
        update(
            "map",
            "{\"remove\":[\"s_set\",\"m_map\"],\"update\":{\"t_register\":{\"assign\":\"é\"},"
                + "\"on_flag\":\"disable\"},\"context\":\""
                + CONTEXT
                + "\"}"));
    all.add(request("POST /types/fuzz-set/buckets/fuzz/datatypes", JSON, "{\"add\":\"x\"}"));
    all.add(request("PUT /types/fuzz-hll/props", JSON, "{\"props\":{\"hll_precision\":14}}"));
  }

  private static byte[] update(String type, String operation) {
    return request("POST " + key(type, "datatypes") + "?returnbody=true", JSON, operation);
  }

  private static String key(String type, String what) {
    return "/types/fuzz-" + type + "/buckets/fuzz/" + what + "/k1";
  }

  private static void administration(List<byte[]> all) {
    for (String path :
        List.of(
            "/",
            "/ping",
            "/stats",
            "/metrics",
            "/openapi.json",
            "/ui",
            "/ui/page.js",
            "/health/ready",
            "/health/settled",
            "/health/may-stop",
            "/admin/ring",
            "/admin/members",
            "/admin/plan",
            "/admin/transfers",
            "/admin/hints",
            "/admin/anti-entropy",
            "/admin/overview",
            "/admin/slow",
            "/admin/consistency",
            "/internal/self")) all.add(request("GET " + path));
    all.add(request("OPTIONS /ping"));
    all.add(
        request("POST /admin/ring/changes", JSON, "{\"change\":\"leave\",\"node\":\"unknown\"}"));
  }

  private static byte[] request(String line) {
    return request(line, "", "");
  }

  private static byte[] request(String line, String headers, String body) {
    byte[] content = body.getBytes(StandardCharsets.UTF_8);
    String length = content.length == 0 ? "" : "Content-Length: " + content.length + "\n";
    return bytes(line + " HTTP/1.1\nHost: localhost\n" + headers + length + "\n", content);
  }

  private static byte[] chunked(String line, String chunks) {
    String head =
        line + " HTTP/1.1\nHost: localhost\n" + TEXT + "Transfer-Encoding: chunked\n" + "\n";
    return bytes(head, chunks.getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] bytes(String head, byte[] body) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(head.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
    out.writeBytes(body);
    return out.toByteArray();
  }
}
