package io.gramme.multijvm;

import static io.gramme.multijvm.CornerRequest.http;
import static io.gramme.multijvm.CornerRequest.post;

import io.gramme.multijvm.Corners.Corner;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** The {@link Corners} of merge patches and renewals, in a consistent type. */
record PatchCorners(NodeProcess node) {

  private static final int VALUE_BYTES = 1 << 20;
  private static final String KEYS = "/types/atomic/buckets/patched/keys/";
  private static final String MERGE_PATCH = "application/merge-patch+json";

  /** The second corner uses the type of the first. */
  List<Corner> all() {
    return List.of(
        new Corner("merge patch x fields x value", 16, this::largestPatches),
        new Corner("waiting changes x value", 128, this::changesOfOneKey));
  }

  /** Short fields need the most memory for each byte. Other names would double the value. */
  private List<CornerRequest> largestPatches() {
    post("/types/atomic", "{\"props\":{\"gramme_consistent\":true}}")
        .expecting("20")
        .complete(node);
    return IntStream.range(0, 2)
        .mapToObj(key -> stored("largest-" + key))
        .flatMap(key ->
            List.of(
                patch(key, fields('a', 1), "204"),
                patch(key, fields('a', 2), "204"),
                patch(key, fields('b', 1), "413"))
                .stream())
        .toList();
  }

  /** Each change needs the whole value, and those that share a ballot each return their own. */
  private List<CornerRequest> changesOfOneKey() {
    String key = stored("contended");
    return List.of(
        patch(key, "{\"a0\":1}", "204"),
        patch(key + "?returnbody=true", "{\"a0\":2}", "200"),
        patch(key + "?returnbody=true", "{\"a1\":3}", "200"),
        http(
            KEYS + key + "?returnbody=true",
            "200",
            it ->
                it.header("X-Gramme-Expires-In", "86400")
                    .method("PATCH", BodyPublishers.noBody())));
  }

  private String stored(String key) {
    write("PUT", key, "application/json", fields('a', 0), "204").complete(node);
    return key;
  }

  private static CornerRequest patch(String key, String json, String expected) {
    return write("PATCH", key, MERGE_PATCH, json, expected);
  }

  private static CornerRequest write(
      String method, String key, String type, String json, String expected) {
    byte[] body = json.getBytes(StandardCharsets.US_ASCII);
    return http(
        KEYS + key,
        expected,
        it -> it.header("Content-Type", type).method(method, BodyPublishers.ofByteArray(body)));
  }

  /** An object just below the limit of a value, whose fields all have one digit. */
  private static String fields(char prefix, int digit) {
    StringBuilder json = new StringBuilder("{");
    for (int i = 0; json.length() < VALUE_BYTES - 16; i++)
      json.append(i == 0 ? "\"" : ",\"")
          .append(prefix)
          .append(Integer.toString(i, Character.MAX_RADIX))
          .append("\":")
          .append(digit);
    return json.append('}').toString();
  }
}
