package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.causality.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Writes random types, buckets and keys into a ring, and reads all of them from any ring. */
final class RandomContents {

  private static final String EXPIRES_IN = "x-gramme-expires-in";
  private static final String COUNTERS = "/buckets/old-counters";
  private static final int KEYS_PER_BUCKET = 5;
  private static final Pattern CONTEXT = Pattern.compile("\"context\":\"([^\"]+)\"");
  private static final int SIBLINGS = 300;
  private static final int HOUR_SECONDS = 3_600;
  private static final List<String> NAMES = List.of("carts", "a%2Fb+c", "%FF%00", "%C3%A4.");

  /** The operations of each data type. The number sign stands for a random digit. */
  private static final SortedMap<String, List<String>> OPERATIONS =
      new TreeMap<>(
          Map.of(
              "counter", List.of("{'increment':1#}", "{'decrement':1#}"),
              "set", List.of("{'add':'e#'}", "{'add_all':['e#','e1']}", "{'remove':'e1'}"),
              "gset", List.of("{'add':'e#'}"),
              "hll", List.of("{'add':'e#'}"),
              "map",
                  List.of(
                      "{'update':{'a_counter':1#,'b_register':'e#'}}",
                      "{'update':{'c_map':{'update':{'d_set':{'add':'e#'}}}}}",
                      "{'remove':['a_counter']}")));

  /**
   * A bucket.
   *
   * @param operations those of its data type; empty for ordinary values
   */
  private record Place(String path, List<String> operations) {}

  private final Random random;
  private final List<Place> places = new ArrayList<>();
  private final SortedSet<String> configured = new TreeSet<>();
  private final SortedSet<String> keys = new TreeSet<>();
  private long lastExpiryMillis;

  RandomContents(Random random) {
    this.random = random;
  }

  /** Creates all types and buckets. */
  void configure(LocalRing ring) throws NodeUnreachableException {
    ring.createType("plain", "'allow_mult':" + random.nextBoolean() + "," + anyProperty());
    for (String type : List.of("default", "siblings", "plain")) {
      if (random.nextBoolean()) ring.configure("/types/" + type, anyProperty());
      if (random.nextInt(3) == 0) ring.importProperties(type, unknownProperty());
      for (String name : NAMES) add(ring, type, name, List.of());
    }
    ring.configure(COUNTERS, "'allow_mult':true");
    places.add(new Place(COUNTERS, List.of("1#", "-1#")));
    for (String type : OPERATIONS.keySet()) {
      String precision = type.equals("hll") ? ",'hll_precision':" + (8 + random.nextInt(9)) : "";
      ring.createType(type, "'datatype':'" + type + "'," + anyProperty() + precision);
      add(ring, type, anyOf(NAMES), OPERATIONS.get(type));
    }
  }

  private void add(LocalRing ring, String type, String name, List<String> operations)
      throws NodeUnreachableException {
    String path = "/types/" + type + "/buckets/" + name;
    if (random.nextBoolean()) ring.configure(path, anyProperty());
    if (operations.isEmpty() && random.nextInt(3) == 0)
      ring.configure(
          path, anyOf(List.of("'allow_mult':", "'last_write_wins':")) + random.nextBoolean());
    if (operations.isEmpty() && random.nextInt(5) == 0)
      ring.configure(path, "'gramme_expires_in':" + HOUR_SECONDS);
    configured.addAll(List.of("/types/" + type, path));
    places.add(new Place(path, operations));
  }

  private String anyProperty() {
    return anyOf(
        List.of(
            "'n_val':1",
            "'n_val':" + (1 + random.nextInt(4)),
            "'r':'one','notfound_ok':false",
            "'gramme_durability':'buffered'"));
  }

  private String unknownProperty() {
    return "'team':{'share':0." + (1 + random.nextInt(9)) + ",'ids':[1,5000000000]}";
  }

  /** Writes, overwrites, updates and deletes random keys. One replica or hint is sufficient. */
  void write(LocalRing ring, int requests) throws NodeUnreachableException {
    for (int i = 0; i < requests; i++) {
      Place place = anyOf(places);
      String name = "k" + random.nextInt(KEYS_PER_BUCKET);
      String key = place.path() + "/keys/" + name;
      keys.add(key);
      ObjectResponse response = ring.send(anyRequest(ring, place, name));
      // A delete or a remove can find nothing, or need a replica that is down.
      assertThat(response.status()).as("%s: %s", key, response.text()).isIn(204, 404, 412, 503);
    }
    lastExpiryMillis = System.currentTimeMillis() + 1_000;
  }

  private ObjectRequest anyRequest(LocalRing ring, Place place, String name)
      throws NodeUnreachableException {
    String key = place.path() + "/keys/" + name;
    String quorums = "?w=1&dw=1";
    if (random.nextInt(8) == 0) return ObjectRequest.of("DELETE", key + quorums + "&r=1");
    if (!place.operations().isEmpty())
      return LocalRing.json(
          "POST",
          place.path()
              + (place.path().equals(COUNTERS) ? "/counters/" : "/datatypes/")
              + name
              + quorums,
          anyOf(place.operations()).replace("#", Integer.toString(random.nextInt(10))));
    ObjectRequest put =
        LocalRing.put(key + quorums, "value " + random.nextInt())
            .with("X-Riak-Meta-Colour", "c" + random.nextInt(10));
    if (random.nextInt(4) == 0) put = put.with(EXPIRES_IN, anyOf(List.of("1", "" + HOUR_SECONDS)));
    String context = random.nextInt(3) == 0 ? ring.get(key + "?r=1").context() : "";
    return context.isEmpty() ? put : put.with("X-Riak-Vclock", context);
  }

  /** Waits until the values with a short lifetime have expired. */
  void awaitExpiries() {
    LocalRing.until(() -> System.currentTimeMillis() > lastExpiryMillis);
  }

  /** Returns the properties, and the context, values and metadata of each key, by their paths. */
  SortedMap<String, String> read(LocalRing ring) throws NodeUnreachableException {
    awaitExpiries();
    SortedMap<String, String> all = new TreeMap<>();
    for (String path : configured)
      all.put(path, ring.read(path + "/props").path("props").toString());
    for (String key : keys) {
      ObjectRequest get = ObjectRequest.of("GET", key + "?r=all");
      ObjectResponse response = ring.send(get);
      if (response.status() == SIBLINGS)
        response = ring.send(get.with("Accept", "application/json"));
      all.put(key, described(response));
    }
    return all;
  }

  /** The remaining lifetime of a value falls between two reads, so only its presence counts. */
  private static String described(ObjectResponse response) {
    assertThat(response.status()).as(response.text()).isIn(200, SIBLINGS, 404);
    SortedMap<String, String> headers = new TreeMap<>(response.headers());
    headers.keySet().removeIf(name -> !name.matches("x-riak-.*|etag|last-modified|" + EXPIRES_IN));
    headers.computeIfPresent(EXPIRES_IN, (name, seconds) -> "later");
    String body = response.text().replaceAll("\"expires_in\":\\d+", "later");
    headers.computeIfPresent("x-riak-vclock", (name, context) -> withoutNode(context));
    body = CONTEXT.matcher(body).replaceAll(context -> withoutNode(context.group(1)));
    return response.status() + " " + headers + " " + body;
  }

  /** A context also names the node that responded first. */
  private static String withoutNode(String context) {
    return new Context(Context.decode(context).seen(), "").encoded();
  }

  /** Returns the number of keys with a value in a result of {@link #read}. */
  static long keysIn(SortedMap<String, String> contents) {
    return contents.values().stream().filter(each -> each.matches("(?s)[23]00 .*")).count();
  }

  private <T> T anyOf(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
