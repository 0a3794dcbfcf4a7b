package io.gramme.multijvm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The events of an explained request.
 *
 * @param events the events in their order
 */
record Explanation(List<Event> events) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** One event. */
  record Event(String type, String node, String detail) {}

  /** Reads the explanation in the header of a response. */
  static Explanation ofHeader(NodeResponse response) {
    String text = response.header("X-Gramme-Explain");
    try {
      return of(JSON.readValue(text, new TypeReference<Map<String, Object>>() {}));
    } catch (JsonProcessingException e) {
      throw new AssertionError("not explained: " + response, e);
    }
  }

  /** Reads the explanation in a document. */
  static Explanation of(Map<String, Object> document) {
    return new Explanation(
        ((List<?>) document.get("events")).stream().map(each -> event((Map<?, ?>) each)).toList());
  }

  private static Event event(Map<?, ?> shown) {
    Object detail = shown.get("detail");
    return new Event(
        String.valueOf(shown.get("type")),
        String.valueOf(shown.get("node")),
        detail instanceof String text ? text : "");
  }

  /** All nodes in the explanation. */
  Set<String> nodes() {
    return events.stream().map(Event::node).collect(Collectors.toSet());
  }

  /** The nodes of all events of one kind. */
  Set<String> nodes(String type) {
    return events.stream()
        .filter(each -> each.type().equals(type))
        .map(Event::node)
        .collect(Collectors.toSet());
  }

  /** The details of all events of one kind. */
  List<String> details(String type) {
    return events.stream().filter(each -> each.type().equals(type)).map(Event::detail).toList();
  }
}
