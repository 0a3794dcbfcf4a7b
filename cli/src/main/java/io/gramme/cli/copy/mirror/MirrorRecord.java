package io.gramme.cli.copy.mirror;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.files.Selection;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a target stores about a mirror.
 *
 * @param writerId the id of its versions, in hexadecimal; also the name of its key
 * @param folder the id of the state directory that may continue it
 * @param round the run number of its last round
 * @param source the addresses of the source, for operators
 * @param selection what it copies, in words; empty after a mirror of version 0.4.0
 * @param completeMillis the target has every selected write before this time of its own clock; 0
 *     during the first copy
 */
record MirrorRecord(
    String writerId,
    String folder,
    long round,
    String source,
    String selection,
    long conflicts,
    long completeMillis) {

  private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");

  static String idOf(ImportWriter writer) {
    return HexFormat.of().toHexDigits(writer.writerId());
  }

  static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  /** Parses the content of a key; empty if no mirror has written it. */
  static Optional<MirrorRecord> of(String id, Content content) {
    return content.siblings().stream()
        .map(Content.Sibling::payload)
        .flatMap(it -> it instanceof Value value ? Stream.of(value) : Stream.empty())
        .map(it -> NodeResponse.of(new ObjectResponse(200, Map.of(), it.data().bytes())).tree())
        .filter(tree -> tree.path("round").isIntegralNumber())
        .findFirst()
        .map(tree ->
            new MirrorRecord(
                id,
                tree.path("folder").asText(),
                tree.path("round").asLong(),
                tree.path("source").asText(),
                tree.path("selection").asText(),
                tree.path("conflicts").asLong(),
                tree.path("complete_millis").asLong()));
  }

  Content content() {
    ObjectNode tree =
        NodeSession.document("writer_id", writerId, "folder", folder, "source", source)
            .put("selection", selection)
            .put("round", round)
            .put("conflicts", conflicts)
            .put("complete_millis", completeMillis);
    return Content.of(new Value("application/json", List.of(), Blob.utf8(tree.toString())));
  }

  /** The time of a complete copy says nothing about another selection. */
  long completeMillisOf(Selection now) {
    return selection.isEmpty() || selection.equals(now.text()) ? completeMillis : 0;
  }

  /** The writer of its last round. */
  ImportWriter writer() {
    return new ImportWriter(HexFormat.fromHexDigitsToLong(writerId), round);
  }
}
