package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.model.Deadline;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The declared indexes of a bucket. The methods throw a {@link StoppedException} if a request
 * fails.
 */
public record BucketIndexes(NodeSession session, ObjectPath bucket) {

  /** The default of the time for a build. */
  public static final Duration WAIT = Duration.ofHours(1);

  /** Returns the document with all indexes and their builds. */
  JsonNode list() throws NodeUnreachableException {
    return NodeResponse.of(read()).tree();
  }

  /** Like {@link #list}, and prints the warning of a node that may have missed declarations. */
  JsonNode listWithWarnings() throws NodeUnreachableException {
    ObjectResponse response = read();
    printWarnings(response);
    return NodeResponse.of(response).tree();
  }

  private void printWarnings(ObjectResponse response) {
    response.warnings().forEach(it -> session.console().errorLine("Warning: " + it + "."));
  }

  private ObjectResponse read() throws NodeUnreachableException {
    ObjectResponse response = session.exchange(ObjectRequest.of("GET", bucket.declarationsPath()));
    if (!response.isDone())
      throw StoppedException.of("The indexes of " + bucket + " cannot be read", response.refusal());
    return response;
  }

  /**
   * Declares indexes, and waits until every later query is complete or fails.
   *
   * @param fields the JSON Pointer of each index
   * @return a sentence for each index
   */
  public List<String> add(Map<String, String> fields, Deadline deadline)
      throws NodeUnreachableException {
    Map<String, String> declared = fieldsIn(list());
    for (var each : fields.entrySet())
      if (!each.getValue().equals(declared.get(each.getKey())))
        change(
            request("PUT", each.getKey())
                .with("Content-Type", "application/json")
                .with(
                    NodeSession.document("field", each.getValue())
                        .toString()
                        .getBytes(StandardCharsets.UTF_8)));
    List<String> sentences = new ArrayList<>();
    for (var each : new TreeMap<>(fields).entrySet())
      sentences.add(new BuildWait(this, each.getKey(), each.getValue()).run(deadline));
    return sentences;
  }

  void remove(String name) throws NodeUnreachableException {
    ObjectResponse listed = read();
    if (!fieldsIn(NodeResponse.of(listed).tree()).containsKey(name)) {
      printWarnings(listed);
      throw new StoppedException(
          Exit.REFUSED, "The bucket " + bucket + " declares no index " + name + ".");
    }
    change(request("DELETE", name));
  }

  /** The ids in a list of members, with commas between them. */
  public static String names(JsonNode members) {
    return members.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
  }

  private static Map<String, String> fieldsIn(JsonNode list) {
    Map<String, String> fields = new TreeMap<>();
    for (JsonNode index : list.path("indexes"))
      fields.put(index.path("name").asText(), index.path("field").asText());
    return fields;
  }

  private ObjectRequest request(String method, String index) {
    return ObjectRequest.of(
        method, bucket.declarationsPath() + "/" + ObjectPath.encoded(index, false));
  }

  private void change(ObjectRequest request) throws NodeUnreachableException {
    ObjectResponse response = session.exchange(request);
    printWarnings(response);
    if (!response.isDone())
      throw StoppedException.of(
          "The indexes of " + bucket + " cannot be changed", NodeResponse.of(response));
  }
}
