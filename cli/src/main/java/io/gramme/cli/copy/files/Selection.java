package io.gramme.cli.copy.files;

import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.input.InputFile;
import io.gramme.cli.copy.lines.ExportReader;
import io.gramme.cli.copy.lines.LastProperties;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Blob;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The types and buckets to which a command applies.
 *
 * @param types empty for all
 * @param buckets names that apply in each type; empty for all
 */
public record Selection(List<String> types, List<String> buckets) {

  public boolean contains(Scope scope) {
    return (types.isEmpty() || types.contains(scope.type()))
        && (buckets.isEmpty()
            || scope.isType()
            || buckets.stream().map(Blob::utf8).anyMatch(scope.bucket()::equals));
  }

  /** The selection in words, which do not depend on the order of the options. */
  public String text() {
    return named("bucket", buckets) + " of " + named("type", types);
  }

  private static String named(String noun, List<String> names) {
    Set<String> sorted = new TreeSet<>(names);
    if (sorted.isEmpty()) return "all " + noun + "s";
    return "the " + noun + (sorted.size() == 1 ? " " : "s ") + String.join(", ", sorted);
  }

  /** The selected items of an export. A line that cannot be read is among them. */
  FileSource.Items itemsOf(InputFile file) {
    ExportReader reader = new ExportReader(file);
    return new FileSource.Items() {
      @Override
      public Optional<Item> next() {
        Optional<Item> item = reader.next();
        while (item.isPresent() && !contains(item.get())) item = reader.next();
        return item;
      }

      @Override
      public List<Item.Properties> declaredTypes(LastProperties last) {
        return ExportReader.typesIn(file, last).stream()
            .filter(type -> contains(type.scope()))
            .toList();
      }
    };
  }

  private boolean contains(Item item) {
    if (item instanceof Item.Entry entry) return contains(Scope.of(entry.key().bucket()));
    return !(item instanceof Item.Properties properties) || contains(properties.scope());
  }
}
