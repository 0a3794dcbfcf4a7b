package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reads and writes at one member as a user, and tells the model. It reads a key before it changes
 * it, and leaves it alone if the stopped member takes the quorum of that read.
 */
record Client(Ring ring, String member) {

  /** What a read has returned. */
  record Read(Set<String> texts, String context) {}

  /** Reads from a quorum of primaries, and compares the result with the model. */
  Optional<Read> read(Key key) {
    Response response = send("GET", key.updatePath() + "?pr=quorum", Map.of(), "");
    if (response.status() == 503 && mayFail(key)) return Optional.empty();
    Fault.require(
        response.isDone() || response.status() == 404, "a read of %s returns %s", key, response);
    JsonNode tree = response.isDone() ? response.tree() : MissingNode.getInstance();
    Set<String> texts = response.isDone() ? key.bucket().texts(tree) : Set.of();
    Permitted permitted = ring.model.visible(key);
    Fault.require(
        permitted.states().contains(texts),
        "%s of %s returns %s for %s, not %s",
        member,
        ring,
        Permitted.of(texts),
        key,
        permitted);
    return Optional.of(new Read(texts, tree.path("context").asText(response.context())));
  }

  /** Replaces a value, adds an element, or adds to a counter. */
  void write(Key key, String text) {
    switch (key.bucket().form) {
      case VALUES -> replace(key, text, Map.of());
      case SET, MAP ->
          update(key, elements(key, "add", text), state -> Permitted.union(state, Set.of(text)));
      case COUNTER -> update(key, "{\"increment\":3}", total -> Permitted.sum(total, Set.of("3")));
    }
  }

  /** Writes a value that has expired a second later. */
  void writeExpiring(Key key, String text) {
    replace(key, text, Map.of("X-Gramme-Expires-In", "1"));
  }

  /** Writes without a context. */
  void addSibling(Key key, String text) {
    if (read(key).isEmpty()) return;
    Response response = send("PUT", key.path(), Map.of(), key.bucket().value(text));
    onResponse(key, response, state -> Permitted.union(state, Set.of(text)));
  }

  void delete(Key key) {
    Optional<Read> read = read(key).filter(it -> !it.texts().isEmpty());
    if (read.isEmpty()) return;
    // The context of a data type is for its updates.
    Map<String, String> headers =
        key.bucket().form == Bucket.Form.VALUES ? context(read.get()) : Map.of();
    onResponse(key, send("DELETE", key.path(), headers, ""), any -> Set.of());
  }

  /** Removes an element, unless it is the only one. */
  void removeElement(Key key) {
    Optional<Read> read = read(key).filter(it -> it.texts().size() > 1);
    if (read.isEmpty()) return;
    String text = read.get().texts().iterator().next();
    String context = "{\"context\":\"" + read.get().context() + "\",";
    update(
        key,
        context + elements(key, "remove", text).substring(1),
        state -> state.stream().filter(it -> !it.equals(text)).collect(Collectors.toSet()));
  }

  private void replace(Key key, String text, Map<String, String> expiry) {
    Optional<Read> read = read(key);
    if (read.isEmpty()) return;
    Map<String, String> headers = new HashMap<>(expiry);
    headers.putAll(context(read.get()));
    Response response = send("PUT", key.path(), headers, key.bucket().value(text));
    onResponse(key, response, any -> Set.of(text));
  }

  private void update(Key key, String body, UnaryOperator<Set<String>> effect) {
    if (read(key).isPresent())
      onResponse(key, send("POST", key.updatePath(), Map.of(), body), effect);
  }

  private void onResponse(Key key, Response response, UnaryOperator<Set<String>> effect) {
    Permitted changed = ring.model.stored(key).map(effect);
    if (response.isDone()) ring.model.put(key, changed);
    else if (response.status() == 503 && mayFail(key)) ring.model.permit(key, changed);
    else throw new Fault("a write of %s at %s of %s returns %s", key, member, ring, response);
  }

  private boolean mayFail(Key key) {
    return ring.mayLackQuorum(key.bucket()) && ring.lacksPrimary(key);
  }

  private Response send(String method, String path, Map<String, String> headers, String body) {
    return Response.of(ring.login.at(ring), method, ring.host(member), path, headers, body);
  }

  private static Map<String, String> context(Read read) {
    return read.context().isEmpty() ? Map.of() : Map.of("X-Riak-Vclock", read.context());
  }

  private static String elements(Key key, String operation, String text) {
    String ofSet = "{\"%s\":\"%s\"}".formatted(operation, text);
    return key.bucket().form == Bucket.Form.SET
        ? ofSet
        : "{\"update\":{\"tags_set\":" + ofSet + "}}";
  }
}
