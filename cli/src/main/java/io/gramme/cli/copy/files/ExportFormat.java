package io.gramme.cli.copy.files;

import io.gramme.cli.copy.importing.RejectedKeyException;
import io.gramme.cli.copy.lines.ExportLines;
import io.gramme.cli.copy.records.Content;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Key;
import java.util.List;
import java.util.Map;

/** The text of an export. Each method returns whole lines with their ends, or nothing. */
interface ExportFormat {

  /** Keys and properties with every byte, as an import reads them. */
  @SuppressWarnings("ClassInitializationDeadlock") // No other code creates this record.
  ExportFormat LINES = new Lines();

  /** The JSON object of each key on one line. */
  ExportFormat OBJECTS = (key, content) -> StoredObject.of(content).onOneLine() + "\n";

  default String head() {
    return "";
  }

  default String of(Scope scope, Map<String, Object> properties) {
    return "";
  }

  /**
   * The text of a key.
   *
   * @throws RejectedKeyException if the format cannot hold the content
   */
  String of(Key key, Content content);

  default String tail(long keys) {
    return "";
  }

  /** What the operator should know after a run has written all keys. */
  default List<String> warnings() {
    return List.of();
  }

  /** See {@link ExportLines}. */
  final class Lines implements ExportFormat {
    @Override
    public String head() {
      return ExportLines.first() + "\n";
    }

    @Override
    public String of(Scope scope, Map<String, Object> properties) {
      return ExportLines.of(scope, properties) + "\n";
    }

    @Override
    public String of(Key key, Content content) {
      return ExportLines.of(key, content) + "\n";
    }

    @Override
    public String tail(long keys) {
      return ExportLines.last(keys) + "\n";
    }
  }
}
