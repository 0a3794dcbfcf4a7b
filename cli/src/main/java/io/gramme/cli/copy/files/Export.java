package io.gramme.cli.copy.files;

import io.gramme.cli.copy.files.ExportTarget.Position;
import io.gramme.cli.copy.importing.RejectedKeyException;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.KeyText;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import io.gramme.core.model.PrintableText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * One run of an export. It writes types, buckets and keys in their order, so the last key of a part
 * is the position behind which another run continues.
 */
final class Export {

  private static final int PART_BYTES = 1 << 20;
  private static final int KEYS_PER_REPORT = 100;

  /** The numbers of keys that an export has written and left out, in all its runs. */
  record Result(long keys, long leftOut) {}

  private final ExportSource source;
  private final ExportFormat format;
  private final ExportTarget target;
  private final Console console;
  private final ProgressMeter meter;
  private final Optional<Key> start;
  private final ByteArrayOutputStream part = new ByteArrayOutputStream();
  private long keys;
  private long leftOut;

  Export(ExportSource source, ExportFormat format, ExportTarget target, Console console) {
    this.source = source;
    this.format = format;
    this.target = target;
    this.console = console;
    this.meter = console.meter();
    this.start = target.start().map(Position::lastKey);
    this.keys = target.start().map(Position::keys).orElse(0L);
    this.leftOut = target.start().map(Position::leftOut).orElse(0L);
  }

  /** Writes all lines. */
  Result run() {
    try (KeyCount total = source.countKeys()) {
      if (start.isEmpty()) add(format.head());
      source.types().forEach((type, properties) -> addType(type, properties, total));
      source.requireUnchanged();
      add(format.tail(keys));
      target.finish(part.toByteArray());
      return new Result(keys, leftOut);
    } finally {
      meter.end();
      console.endProgress();
    }
  }

  private void addType(String type, Map<String, Object> properties, KeyCount total) {
    if (start.isEmpty() || type.compareTo(start.get().bucket().type()) > 0)
      add(format.of(Scope.ofType(type), properties));
    for (Bucket bucket : source.buckets()) {
      if (!bucket.type().equals(type)) continue;
      int order = start.map(key -> Bucket.ORDER.compare(bucket, key.bucket())).orElse(1);
      if (order == 0) addKeys(bucket, start.map(Key::name), total);
      if (order > 0) addBucket(bucket, total);
    }
  }

  private void addBucket(Bucket bucket, KeyCount total) {
    Map<String, Object> properties =
        format instanceof ExportFormat.Lines ? source.ownProperties(bucket) : Map.of();
    if (!properties.isEmpty()) add(format.of(Scope.of(bucket), properties));
    long before = keys + leftOut;
    addKeys(bucket, Optional.empty(), total);
    if (keys + leftOut > before || !source.hasNamedBuckets()) return;
    console.endProgress();
    console.errorLine(
        "Warning: the bucket %s of the type %s has no keys.%s"
            .formatted(
                new Excerpt(bucket.name().text()),
                bucket.type(),
                bucket.type().equals(Bucket.DEFAULT_TYPE) ? " For another type, add --type." : ""));
  }

  private void addKeys(Bucket bucket, Optional<Blob> after, KeyCount total) {
    source.forEach(bucket, after, (key, content) -> addKey(key, content, total));
  }

  private void addKey(Key key, Content content, KeyCount total) {
    try {
      add(format.of(key, content));
      keys++;
    } catch (RejectedKeyException e) {
      leftOut++;
      console.endProgress();
      console.errorLine(
          "Left out " + PrintableText.of(new KeyText(key).arguments() + ": " + e.getMessage()));
    }
    if (part.size() >= PART_BYTES) {
      source.requireUnchanged();
      target.write(part.toByteArray(), new Position(key, keys, leftOut));
      part.reset();
    }
    long done = keys + leftOut;
    if (done % KEYS_PER_REPORT != 0) return;
    total
        .result()
        .ifPresentOrElse(
            all -> meter.show("", done, Math.max(done, all), total.unit()),
            () -> console.progress(done + " keys"));
  }

  private void add(String lines) {
    part.writeBytes(lines.getBytes(StandardCharsets.UTF_8));
  }
}
