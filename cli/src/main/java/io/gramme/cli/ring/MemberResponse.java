package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeSession;
import io.gramme.documents.Documents;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The response of one member to {@link NodeSession#sendToAll}.
 *
 * @param document empty if the request has failed
 * @param error the reason for that
 */
record MemberResponse<T>(String id, Optional<T> document, String error) {

  /** Reads the responses of all members. */
  static <T extends Record> List<MemberResponse<T>> all(JsonNode tree, Class<T> type) {
    List<MemberResponse<T>> all = new ArrayList<>();
    for (JsonNode node : tree.path("nodes")) {
      Optional<T> document = node.optional("answer").map(answer -> Documents.read(answer, type));
      all.add(
          new MemberResponse<>(node.path("id").asText(), document, node.path("error").asText()));
    }
    return all;
  }

  /** The line that shows a failure; empty after a success. */
  Optional<String> failure() {
    return document.isPresent() ? Optional.empty() : Optional.of(id + ": " + error);
  }
}
