package io.gramme.cli.copy.files;

import com.google.common.hash.Hashing;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import io.gramme.documents.Documents;
import io.gramme.service.backup.files.BackupSelection;
import io.gramme.service.backup.files.BackupSet;
import io.gramme.service.backup.files.SortedKeys;
import io.gramme.service.overview.findings.Names;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The selected types and buckets of backups, as a client would have read them from the ring at that
 * time, but without the values that have expired since.
 */
final class ExportedBackups implements ExportSource {

  private final BackupSet backups;
  private final BucketCatalog catalog;
  private final SortedKeys keys;
  private final boolean hasNamedBuckets;
  private final long nowMillis = System.currentTimeMillis();
  private final SortedMap<String, Map<String, Object>> types = new TreeMap<>();
  private final SortedSet<Bucket> buckets = new TreeSet<>(Bucket.ORDER);
  private long expiredKeys;

  private ExportedBackups(BackupSet backups, Selection selection, Console console) {
    this.backups = backups;
    this.catalog = backups.catalog();
    this.keys = new SortedKeys(backups);
    this.hasNamedBuckets = !selection.buckets().isEmpty();
    for (String type : selection.types().isEmpty() ? catalog.types() : selection.types()) {
      types.put(type, exported(catalog.ofType(type).orElseThrow(() -> unknown(type))));
      for (String name : selection.buckets()) buckets.add(new Bucket(type, Blob.utf8(name)));
    }
    if (!hasNamedBuckets) addBucketsWithProperties();
    BackupNotes notes = new BackupNotes(backups);
    // A bucket without properties can have all its keys in missing partitions.
    Stream<String> wholeTypes = hasNamedBuckets ? Stream.empty() : types.keySet().stream();
    notes.requireCoverage(
        Stream.concat(wholeTypes.map(Scope::ofType), buckets.stream().map(Scope::of)).toList());
    notes.sentences().forEach(console::errorLine);
    if (!hasNamedBuckets) addBucketsWithKeys(selection);
  }

  /**
   * Checks and opens backups, and says which they are.
   *
   * @param paths see {@link BackupSelection#of}
   * @param work the parent of a temporary folder; empty for that of the system
   * @param isForced whether the operator accepts backups that can bring deleted keys back
   * @throws IllegalArgumentException if a path does not exist
   * @throws StoppedException if a backup is damaged or outdated, or they do not cover the selection
   */
  static ExportedBackups open(
      List<Path> paths,
      Optional<Path> work,
      boolean isForced,
      Selection selection,
      Console console) {
    // The option takes all words that follow it.
    for (Path path : paths.subList(1, paths.size()))
      if (Files.notExists(path))
        throw new IllegalArgumentException(
            "there is no %s. If it is a bucket, name it before %s."
                .formatted(path, FileCommands.FROM_BACKUP.name()));
    try {
      BackupSet backups = open(BackupSelection.of(paths), work, console.meter());
      try {
        if (!isForced) backups.leftOut().requireNoneNamed("Nothing was exported");
        return new ExportedBackups(backups, selection, console);
      } catch (RuntimeException e) {
        backups.close();
        throw e;
      }
    } catch (DirectoryRefusedException | StorageFailedException | StoreDamagedException e) {
      throw refused(e.getMessage());
    }
  }

  private static BackupSet open(BackupSelection chosen, Optional<Path> work, ProgressMeter meter) {
    long total = chosen.bytes();
    AtomicLong read = new AtomicLong();
    try {
      return BackupSet.open(
          chosen,
          work.orElse(Path.of(System.getProperty("java.io.tmpdir"))),
          bytes -> meter.show("checksums", read.addAndGet(bytes), total, ProgressBar.BYTES));
    } finally {
      meter.end();
    }
  }

  private void addBucketsWithProperties() {
    for (Scope scope : catalog.entries().keySet())
      if (!scope.isType() && types.containsKey(scope.type()))
        buckets.add(new Bucket(scope.type(), scope.bucket()));
  }

  /** A backup copies its journal before its records, so a type can be newer than the journal. */
  private void addBucketsWithKeys(Selection selection) {
    for (Bucket bucket : keys.buckets())
      if (types.containsKey(bucket.type())) buckets.add(bucket);
      else if (selection.contains(Scope.of(bucket)))
        throw refused(
            "The backups have keys of the bucket type %s, but not its properties. Select other types with --type, or use later backups."
                .formatted(bucket.type()));
  }

  private StoppedException unknown(String type) {
    return refused(
        "The backups have no bucket type '%s'. They have %s."
            .formatted(new Excerpt(type), Names.first(List.copyOf(catalog.types()))));
  }

  @Override
  public SortedMap<String, Map<String, Object>> types() {
    return types;
  }

  @Override
  public List<Bucket> buckets() {
    return List.copyOf(buckets);
  }

  @Override
  public boolean hasNamedBuckets() {
    return hasNamedBuckets;
  }

  @Override
  public Map<String, Object> properties(Bucket bucket) {
    return exported(catalog.of(bucket).orElseThrow());
  }

  @Override
  public Set<String> ownNames(Bucket bucket) {
    return catalog.ownProperties(Scope.of(bucket)).keySet();
  }

  @Override
  public long expiredKeys() {
    return expiredKeys;
  }

  /** The detour through the text gives numbers the form that a client reads. */
  private static Map<String, Object> exported(BucketProperties properties) {
    String text = JsonObjects.MAPPER.valueToTree(properties.asMap()).toString();
    return ExportSource.exported(
        Documents.parse(text.getBytes(StandardCharsets.UTF_8)).orElseThrow());
  }

  @Override
  public void forEach(Bucket bucket, Optional<Blob> after, BiConsumer<Key, Content> action) {
    // Records keep their siblings when their bucket ceases to, but reads resolve them.
    Reconciliation rule = catalog.of(bucket).orElseThrow().reconciliation();
    try {
      keys.forEach(
          bucket,
          after,
          (key, siblings) -> {
            Siblings stored = rule.resolve(siblings);
            Content content = Content.of(stored.asOf(nowMillis));
            if (!content.equals(Content.ABSENT)) action.accept(key, content);
            else if (!stored.isDeleted()) expiredKeys++;
          });
    } catch (StorageFailedException | StoreDamagedException e) {
      throw refused("The backups cannot be read: " + e.getMessage());
    }
  }

  /** A count would take as long as the export. */
  @Override
  public KeyCount countKeys() {
    return KeyCount.none();
  }

  /** Only the same backups continue an export: a folder can have newer ones by the next run. */
  @Override
  public List<String> versions() {
    String all =
        backups.backups().values().stream()
            .map(each -> each.origin().directory() + " " + each.name())
            .sorted()
            .collect(Collectors.joining(" "));
    return List.of("backups " + Hashing.sha256().hashString(all, StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    backups.close();
  }

  private static StoppedException refused(String sentence) {
    return new StoppedException(NodeResponse.Exit.REFUSED, sentence);
  }
}
