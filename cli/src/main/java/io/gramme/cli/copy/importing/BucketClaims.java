package io.gramme.cli.copy.importing;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import io.gramme.cli.copy.records.StoredRing;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * The buckets that were empty when an import with this state directory began to fill them. The file
 * has one line per claim: the root of the ring, type, bucket and source, percent-encoded, a dot,
 * the founders of the ring in brackets, and the time. Earlier versions omit and ignore the
 * founders. A later line replaces an earlier one. Not thread-safe.
 */
final class BucketClaims {

  private static final int FIELDS = 4;

  /**
   * @param source what has filled the bucket
   * @param millis the ring's clock at the claim. A line that is cut gives an earlier time
   */
  record Claim(StoredRing ring, Bucket bucket, String source, long millis) {}

  private final Path file;
  private final ListMultimap<Bucket, Claim> claims = LinkedListMultimap.create();

  BucketClaims(Path file) throws IOException {
    this.file = file;
    if (!Files.exists(file)) return;
    for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
      String[] fields = line.split(" ");
      // A crash can cut a line. No key was sent for it.
      if (fields.length <= FIELDS || !fields[FIELDS].equals(".")) continue;
      String founders = fields.length > FIELDS + 1 ? fields[FIELDS + 1] : "";
      boolean hasFounders = founders.startsWith("[");
      if (hasFounders && !founders.endsWith("]")) continue;
      String time = fields[fields.length - 1];
      replace(
          new Claim(
              StoredRing.of(fields[0], hasFounders ? founders.replaceAll("[\\[\\]]", "") : ""),
              new Bucket(fields[1], PercentCode.decode(fields[2])),
              PercentCode.decode(fields[3]).text(),
              time.matches("[0-9]{1,18}") ? Long.parseLong(time) : 0));
    }
  }

  private void replace(Claim claim) {
    claims.get(claim.bucket()).removeIf(it -> it.ring().admits(claim.ring()));
    claims.put(claim.bucket(), claim);
  }

  /**
   * The claim of a bucket; empty if no source has filled it in this ring. A claim without founders
   * gets those of the ring, so that it admits no other ring afterwards.
   */
  Optional<Claim> confirm(StoredRing ring, Bucket bucket) throws IOException {
    Optional<Claim> claim =
        claims.get(bucket).stream().filter(it -> it.ring().admits(ring)).findFirst();
    if (claim.isEmpty()) return claim;
    StoredRing known = claim.get().ring().after(ring);
    if (!known.equals(claim.get().ring()))
      add(new Claim(known, bucket, claim.get().source(), claim.get().millis()));
    return claim;
  }

  /** The buckets that a source has filled in a ring. */
  List<Bucket> bucketsOf(StoredRing ring, String source) {
    return claims.values().stream()
        .filter(it -> it.source().equals(source) && it.ring().admits(ring))
        .map(Claim::bucket)
        .distinct()
        .toList();
  }

  /** Stores a claim durably. */
  void add(Claim claim) throws IOException {
    String line =
        String.join(
            " ",
            claim.ring().root(),
            claim.bucket().type(),
            PercentCode.encode(claim.bucket().name()),
            PercentCode.encode(Blob.utf8(claim.source())),
            ".",
            "[" + claim.ring().founders() + "]",
            Long.toString(claim.millis()));
    Files.writeString(
        file,
        "\n" + line,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND,
        StandardOpenOption.SYNC);
    replace(claim);
  }
}
