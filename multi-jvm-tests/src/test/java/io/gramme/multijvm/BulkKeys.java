package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Keys that the command line imports, exports and deletes. They suffice for large batches.
 *
 * @param folder an empty folder for the files
 */
record BulkKeys(Path folder) {

  void assertCopiedAt(NodeProcess node) throws IOException {
    String bucket = "imported-at-" + node.id();
    Path rows = folder.resolve("rows.jsonl");
    Files.write(rows, IntStream.range(0, 800).mapToObj("{\"id\":%d}"::formatted).toList());
    Operator operator = new Operator(node);
    String state = "--state=" + folder.resolve(bucket);
    assertThat(operator.run("import", rows.toString(), "--bucket", bucket, "--key=id", state))
        .contains("800 copied");
    Path export = folder.resolve(bucket + ".jsonl");
    operator.run("export", bucket, "-o", export.toString());
    assertThat(export).content().contains("\"keys\":800");
    assertThat(operator.run("empty", bucket, "--yes")).startsWith("Deleted 800 keys");
  }

  static void awaitRangesAt(NodeProcess node) {
    StoreClient client = node.client();
    Waiting.that(node + " reads ranges")
        .until(
            () -> client.send(client.request("/buckets/any/ranges?partition=0")).status() == 200);
  }
}
