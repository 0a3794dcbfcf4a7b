package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.index.IndexName;
import java.util.Optional;

/**
 * The explanation of a query without results. Buckets and indexes need no declaration, so a node
 * does not reject a misspelled name.
 *
 * @param parameters the query of a request for one result
 */
record EmptyQuery(AdvisoryReads reads, ObjectPath bucket, IndexName index, String parameters) {

  private static final String ALL_KEYS = "%24bucket/_";

  // A range needs both ends. In practice, no term lies beyond these.
  private static final String ALL_TEXTS = "%00/" + "%FF".repeat(32);
  private static final String ALL_INTEGERS = "-" + "9".repeat(100) + "/" + "9".repeat(100);

  /** Returns a note if the index or the bucket is certainly empty. */
  Optional<String> note() {
    String name = PercentCode.encode(index.bytes());
    if (index.hasEntries()
        && !isEmpty(name + "/" + (index.hasNumbers() ? ALL_INTEGERS : ALL_TEXTS)))
      return Optional.empty();
    if (isEmpty(ALL_KEYS))
      return Optional.of(
          "The bucket %s of the type %s has no keys. Check its name and --type; ls lists the buckets."
              .formatted(bucket, bucket.type()));
    if (!index.hasEntries()) return Optional.empty();
    return Optional.of(
        "The bucket %s has no entries in an index %s. get --siblings shows the entries of a key, and index add declares an index on a field."
            .formatted(bucket, name));
  }

  private boolean isEmpty(String indexAndTerms) {
    return reads
        .send(ObjectRequest.of("GET", bucket.indexesPath() + "/" + indexAndTerms + parameters))
        .map(NodeResponse::of)
        .filter(NodeResponse::isDone)
        .map(page -> page.tree().path("keys"))
        .filter(JsonNode::isArray)
        .map(JsonNode::isEmpty)
        .orElse(false);
  }
}
