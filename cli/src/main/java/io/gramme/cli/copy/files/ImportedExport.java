package io.gramme.cli.copy.files;

import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.input.ColumnNames;
import io.gramme.cli.copy.input.InputFile;
import io.gramme.cli.copy.input.InvalidFileException;
import io.gramme.cli.copy.lines.ExportReader;
import io.gramme.cli.copy.lines.LastProperties;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The selected items of an export, as an import stores them.
 *
 * @param into another name for their only bucket
 */
record ImportedExport(FileSource.Items selected, Optional<Blob> into) implements FileSource.Items {

  /**
   * Reads until the selected names have appeared, and begins a pass.
   *
   * @throws InvalidFileException if the file lacks one, or several buckets would take one name
   */
  static ImportedExport open(
      InputFile file, Selection selection, Optional<Blob> into, Runnable onProgress) {
    Set<String> types = new TreeSet<>();
    Set<Blob> buckets = new TreeSet<>();
    List<Blob> named = selection.buckets().stream().map(Blob::utf8).distinct().toList();
    boolean needsAll = into.isPresent() && named.isEmpty();
    ExportReader reader = new ExportReader(file);
    while (needsAll || !types.containsAll(selection.types()) || !buckets.containsAll(named)) {
      Optional<Item> item = reader.next();
      if (item.isEmpty()) break;
      Optional<Scope> scope = scopeOf(item.get());
      scope.map(Scope::type).ifPresent(types::add);
      scope
          .filter(it -> !it.isType() && selection.contains(Scope.ofType(it.type())))
          .map(Scope::bucket)
          .ifPresent(buckets::add);
      onProgress.run();
    }
    for (String type : selection.types())
      if (!types.contains(type))
        throw new InvalidFileException(
            file,
            "has no type '%s'. It has %s.".formatted(new Excerpt(type), shown(List.copyOf(types))));
    String found = shown(buckets.stream().map(Blob::text).toList());
    for (Blob bucket : named)
      if (!buckets.contains(bucket))
        throw new InvalidFileException(
            file,
            ("has no bucket '%1$s'. It has %2$s. --bucket selects one of an export. To store"
                    + " it under this name, write --into '%1$s' instead.")
                .formatted(new Excerpt(bucket.text()), found));
    if (into.isPresent() && (needsAll ? buckets : named).size() > 1)
      throw new InvalidFileException(
          file, "has the buckets %s. For --into, select one with --bucket.".formatted(found));
    return new ImportedExport(selection.itemsOf(file), into);
  }

  private static Optional<Scope> scopeOf(Item item) {
    if (item instanceof Item.Entry entry) return Optional.of(Scope.of(entry.key().bucket()));
    return item instanceof Item.Properties properties
        ? Optional.of(properties.scope())
        : Optional.empty();
  }

  private static String shown(List<String> names) {
    return names.isEmpty() ? "none" : ColumnNames.shown(names);
  }

  @Override
  public Optional<Item> next() {
    return selected.next().map(item -> into.map(name -> renamed(item, name)).orElse(item));
  }

  private static Item renamed(Item item, Blob name) {
    if (item instanceof Item.Entry entry) {
      Key key = new Key(new Bucket(entry.key().bucket().type(), name), entry.key().name());
      return new Item.Entry(entry.origin(), key, entry.content(), entry.bytes());
    }
    if (item instanceof Item.Properties own && !own.scope().isType())
      return new Item.Properties(own.origin(), new Scope(own.scope().type(), name), own.values());
    return item;
  }

  @Override
  public List<Item.Properties> declaredTypes(LastProperties last) {
    return selected.declaredTypes(last);
  }

  @Override
  public List<String> form() {
    return List.of("Format: an export of Gramme");
  }
}
