package io.gramme.cli.importing;

import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The buckets that were empty when an import with this state directory began to fill them. The file
 * has one line per claim: ring, type, bucket and source, percent-encoded, a dot, and the time. A
 * later line replaces an earlier one. Not thread-safe.
 */
final class BucketClaims {

  private static final int FIELDS = 4;

  private record InRing(String ring, Bucket bucket) {}

  private final Path file;
  private final Map<InRing, Long> times = new HashMap<>();
  private final Map<InRing, String> sources = new LinkedHashMap<>();

  BucketClaims(Path file) throws IOException {
    this.file = file;
    if (!Files.exists(file)) return;
    for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
      String[] fields = line.split(" ");
      // A crash can cut a line. No key was sent for it.
      if (fields.length <= FIELDS || !fields[FIELDS].equals(".")) continue;
      Bucket bucket = new Bucket(fields[1], PercentCode.decode(fields[2]));
      InRing claimed = new InRing(fields[0], bucket);
      sources.put(claimed, PercentCode.decode(fields[3]).text());
      String time = fields[fields.length - 1];
      times.put(claimed, time.matches("[0-9]{1,18}") ? Long.parseLong(time) : 0);
    }
  }

  /** The source that has filled a bucket; empty if none has. */
  Optional<String> sourceOf(String ring, Bucket bucket) {
    return Optional.ofNullable(sources.get(new InRing(ring, bucket)));
  }

  /** The ring's clock at the claim of a bucket. A line that is cut gives an earlier time. */
  long millisOf(String ring, Bucket bucket) {
    return times.getOrDefault(new InRing(ring, bucket), 0L);
  }

  /** The buckets that a source has filled, in any ring. */
  List<Bucket> bucketsOf(String source) {
    return sources.entrySet().stream()
        .filter(each -> each.getValue().equals(source))
        .map(each -> each.getKey().bucket())
        .distinct()
        .toList();
  }

  /** Stores a claim durably. */
  void add(String ring, Bucket bucket, String source, long nowMillis) throws IOException {
    String name = PercentCode.encode(bucket.name());
    String line =
        String.join(" ", ring, bucket.type(), name, PercentCode.encode(Blob.utf8(source)), ".");
    Files.writeString(
        file,
        "\n" + line + " " + nowMillis,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND,
        StandardOpenOption.SYNC);
    sources.put(new InRing(ring, bucket), source);
    times.put(new InRing(ring, bucket), nowMillis);
  }
}
