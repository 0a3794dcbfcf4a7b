package io.gramme.cli.copy.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.importing.Outcome;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Console;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.PrintableText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the mirror cannot copy at present. A key counts until a later round copies it, and a type or
 * bucket until the next survey. Not thread-safe.
 */
final class Conflicts {

  /** The mirror retries so many keys. It counts further ones until a resynchronization. */
  static final int MAX_KEYS = 1_000;

  static final String FILLED =
      "has keys at the target before its first copy. If this mirror has written them, run it with --once --resync. Otherwise empty the bucket there, or leave it out with --type and --bucket";

  private final Map<Key, Outcome> keys = new LinkedHashMap<>();
  private final Console console;
  private Map<Scope, String> scopes = Map.of();
  private Map<Scope, String> feeds = Map.of();
  private long unnamed;

  Conflicts(Console console) {
    this.console = console;
  }

  /** Continues with the {@link #lines} of an earlier start. */
  void restore(List<JsonNode> lines, long unnamedKeys) {
    unnamed = unnamedKeys;
    for (JsonNode line : lines) {
      if (!line.has("key")) continue;
      Key key = new Key(Progress.bucketIn(line), PercentCode.decode(line.path("key").asText()));
      keys.put(
          key,
          new Outcome("", Optional.of(key), Outcome.Kind.REJECTED, line.path("reason").asText()));
    }
  }

  void clear() {
    keys.clear();
    unnamed = 0;
  }

  /** Notes the latest outcome of a key, and prints a new conflict. */
  void add(Outcome outcome) {
    Key key = outcome.key().orElseThrow();
    if (!outcome.kind().isProblem()) keys.remove(key);
    else if (keys.size() == MAX_KEYS && !keys.containsKey(key)) unnamed++;
    else if (keys.put(key, outcome) == null) print(outcome.line());
  }

  /** Replaces the conflicts of types and buckets, and prints the new ones. */
  void replace(Map<Scope, String> reasons) {
    printNew(reasons, scopes);
    scopes = reasons;
  }

  /** The same for the buckets whose feeds reject their cursors, which each round finds. */
  void replaceOfFeeds(Map<Scope, String> reasons) {
    printNew(reasons, feeds);
    feeds = reasons;
  }

  private void printNew(Map<Scope, String> reasons, Map<Scope, String> before) {
    reasons.forEach((scope, reason) -> {
      if (!reason.equals(before.get(scope))) print(RingProperties.nameOf(scope) + ": " + reason);
    });
  }

  private void print(String line) {
    console.errorLine("Conflict: " + PrintableText.of(line));
  }

  List<Key> keysIn(Bucket bucket) {
    return keys.keySet().stream().filter(key -> key.bucket().equals(bucket)).toList();
  }

  long count() {
    return keys.size() + scopes.size() + feeds.size() + unnamed;
  }

  long unnamed() {
    return unnamed;
  }

  /** One line of JSON for each conflict, in the form of an import. */
  String lines() {
    return Stream.concat(
            Stream.concat(scopes.entrySet().stream(), feeds.entrySet().stream())
                .map(each -> document(each.getKey(), each.getValue())),
            keys.values().stream().map(Outcome::document))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  private static ObjectNode document(Scope scope, String reason) {
    ObjectNode tree = NodeSession.document("type", scope.type());
    if (!scope.isType()) tree.put("bucket", PercentCode.encode(scope.bucket()));
    return tree.put("reason", reason);
  }
}
