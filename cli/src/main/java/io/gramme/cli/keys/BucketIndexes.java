package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cluster.buckets.BucketProperties;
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

  private static final Duration POLL = Duration.ofMillis(250);

  /** Returns the document with all indexes and their builds. */
  JsonNode list() throws NodeUnreachableException {
    ObjectResponse response = session.exchange(ObjectRequest.of("GET", bucket.declarationsPath()));
    if (response.isNotFound())
      throw new StoppedException(
          Exit.REFUSED, "The version of the node has no indexes on fields. Upgrade it.");
    if (!response.isDone())
      throw StoppedException.of("The indexes of " + bucket + " cannot be read", response.refusal());
    return NodeResponse.of(response).tree();
  }

  /**
   * Declares indexes, and waits until all reachable members have built them.
   *
   * @param fields the JSON Pointer of each index
   * @return a sentence for each index
   */
  public List<String> add(Map<String, String> fields) throws NodeUnreachableException {
    Map<String, String> all = fields();
    if (!all.entrySet().containsAll(fields.entrySet())) {
      all.putAll(fields);
      store(all);
    }
    List<String> sentences = new ArrayList<>();
    for (var each : new TreeMap<>(fields).entrySet()) {
      String others = names(awaitBuild(each.getKey(), each.getValue()).path("unreachable"));
      sentences.add(
          "The index %s on '%s' is built.".formatted(each.getKey(), each.getValue())
              + (others.isEmpty()
                  ? ""
                  : " These members are unreachable, and build it when they return: "
                      + others
                      + ". Queries that need them fail until then."));
    }
    return sentences;
  }

  void remove(String name) throws NodeUnreachableException {
    Map<String, String> all = fields();
    if (all.remove(name) == null)
      throw new StoppedException(
          Exit.REFUSED, "The bucket " + bucket + " declares no index " + name + ".");
    store(all);
  }

  static String names(JsonNode members) {
    return members.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
  }

  private Map<String, String> fields() throws NodeUnreachableException {
    Map<String, String> fields = new TreeMap<>();
    for (JsonNode index : list().path("indexes"))
      fields.put(index.path("name").asText(), index.path("field").asText());
    return fields;
  }

  private void store(Map<String, String> fields) throws NodeUnreachableException {
    ObjectNode body = NodeSession.document();
    fields.forEach(body.putObject("props").putObject(BucketProperties.INDEXES)::put);
    NodeResponse response = session.put(bucket.propertiesPath(), body);
    if (!response.isDone())
      throw StoppedException.of("The indexes of " + bucket + " cannot be changed", response);
  }

  private JsonNode awaitBuild(String name, String field) throws NodeUnreachableException {
    ProgressMeter meter = session.console().meter();
    try {
      while (!Thread.currentThread().isInterrupted()) {
        JsonNode index =
            list()
                .path("indexes")
                .valueStream()
                .filter(
                    it ->
                        it.path("name").asText().equals(name)
                            && it.path("field").asText().equals(field))
                .findAny()
                .orElseThrow(
                    () ->
                        new StoppedException(
                            Exit.REFUSED,
                            "Another client has changed the indexes of "
                                + bucket
                                + " meanwhile. Repeat the command."));
        if (index.path("built").asBoolean()) return index;
        meter.count(
            "building " + name,
            index.path("building").size(),
            "left: " + names(index.path("building")));
        session.console().pause(POLL);
      }
      throw new StoppedException(Exit.REFUSED, "The command was interrupted. The build continues.");
    } finally {
      meter.end();
    }
  }
}
