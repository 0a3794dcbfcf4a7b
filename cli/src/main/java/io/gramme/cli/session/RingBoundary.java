package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.documents.ErrorReason;
import io.gramme.documents.Recipient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Keeps requests in the ring that the user has named. The address that a member advertises can lead
 * to another ring here: behind a tunnel, or after the end of the member. Thread-safe.
 *
 * <p>A request to such an address names its {@link Recipient}, and any other node rejects it.
 * Another kind of server would ignore that, so the address must first confirm whose it is. One that
 * does not counts as unreachable.
 */
public final class RingBoundary implements NodeClient {

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
  private static final int MAX_PROBES = 3;

  private final NodeClient client;
  private final List<String> given;
  private final Map<String, Recipient> advertised;
  private final Set<String> confirmed;

  private RingBoundary(
      NodeClient client,
      List<String> given,
      Map<String, Recipient> advertised,
      Set<String> confirmed) {
    this.client = client;
    this.given = given;
    this.advertised = advertised;
    this.confirmed = confirmed;
  }

  /**
   * A boundary without further members.
   *
   * @param given the addresses that the user has named, or the name of a {@link NodeList}
   */
  public static RingBoundary of(NodeClient client, List<String> given) {
    return new RingBoundary(client, given, Map.of(), Set.of());
  }

  /** The boundary of the members that the node of a session has listed. */
  public static RingBoundary of(NodeSession session, JsonNode members) {
    return of(session.client(), List.of(session.node())).around(members);
  }

  /**
   * This boundary with other members.
   *
   * @param members objects with the fields {@code http} and {@code recipient}
   */
  public RingBoundary around(JsonNode members) {
    Map<String, Recipient> all = new LinkedHashMap<>();
    for (JsonNode member : members) {
      String address = member.path("http").asText();
      if (address.matches(".+:[0-9]{1,5}"))
        all.put(address, Recipient.parse(member.path("recipient").asText()));
    }
    return new RingBoundary(client, given, all, ConcurrentHashMap.newKeySet());
  }

  /** The address for the next attempt. Behind a tunnel, it is a given one. */
  public String after(String failed) {
    List<String> all =
        Stream.concat(given.stream(), advertised.keySet().stream()).distinct().toList();
    List<String> later = new ArrayList<>(all.subList(all.indexOf(failed) + 1, all.size()));
    if (!later.isEmpty() && (isDirect() || given.contains(later.get(0)))) return later.get(0);
    // Dead members must not hide the others at every attempt.
    Collections.shuffle(later);
    return later.stream()
        .limit(MAX_PROBES)
        .filter(within(PROBE_TIMEOUT)::reaches)
        .findFirst()
        .orElse(given.get(0));
  }

  /** Whether both are one ring. Equal advertised addresses do not show that. */
  public boolean sharesMemberWith(RingBoundary other) {
    return !Collections.disjoint(directAddresses(), other.directAddresses())
        || advertised.entrySet().stream()
            .filter(it -> !it.getValue().directory().isEmpty())
            .anyMatch(other.advertised.entrySet()::contains);
  }

  private List<String> directAddresses() {
    return isDirect()
        ? Stream.concat(given.stream(), advertised.keySet().stream()).toList()
        : given;
  }

  /** The request for any member of this ring. A proxy at a given address chooses the member. */
  ObjectRequest forRing(ObjectRequest request) {
    return advertised.values().stream()
        .map(Recipient::ring)
        .filter(ring -> !ring.isEmpty())
        .findAny()
        .map(ring -> request.with(Recipient.HEADER, new Recipient(ring, "").text()))
        .orElse(request);
  }

  @Override
  public NodeClient with(ConnectionOptions options) {
    return new RingBoundary(client.with(options), given, advertised, confirmed);
  }

  @Override
  public RingBoundary within(Duration timeout) {
    return new RingBoundary(client.within(timeout), given, advertised, confirmed);
  }

  @Override
  public NodeResponse send(String node, String method, String path, JsonNode body)
      throws NodeUnreachableException {
    return recipientAt(node).equals(Recipient.ANY)
        ? client.send(node, method, path, body)
        : NodeClient.super.send(node, method, path, body);
  }

  @Override
  public ObjectResponse exchange(String node, ObjectRequest request)
      throws NodeUnreachableException {
    if (given.contains(node)) return client.exchange(node, request);
    Recipient recipient = recipientAt(node);
    try {
      ObjectResponse response = client.exchange(node, named(request, recipient));
      if (response.reason() == ErrorReason.WRONG_RECIPIENT) throw wrongNode(node);
      return response;
    } catch (NodeUnreachableException e) {
      confirmed.remove(node);
      throw e;
    }
  }

  private boolean reaches(String node) {
    try {
      recipientAt(node);
      return true;
    } catch (NodeUnreachableException e) {
      return false;
    }
  }

  /** Returns what a request to an address names, if the command may use that address. */
  private Recipient recipientAt(String node) throws NodeUnreachableException {
    if (given.contains(node)) return Recipient.ANY;
    if (node.isEmpty()) throw new NodeUnreachableException("its address is unknown");
    Recipient recipient = advertised.get(node);
    if (recipient == null || !confirmed.contains(node) && !confirms(node, recipient))
      throw wrongNode(node);
    confirmed.add(node);
    return recipient;
  }

  private boolean confirms(String node, Recipient recipient) throws NodeUnreachableException {
    ObjectRequest ping = ObjectRequest.of("GET", "/ping").with(Recipient.HEADER, recipient.text());
    return client
        .exchange(node, ping)
        .header(Recipient.HEADER.toLowerCase(Locale.ROOT))
        .isPresent();
  }

  /** Whether the command reaches the ring as its members reach each other. */
  private boolean isDirect() {
    return given.stream()
        .flatMap(list -> Stream.of(list.split(",")))
        .anyMatch(advertised::containsKey);
  }

  private static ObjectRequest named(ObjectRequest request, Recipient recipient) {
    return recipient.equals(Recipient.ANY)
        ? request
        : request.with(Recipient.HEADER, recipient.text());
  }

  private static NodeUnreachableException wrongNode(String node) {
    return new NodeUnreachableException(
        "The node at "
            + node
            + " does not confirm that it is the member with this address, so it may belong to another ring; see status --cluster. Behind a tunnel, run the command in the network of the ring, and give --node the address that a member advertises");
  }
}
