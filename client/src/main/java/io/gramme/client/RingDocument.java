package io.gramme.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The ring in the JSON of a node. It is read token by token, because that needs fewer classes than
 * Jackson's mapper, whose start would take as much time as thousands of requests.
 */
final class RingDocument {

  private static final JsonFactory JSON = new JsonFactory();

  /** A member in the JSON of the ring. The address is empty if it is unknown. */
  private record Member(String id, String zone, String http, String recipient) {
    Optional<Endpoint> endpoint(boolean isHttps) {
      return Optional.of(http)
          .filter(Endpoint::isValid)
          .map(Endpoint::new)
          .map(each -> isHttps ? each.overHttps() : each);
    }
  }

  private boolean isEmpty = true;
  private long epoch;
  private int replicas = 1;
  private final List<Member> nodes = new ArrayList<>();
  private List<String> owners = List.of();

  /** Empty if the document has none. They then follow from the owners. */
  private List<List<String>> preference = List.of();

  private RingDocument() {}

  /**
   * Parses the response to {@code GET /admin/ring}. Skips invalid addresses. A node without a ring
   * returns an empty document, which gives {@link RingView#UNKNOWN}.
   *
   * @param isHttps whether the client uses TLS for the members, because it read the document so
   * @throws MalformedAnswerException if the document is not a ring
   */
  static RingView parse(byte[] document, boolean isHttps) {
    RingDocument ring = new RingDocument();
    try (JsonParser json = JSON.createParser(document)) {
      ring.read(json);
    } catch (IOException e) {
      throw new MalformedAnswerException("the ring is not JSON: " + e.getMessage());
    }
    return ring.isEmpty ? RingView.UNKNOWN : ring.view(isHttps);
  }

  private void read(JsonParser json) throws IOException {
    if (json.nextToken() != JsonToken.START_OBJECT)
      throw new MalformedAnswerException("the ring is not a JSON object");
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      isEmpty = false;
      String field = json.currentName();
      json.nextToken();
      switch (field) {
        case "epoch" -> epoch = json.getValueAsLong(0);
        case "replicas" -> replicas = Math.max(1, json.getValueAsInt(1));
        case "nodes" -> readEach(json, () -> nodes.add(member(json)));
        case "owners" -> owners = texts(json);
        case "preference" -> {
          List<List<String>> lists = new ArrayList<>();
          readEach(json, () -> lists.add(texts(json)));
          preference = lists;
        }
        default -> json.skipChildren();
      }
    }
  }

  /** Reads one element of an array, whose first token is the current one. */
  @FunctionalInterface
  private interface Element {
    void read() throws IOException;
  }

  /** Reads an array. Skips any other value. */
  private static void readEach(JsonParser json, Element element) throws IOException {
    if (!json.isExpectedStartArrayToken()) {
      json.skipChildren();
      return;
    }
    while (json.nextToken() != JsonToken.END_ARRAY) element.read();
  }

  private static List<String> texts(JsonParser json) throws IOException {
    List<String> texts = new ArrayList<>();
    readEach(
        json,
        () -> {
          texts.add(json.getValueAsString(""));
          json.skipChildren();
        });
    return texts;
  }

  private static Member member(JsonParser json) throws IOException {
    Map<String, String> fields = new HashMap<>();
    if (json.isExpectedStartObjectToken()) {
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String field = json.currentName();
        json.nextToken();
        fields.put(field, json.getValueAsString(""));
        json.skipChildren();
      }
    } else {
      json.skipChildren();
    }
    return new Member(
        fields.getOrDefault("id", ""),
        fields.getOrDefault("zone", ""),
        fields.getOrDefault("http", ""),
        fields.getOrDefault("recipient", ""));
  }

  private RingView view(boolean isHttps) {
    nodes.sort(Comparator.comparing(Member::id));
    Map<String, Member> members = new LinkedHashMap<>();
    for (Member each : nodes) members.put(each.id(), each);
    List<List<String>> lists =
        preference.isEmpty() ? derived(owners, List.copyOf(members.values())) : preference;
    int count = lists.size();
    if (count < 1 || count > KeyLocation.MAX_PARTITIONS || Integer.bitCount(count) != 1)
      throw new MalformedAnswerException("invalid number of partitions: " + count);
    // Equal lists share one object, because a ring can have 65,536 partitions.
    Map<List<String>, List<Endpoint>> known = new HashMap<>();
    List<List<Endpoint>> addresses = new ArrayList<>(count);
    for (List<String> ids : lists)
      addresses.add(known.computeIfAbsent(ids, list -> addresses(list, members, isHttps)));
    Map<Endpoint, String> recipients = new HashMap<>();
    Map<String, Endpoint> byId = new HashMap<>();
    for (Member each : nodes) {
      Optional<Endpoint> address = each.endpoint(isHttps);
      if (address.isEmpty()) continue;
      recipients.put(address.get(), each.recipient());
      byId.put(each.id(), address.get());
    }
    return new RingView(epoch, replicas, addresses, recipients, byId);
  }

  /**
   * Computes the preference lists from the owners, like the servers (Dynamo §4.3, §4.6): owners in
   * ring order from the partition on, then members without partitions by id. From this order, the
   * list takes members zone by zone.
   */
  private static List<List<String>> derived(List<String> owners, List<Member> members) {
    Map<String, String> zones = new HashMap<>();
    for (Member each : members) zones.put(each.id(), each.zone());
    Set<String> distinct = new HashSet<>(owners);
    List<List<String>> lists = new ArrayList<>(owners.size());
    for (int p = 0; p < owners.size(); p++) {
      Set<String> order = new LinkedHashSet<>();
      for (int i = 0; i < owners.size() && order.size() < distinct.size(); i++)
        order.add(owners.get((p + i) % owners.size()));
      for (Member each : members) order.add(each.id());
      lists.add(alternatingZones(order, zones));
    }
    return lists;
  }

  private static List<String> alternatingZones(Set<String> order, Map<String, String> zones) {
    Map<String, Integer> taken = new HashMap<>();
    Map<String, Integer> turns = new HashMap<>();
    for (String id : order) turns.put(id, taken.merge(zones.getOrDefault(id, ""), 1, Integer::sum));
    return order.stream().sorted(Comparator.comparing(turns::get)).toList();
  }

  private static List<Endpoint> addresses(
      List<String> ids, Map<String, Member> members, boolean isHttps) {
    return ids.stream()
        .filter(members::containsKey)
        .flatMap(id -> members.get(id).endpoint(isHttps).stream())
        .toList();
  }
}
