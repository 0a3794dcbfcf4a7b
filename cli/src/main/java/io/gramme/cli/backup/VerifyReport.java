package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Quantity;
import io.gramme.cli.terminal.Table;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.model.PrintableText;
import io.gramme.documents.Documents;
import io.gramme.service.backup.files.BackupCoverage;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.KeyCounts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of {@code backup verify}. Coverage and counts are those of the undamaged backups.
 *
 * @param intact the undamaged backups, by their manifest files
 * @param damaged the reason for each damaged backup
 * @param leftOut a sentence for each backup that is not read, or that can bring deleted keys back
 */
record VerifyReport(
    Map<Path, BackupManifest> intact,
    Map<Path, String> damaged,
    List<String> leftOut,
    BucketCatalog catalog,
    BackupCoverage coverage,
    KeyCounts counts) {

  /** The reasons why the backups would not restore everything. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    damaged.forEach((manifest, reason) -> problems.add(manifest + ": " + reason));
    if (!intact.isEmpty() && !coverage.isComplete())
      problems.add(
          "These backups cannot restore every bucket. Name current backups of all members.");
    return problems;
  }

  List<String> lines() {
    if (intact.isEmpty()) return List.of();
    List<String> lines = new ArrayList<>();
    intact.forEach((manifest, backup) ->
        lines.add(
            "%s: node %s, %s; all %d files match their checksums"
                .formatted(
                    manifest,
                    backup.origin().node(),
                    new Quantity(backup.bytes()).bytes(),
                    backup.files().size())));
    lines.addAll(buckets().lines());
    if (counts.inOtherBuckets() > 0)
      lines.add("Keys in buckets that are not listed: " + counts.inOtherBuckets() + ".");
    lines.add("Keys: %d. Deleted or expired: %d.".formatted(counts.keys(), counts.deleted()));
    lines.addAll(leftOut);
    lines.addAll(coverage.sentences());
    return lines;
  }

  private Table buckets() {
    List<List<String>> rows = new ArrayList<>();
    counts
        .byBucket()
        .forEach((bucket, keys) ->
            rows.add(
                List.of(
                    bucket.type(),
                    PrintableText.of(bucket.name().text()),
                    String.valueOf(catalog.replicasOf(bucket)),
                    String.valueOf(keys),
                    String.valueOf(coverage.missingPartitions(bucket)))));
    return new Table(List.of("type", "bucket", "n_val", "keys", "missing partitions"), rows);
  }

  ObjectNode tree() {
    ObjectNode tree = NodeSession.document();
    addBackups(tree.putArray("backups"));
    ArrayNode buckets = tree.putArray("buckets");
    counts
        .byBucket()
        .forEach((bucket, keys) ->
            buckets
                .addObject()
                .put("type", bucket.type())
                .put("bucket", bucket.name().text())
                .put("n_val", catalog.replicasOf(bucket))
                .put("keys", keys)
                .put("missing_partitions", coverage.missingPartitions(bucket)));
    tree.put("keys", counts.keys()).put("deleted", counts.deleted());
    tree.put("keys_in_other_buckets", counts.inOtherBuckets());
    tree.set("coverage", Documents.tree(coverage.report()));
    leftOut.forEach(tree.putArray("left_out")::add);
    if (!problems().isEmpty()) tree.put("error", String.join("; ", problems()));
    return tree;
  }

  private void addBackups(ArrayNode backups) {
    intact.forEach((manifest, backup) ->
        backups
            .addObject()
            .put("backup", manifest.toString())
            .put("node", backup.origin().node().value())
            .put("begin_millis", backup.takenMillis())
            .put("files", backup.files().size())
            .put("bytes", backup.bytes()));
    damaged.forEach((manifest, reason) ->
        backups.addObject().put("backup", manifest.toString()).put("error", reason));
  }
}
