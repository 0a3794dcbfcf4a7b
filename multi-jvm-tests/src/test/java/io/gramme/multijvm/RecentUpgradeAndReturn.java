package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;

/**
 * The upgrade from 0.4.0 or a later release, and the downgrade. Queries, declared indexes, watches,
 * change feeds, renewals, bulk work and Redis commands work while both versions share a ring.
 */
abstract class RecentUpgradeAndReturn extends UpgradeAndReturn {

  private final Jvms jvms;

  @TempDir private Path folder;

  RecentUpgradeAndReturn(Jvms jvms, IssuedCertificates certificates, NodeClasses released) {
    super(jvms, certificates, released);
    this.jvms = jvms;
  }

  /** Whether the replicas of the release read ranges. */
  abstract boolean hasRanges();

  @Override
  void checkWithFirstUpgraded(IndexedKeys indexed) {
    super.checkWithFirstUpgraded(indexed);
    RenewedKey.write(first.client());
    RenewedKey.assertRenewedBy(second.client());
    RenewedKey.assertRenewalReadBy(first.client());
    RedisKeys.createType(first.client());
    RedisKeys.assertCountedBeside(redisOfFirst(), second.client(), 10);
    if (hasRanges())
      Waiting.that("released replicas read ranges").until(() -> rangeStatusAt(first) == 200);
    else assertThat(rangeStatusAt(first)).as("released replicas read no ranges").isEqualTo(409);
    assertBulkWorkAt(first);
    assertBulkWorkAt(second);
    RedisKeys.assertCountedByAll(jvms.all());
  }

  @Override
  void checkWithAllUpgraded() {
    RenewedKey.assertRenewedBy(first.client());
    RedisKeys.assertCountedByAll(jvms.all());
    Waiting.that("a quorum reads ranges").until(() -> rangeStatusAt(first) == 200);
    Waiting.that("all members have one identity")
        .until(
            () ->
                !ringIdAt(first).isEmpty()
                    && jvms.all().stream().map(RecentUpgradeAndReturn::ringIdAt).distinct().count()
                        == 1);
  }

  /** The rows suffice for large batches, which a node of 0.4.0 neither accepts nor receives. */
  private void assertBulkWorkAt(NodeProcess node) {
    String bucket = "imported-at-" + node.id();
    Path rows = folder.resolve("rows.jsonl");
    try {
      Files.write(rows, IntStream.range(0, 800).mapToObj("{\"id\":%d}"::formatted).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Operator operator = new Operator(node);
    String state = "--state=" + folder.resolve(bucket);
    assertThat(operator.run("import", rows.toString(), "--bucket", bucket, "--key=id", state))
        .contains("800 copied");
    Path export = folder.resolve(bucket + ".jsonl");
    operator.run("export", bucket, "-o", export.toString());
    assertThat(export).content().contains("\"keys\":800");
    assertThat(operator.run("empty", bucket, "--yes")).startsWith("Deleted 800 keys");
  }

  private static int rangeStatusAt(NodeProcess node) {
    return node.client().send(node.client().request("/buckets/any/ranges?partition=0")).status();
  }

  private static String ringIdAt(NodeProcess node) {
    String self = node.client().send(node.client().request("/internal/self")).body();
    Matcher id = Pattern.compile("\"ring_id\" ?: ?\"(\\w+)\"").matcher(self);
    return id.find() ? id.group(1) : "";
  }

  @Override
  void checkWithSecondBack(IndexedKeys indexed) {
    super.checkWithSecondBack(indexed);
    RenewedKey.assertRenewalReadBy(second.client());
    RedisKeys.assertCountedBeside(redisOfFirst(), second.client(), 20);
    RedisKeys.assertCountedByAll(jvms.all());
  }

  private RedisTools redisOfFirst() {
    return new RedisTools(jvms.redisPort(1));
  }

  @Override
  boolean hasDeclarations() {
    return true;
  }

  @Override
  boolean hasSingleIndexes() {
    return true;
  }
}
